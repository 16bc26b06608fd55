using System.Collections.Immutable;
using GitOpsKafka.Tests.Simulation.Histories;

namespace GitOpsKafka.Tests.Simulation.Previews;

/// <summary>
/// Generates random platforms, and for each of them one change that a commit could request while the platform runs.
/// </summary>
internal sealed class ChangeGenerator(Random random)
{
    private const string Retention = "log.retention.ms";

    private static readonly ImmutableSortedDictionary<string, string> NoConfig = ImmutableSortedDictionary.Create<
        string,
        string
    >(StringComparer.Ordinal);

    private static readonly string[] TopicNames = ["orders", "payments", "returns"];

    /// <summary>Returns a platform with one cluster and one to three topics.</summary>
    public PlatformManifests First()
    {
        var isCombined = random.Next(3) == 0;
        var brokers = isCombined ? OneOrThree() : random.Next(3, 6);
        var config = brokers == 1 ? NoConfig : NoConfig.Add("min.insync.replicas", "2");
        var cluster = new ClusterManifest(
            "orders",
            isCombined ? 0 : OneOrThree(),
            brokers,
            "4.2.1",
            random.Next(2) == 0 ? config : config.Add(Retention, "600000")
        )
        {
            IsFinalizedManually = random.Next(2) == 0,
        };
        return TopicNames
            .Take(random.Next(1, 4))
            .Aggregate(PlatformManifests.Empty.With(cluster), (manifests, name) =>
                manifests.With(NewTopic(name, cluster))
            );
    }

    /// <summary>Picks a random valid change.</summary>
    /// <returns>A description of the change and the resulting manifests.</returns>
    public (string Description, PlatformManifests Manifests) Next(PlatformManifests current)
    {
        var cluster = current.Clusters.Values.Single();
        if (random.Next(4) == 0)
            return ChangeTopics(current, cluster);
        var (description, next) = ChangeCluster(cluster);
        return (description, current.With(next));
    }

    private (string Description, ClusterManifest Manifest) ChangeCluster(ClusterManifest cluster) =>
        random.Next(13) switch
        {
            0 => ("larger volumes", cluster with { VolumeSizeGi = cluster.VolumeSizeGi + 10 }),
            1 => ("a version upgrade", cluster with { Version = "4.3.1" }),
            2 => ("a dynamic setting", WithSetting(cluster, Retention, $"{random.Next(1, 99)}00000")),
            3 => (
                "a dynamic setting that changes in steps",
                WithSetting(cluster, "num.io.threads", $"{random.Next(9, 65)}")
            ),
            4 when cluster.Config.ContainsKey(Retention) => (
                "a removed setting",
                cluster with
                {
                    Config = cluster.Config.Remove(Retention),
                }
            ),
            5 => (
                "a read-only setting",
                WithSetting(cluster, "log.retention.check.interval.ms", $"{random.Next(1, 99)}000")
            ),
            6 => ("resources", cluster with { ExtraYaml = "    resources:\n      requests:\n        memory: 2Gi\n" }),
            7 => (
                "a pod template",
                cluster with
                {
                    ExtraYaml = "    template:\n      annotations:\n        team: payments\n",
                }
            ),
            8 => (
                "a listener",
                cluster with
                {
                    ExtraYaml =
                        "  listeners:\n    - name: plain\n      port: 9092\n    - name: second\n      port: 9094\n",
                }
            ),
            9 when cluster.Controllers == 3 => ("more controllers", cluster with { Controllers = 5 }),
            _ when cluster.Controllers > 0 => (
                "more or fewer brokers",
                cluster with
                {
                    Brokers = Enumerable.Range(3, 4).Where(count => count != cluster.Brokers).ElementAt(random.Next(3)),
                }
            ),
            _ => ("a heap size", cluster with { ExtraYaml = "    jvm:\n      heap: 2Gi\n" }),
        };

    private (string Description, PlatformManifests Manifests) ChangeTopics(
        PlatformManifests current,
        ClusterManifest cluster
    )
    {
        var topic = current.Topics.Values.ElementAt(random.Next(current.Topics.Count));
        return random.Next(5) switch
        {
            0 => ("more partitions", current.With(topic with { Partitions = topic.Partitions + random.Next(1, 4) })),
            1 => (
                "a topic setting",
                current.With(
                    topic with
                    {
                        Config = topic.Config.SetItem("retention.ms", $"{random.Next(1, 99)}000000"),
                    }
                )
            ),
            2 => ("a new topic", current.With(NewTopic("shipments", cluster))),
            3 when cluster.Brokers > 1 => (
                "another replication factor",
                current.With(topic with { Replicas = topic.Replicas == 1 ? 3 : random.Next(1, 3) })
            ),
            _ => ("a deleted topic", current with { Topics = current.Topics.Remove(topic.Name) }),
        };
    }

    private TopicManifest NewTopic(string name, ClusterManifest cluster) =>
        new(
            name,
            cluster.Name,
            random.Next(1, 5),
            cluster.Brokers == 1 || random.Next(4) == 0 ? 1 : 3,
            NoConfig,
            IsProtected: false
        );

    private static ClusterManifest WithSetting(ClusterManifest cluster, string setting, string value) =>
        cluster with
        {
            Config = cluster.Config.SetItem(setting, value),
        };

    private int OneOrThree() => random.Next(2) == 0 ? 1 : 3;
}
