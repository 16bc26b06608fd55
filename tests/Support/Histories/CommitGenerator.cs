using System.Collections.Immutable;

namespace GitOpsKafka.Tests.Support.Histories;

/// <summary>
/// Generates random commits like those that platform and application teams push, including their mistakes.
/// </summary>
internal sealed class CommitGenerator(Random random)
{
    private static readonly ImmutableSortedDictionary<string, string> NoConfig = ImmutableSortedDictionary.Create<
        string,
        string
    >(StringComparer.Ordinal);

    private static readonly string[] TopicNames = ["orders", "returns", "payments", "invoices", "shipments"];

    private readonly List<PlatformManifests> _previousStates = [];
    private readonly Dictionary<string, TopicManifest> _knownTopics = new(StringComparer.Ordinal);
    private readonly Dictionary<string, ClusterManifest> _knownClusters = new(StringComparer.Ordinal);
    private PlatformManifests _current = PlatformManifests.Empty;
    private int _commitCount;

    public Push First()
    {
        var isSmall = random.Next(3) == 0;
        // Kafka starts to track eligible leader replicas when the upgrade to 4.2 is finalized.
        var version = random.Next(4) == 0 ? "3.9.2" : "4.2.1";
        var cluster = new ClusterManifest(
            "orders",
            isSmall ? 0
                : random.Next(2) == 0 ? 1
                : 3,
            isSmall ? 1 : 3,
            version,
            isSmall ? NoConfig : NoConfig.Add("min.insync.replicas", "2")
        )
        {
            IsFinalizedManually = random.Next(2) == 0,
        };
        _current = _current.With(cluster);
        for (var topics = random.Next(3); topics > 0; topics--)
            _current = WithNewTopic();
        return Commit("first");
    }

    public Push Next() =>
        random.Next(100) switch
        {
            < 18 => CommitChange("create topic", WithNewTopic()),
            < 34 => CommitChange("alter topic", WithAlteredTopic()),
            < 44 => CommitChange("delete topic", WithoutTopic()),
            < 47 => CommitChange(
                "grow volumes",
                WithChangedCluster(cluster => cluster with { VolumeSizeGi = cluster.VolumeSizeGi + 10 })
            ),
            < 54 => CommitChange("configure cluster", WithChangedCluster(Reconfigure)),
            < 64 => CommitChange(
                "upgrade",
                WithChangedCluster(cluster => cluster with { Version = cluster.Version == "4.2.1" ? "4.3.1" : "4.2.1" })
            ),
            < 72 => CommitChange(
                "scale",
                WithChangedCluster(cluster =>
                    cluster.Controllers == 0 ? cluster : cluster with { Brokers = random.Next(3, 7) }
                )
            ),
            < 74 => CommitChange(
                "controllers",
                WithChangedCluster(cluster =>
                    cluster.Controllers < 3 ? cluster : cluster with { Controllers = cluster.Controllers == 3 ? 5 : 3 }
                )
            ),
            < 77 => CommitChange("second cluster", ToggleSecondCluster()),
            < 80 => CommitChange(
                "protect topic",
                WithChangedTopic(topic => topic with { IsProtected = !topic.IsProtected })
            ),
            < 84 when !_current.Topics.IsEmpty => CommitInvalid(
                "fewer partitions",
                WithChangedTopic(topic => topic with { Partitions = Math.Max(1, topic.Partitions - 1) }).ToFiles()
            ),
            < 90 => CommitInvalid(
                "invalid",
                _current
                    .ToFiles()
                    .SetItem(
                        "topics/broken.yaml",
                        random.Next(2) == 0
                            ? "kind: KafkaTopic\n  name: [\n"
                            : NewTopicManifest("broken").ToYaml().Replace("partitions: ", "partitions: -")
                    )
            ),
            < 94 => CommitInvalid("empty", ImmutableSortedDictionary<string, string>.Empty),
            _ => ForcePush(),
        };

    /// <summary>Returns the final commit of a history, which is always valid.</summary>
    public Push Last() => Commit("last");

    private Push CommitChange(string description, PlatformManifests next)
    {
        _previousStates.Add(_current);
        _current = next;
        return Commit(description);
    }

    private Push Commit(string description)
    {
        _current = KeepMonotonic(_current);
        return new Push(description, _current.ToFiles(), ++_commitCount);
    }

    /// <summary>
    /// Ensures that volume sizes and partition counts never decrease, that a version that may have been finalized is
    /// never downgraded, and that a topic keeps its cluster. This also holds for a resource that was removed in
    /// between: the reconciler may never have observed the removal, and would then reject the change.
    /// </summary>
    private PlatformManifests KeepMonotonic(PlatformManifests manifests)
    {
        foreach (var cluster in manifests.Clusters.Values)
            _knownClusters[cluster.Name] = _knownClusters.TryGetValue(cluster.Name, out var known)
                ? KeepMonotonic(known, cluster)
                : cluster;
        foreach (var topic in manifests.Topics.Values)
            _knownTopics[topic.Name] = _knownTopics.TryGetValue(topic.Name, out var known)
                ? topic with
                {
                    Partitions = Math.Max(known.Partitions, topic.Partitions),
                }
                : topic;
        return new PlatformManifests(
            manifests.Clusters.ToImmutableSortedDictionary(
                entry => entry.Key,
                entry => _knownClusters[entry.Key],
                StringComparer.Ordinal
            ),
            manifests.Topics.ToImmutableSortedDictionary(
                entry => entry.Key,
                entry => entry.Value with { Partitions = _knownTopics[entry.Key].Partitions },
                StringComparer.Ordinal
            )
        );
    }

    private static ClusterManifest KeepMonotonic(ClusterManifest known, ClusterManifest next) =>
        next with
        {
            VolumeSizeGi = Math.Max(known.VolumeSizeGi, next.VolumeSizeGi),
            Version =
                next.IsFinalizedManually || string.CompareOrdinal(known.Version, next.Version) < 0
                    ? next.Version
                    : known.Version,
        };

    /// <summary>
    /// Returns a commit that is not meant to be applied. The next commit continues from the last valid one.
    /// </summary>
    private Push CommitInvalid(string description, ImmutableSortedDictionary<string, string> files) =>
        new(description, files, ++_commitCount);

    /// <summary>Resets the branch to an earlier commit and adds one commit on top, as a force push does.</summary>
    private Push ForcePush()
    {
        var revertedCount = Math.Min(random.Next(1, 4), _previousStates.Count);
        _commitCount = Math.Max(0, _commitCount - revertedCount - 1);
        if (revertedCount == 0)
            return Commit("rewrite");
        _current = _previousStates[^revertedCount];
        return Commit("rewrite");
    }

    private PlatformManifests WithNewTopic()
    {
        var unusedNames = TopicNames
            .Where(name =>
                !_current.Topics.ContainsKey(name)
                && (!_knownTopics.TryGetValue(name, out var known) || _current.Clusters.ContainsKey(known.Cluster))
            )
            .ToArray();
        return unusedNames.Length == 0
            ? _current
            : _current.With(NewTopicManifest(unusedNames[random.Next(unusedNames.Length)]));
    }

    private TopicManifest NewTopicManifest(string name)
    {
        if (_knownTopics.TryGetValue(name, out var known))
            return known with { IsProtected = false };
        var cluster = _current.Clusters.Values.ElementAt(random.Next(_current.Clusters.Count));
        var replicas = Math.Min(cluster.Brokers, random.Next(4) == 0 ? 1 : 3);
        var config = random.Next(2) == 0 ? NoConfig : NoConfig.Add("retention.ms", $"{random.Next(1, 99)}000000");
        return new TopicManifest(
            name,
            cluster.Name,
            random.Next(1, 5),
            replicas,
            replicas == 3 && random.Next(3) == 0 ? config.Add("min.insync.replicas", "2") : config,
            IsProtected: false
        );
    }

    private PlatformManifests WithAlteredTopic() =>
        WithChangedTopic(topic =>
            random.Next(4) switch
            {
                0 => topic with { Partitions = topic.Partitions + 1 },
                1 => topic with { Config = topic.Config.SetItem("retention.ms", $"{random.Next(1, 99)}000000") },
                2 => topic with
                {
                    Replicas = topic.Replicas == 1 && _current.Clusters[topic.Cluster].Brokers > 1 ? 3 : 1,
                    Config = topic.Config.Remove("min.insync.replicas"),
                },
                _ => topic with { Config = topic.Config.Remove("retention.ms") },
            }
        );

    private PlatformManifests WithoutTopic() =>
        _current.Topics.IsEmpty
            ? _current
            : _current with
            {
                Topics = _current.Topics.Remove(_current.Topics.Keys.ElementAt(random.Next(_current.Topics.Count))),
            };

    private PlatformManifests WithChangedTopic(Func<TopicManifest, TopicManifest> change) =>
        _current.Topics.IsEmpty
            ? WithNewTopic()
            : _current.With(change(_current.Topics.Values.ElementAt(random.Next(_current.Topics.Count))));

    private PlatformManifests WithChangedCluster(Func<ClusterManifest, ClusterManifest> change) =>
        _current.With(change(_current.Clusters.Values.ElementAt(random.Next(_current.Clusters.Count))));

    /// <summary>
    /// Changes the retention and toggles <c>min.insync.replicas</c>. A change of that setting makes Kafka clear the
    /// eligible leader replicas of partitions without an in-sync replica. On a single broker, the setting stays at 1.
    /// </summary>
    private ClusterManifest Reconfigure(ClusterManifest cluster)
    {
        var config = cluster.Config.SetItem("log.retention.ms", $"{random.Next(1, 99)}00000");
        return cluster with
        {
            Config = config.TryGetValue("min.insync.replicas", out var minInSyncReplicas)
                ? config.SetItem("min.insync.replicas", minInSyncReplicas == "1" ? "2" : "1")
                : config,
        };
    }

    private PlatformManifests ToggleSecondCluster() =>
        _current.Clusters.ContainsKey("audit")
            ? _current with
            {
                Clusters = _current.Clusters.Remove("audit"),
                Topics = _current.Topics.RemoveRange(
                    _current.Topics.Values.Where(topic => topic.Cluster == "audit").Select(topic => topic.Name)
                ),
            }
            : _current.With(new ClusterManifest("audit", 0, 1, "4.2.1", NoConfig));
}
