using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Nodes;
using GitOpsKafka.Core.Kinds.Clusters.Quorums;
using GitOpsKafka.Core.Kinds.Clusters.Replication;
using GitOpsKafka.Core.Kinds.Clusters.Status;
using GitOpsKafka.Core.Rules.KafkaSettings;

namespace GitOpsKafka.Worker.Clusters.Upgrades;

/// <summary>
/// Holds the metadata facts that Kafka reported and the status does not show yet, by UID of the KafkaCluster. They are
/// held only in memory. Thread-safe.
/// </summary>
internal sealed class MetadataFactsCache
{
    private static readonly ObservedMetadata Empty = new(null, null, null);

    private readonly ConcurrentDictionary<string, ObservedMetadata> _facts = new(StringComparer.Ordinal);

    /// <summary>Raised with the UID after each update.</summary>
    public event Action<string>? Changed;

    /// <summary>
    /// Returns the facts to add to the status, and removes them once the status shows them. Another worker may have
    /// newer facts by then, and the two would overwrite each other.
    /// </summary>
    /// <returns>Null if there is nothing to add to the status.</returns>
    public ObservedMetadata? GetUnreported(KubeObject cluster)
    {
        if (!_facts.TryGetValue(cluster.Uid, out var facts))
            return null;
        if (!facts.IsReportedIn(ReadableClusters.Read(cluster).Status))
            return facts;
        _facts.TryRemove(KeyValuePair.Create(cluster.Uid, facts));
        return null;
    }

    /// <summary>
    /// Removes the facts if the status shows them. This is for a worker that does not own the cluster now but may own
    /// it later.
    /// </summary>
    public void RemoveIfReported(KubeObject cluster) => _ = GetUnreported(cluster);

    /// <param name="nodes">The nodes as they were before Kafka was queried.</param>
    public void Set(string uid, FeaturesView features, ClusterNodes nodes) =>
        Set(uid, facts =>
            facts with
            {
                Releases = ObservedReleases.Of(features, nodes),
                Version = features.Finalized.TryGetValue(MetadataVersions.Feature, out var level)
                    ? MetadataVersions.NameOf(level)
                    : facts.Version,
                QuorumVersion = features.Finalized.GetValueOrDefault("kraft.version"),
            }
        );

    /// <summary>Sets the protocol version of a ZooKeeper-based cluster, which only the status stores.</summary>
    public void Set(string uid, string version) => Set(uid, facts => facts with { Version = version });

    public void Set(string uid, KafkaView cluster) => Set(uid, facts => facts with { ClusterId = cluster.ClusterId });

    public void Set(string uid, QuorumView quorum) =>
        Set(uid, facts =>
            facts with
            {
                Voters =
                [
                    .. quorum.Voters.Except(VoterDecision.FindReplacedVoters(quorum)).Select(voter => voter.Id).Order(),
                ],
            }
        );

    public void Set(KubeObject cluster, IReadOnlyDictionary<string, TopicView> internalTopics)
    {
        var topics = InternalTopics.Report(internalTopics.Values, cluster);
        if (_facts.ContainsKey(cluster.Uid) || !topics.SequenceEqual(cluster.Status.InternalTopics))
            Set(cluster.Uid, facts => facts with { InternalTopics = topics });
    }

    public void Remove(string uid) => _facts.TryRemove(uid, out _);

    private void Set(string uid, Func<ObservedMetadata, ObservedMetadata> update)
    {
        _facts.AddOrUpdate(uid, _ => update(Empty), (_, facts) => update(facts));
        Changed?.Invoke(uid);
    }
}
