using GitOpsKafka.Cli.Simulation.Connect;
using GitOpsKafka.Cli.Simulation.Kafka;
using GitOpsKafka.Core.Certificates;
using GitOpsKafka.Tests.Simulation.Operations;
using GitOpsKafka.Tests.Support.Generated.Model;
using GitOpsKafka.Tests.Support.Generated.Model.Fields;
using GitOpsKafka.Tests.Support.Generated.Platform;
using static GitOpsKafka.Tests.Simulation.Generated.Crashes.WrittenWorkloads;

namespace GitOpsKafka.Tests.Simulation.Generated.Matrix;

/// <summary>The operations on the groups, topics and credentials that clients use.</summary>
internal static class ClientOperations
{
    private static readonly ResourceKey Connector = ResourceKey.Of("KafkaConnector", "streaming", "legacy-export");
    private static readonly ResourceKey Group = ResourceKey.Of("KafkaGroup", "streaming", "reader.legacy.orders");
    private static readonly ResourceKey Topic = ResourceKey.Of("KafkaTopic", "streaming", "orders.v1");
    private static readonly ResourceKey User = ResourceKey.Of("KafkaUser", "streaming", "checkout");

    public static IEnumerable<MatrixOperation> All =>
        [
            Reset(),
            ConnectorOffsets(),
            DelayedDeletion(),
            Rotation(),
            CaRotation(),
            ConnectorRestart(),
            ApprovedDeletion(),
        ];

    private static MatrixOperation Reset()
    {
        const string Request = """
            {"spec": {"offsetReset": {"id": "replay", "until": "2026-01-31", "topics": [{"name": "legacy.orders", "to": "earliest"}]}}}
            """;
        var before = Baselines.Get("external-group").Manifests;
        var after = Patch(before, Group, Request);
        var renamed = ManifestSet.Empty;
        foreach (var key in after.Keys)
        {
            var manifest = after.Get(key);
            manifest["metadata"]!["name"] = $"{key.Name}-renamed";
            if (manifest["spec"]!["clusterRef"] is { } cluster)
            {
                cluster["name"] = $"{cluster["name"]}-renamed";
                manifest["spec"]![key == Group ? "groupId" : "topicName"] ??= key.Name;
            }

            renamed = renamed.With(manifest);
        }

        return new("group-reset", Group, before.ToFiles(), "set-group-offsets ExternalKafkaCluster", cluster =>
            ExternalKafka(cluster)
                .Topics.Find("legacy.orders")!
                .Partitions.All(partition => partition.Records.Committed[Group.Name] == 0)
        )
        {
            After = after.ToFiles(),
            Renamed = renamed.ToFiles(),
            Provoke = cluster => ExternalKafka(cluster).SetGroup(new SimulatedGroup(Group.Name, [])),
            Release = cluster => ExternalKafka(cluster).DeleteGroup(Group.Name),
            Continue = cluster =>
                ExternalKafka(cluster)
                    .Groups.TrySetOffsets(
                        Group.Name,
                        new Dictionary<PartitionId, StoredOffset> { [new("legacy.orders", 0)] = new(10, null) }
                    ),
            IsAtomic = true,
        };
    }

    private static MatrixOperation ConnectorOffsets()
    {
        var before = Baselines.Get("external-connect").Manifests;
        var after = Patch(before, Connector, """{"spec": {"offsets": {"id": "replay", "action": "reset"}}}""");
        var successor = after.Get(Connector);
        (successor["metadata"]!["name"], successor["spec"]!["connectorName"]) = ("renamed", Connector.Name);
        return new("connector-offsets", Connector, before.ToFiles(), "change-offsets ExternalKafkaConnect", cluster =>
            ExternalConnect(cluster).Offsets.GetValueOrDefault(Connector.Name, []).Length == 0
        )
        {
            Provoke = cluster =>
                ExternalConnect(cluster).Offsets[Connector.Name] = [
                    new ConnectorOffset(
                        JsonElement.Parse("""{"kafka_topic": "legacy.orders", "kafka_partition": 0}"""),
                        JsonElement.Parse("""{"kafka_offset": 7}""")
                    ),
                ],
            After = after.ToFiles(),
            Renamed = after.Without(Connector).With(successor).ToFiles(),
        };
    }

    private static MatrixOperation DelayedDeletion()
    {
        var before = Patch(
            Baselines.Get("single-node").Manifests,
            OperatedCluster.Key,
            """{"spec": {"deletionDelay": "5m"}}"""
        );
        var successor = before.Get(Topic);
        (successor["metadata"]!["name"], successor["spec"]!["topicName"]) = ("renamed", Topic.Name);
        return new("delayed-deletion", Topic, before.ToFiles(), "delete-topic KafkaCluster", cluster =>
            cluster.Platform.Writes.Any(write => write is { Detail: "delete-topic", HadEffect: true })
        )
        {
            After = before.Without(Topic).ToFiles(),
            Renamed = before.Without(Topic).With(successor).ToFiles(),
            IsAtomic = true,
        };
    }

    private static MatrixOperation Rotation()
    {
        var before = Patch(
            Baselines.Get("secured").Manifests,
            User,
            """{"spec": {"authentication": {"rotation": {"gracePeriod": "2m"}}}}"""
        );
        return new("credential-rotation", User, before.ToFiles(), "set-password KafkaCluster", cluster =>
            cluster.Platform.Writes.Any(write => write is { Detail: "remove-password", HadEffect: true })
        )
        {
            Request = (MetadataKeys.Rotate, "first"),
        };
    }

    private static MatrixOperation CaRotation() =>
        new("ca-rotation", OperatedCluster.Key, Baselines.Get("secured").Manifests.ToFiles(), "apply Secret", cluster =>
            Certificate.ReadAllOrEmpty(
                SecretText.Read(cluster.Find(ResourceType.Secrets, "orders-cluster-ca-key"), "ca.crt")
            )
                is [{ Subject: "CN=orders cluster CA v2" }]
        )
        {
            Request = (MetadataKeys.RotateCa, "cluster"),
        };

    private static MatrixOperation ConnectorRestart()
    {
        const string Request = """{"metadata": {"annotations": {"gitopskafka.io/restart-for": "database is back"}}}""";
        var before = Baselines.Get("external-connect").Manifests;
        var after = Patch(before, Connector, Request);
        var successor = after.Get(Connector);
        (successor["metadata"]!["name"], successor["spec"]!["connectorName"]) = ("renamed", Connector.Name);
        return new(
            "connector-restart",
            Connector,
            before.ToFiles(),
            "restart-connector ExternalKafkaConnect",
            cluster =>
                ExternalConnect(cluster).Connectors.TryGetValue(Connector.Name, out var view) && view.Failure is null
        )
        {
            Provoke = cluster => ExternalConnect(cluster).FailTask(Connector.Name, "the database is down"),
            After = after.ToFiles(),
            Renamed = after.Without(Connector).With(successor).ToFiles(),
        };
    }

    private static MatrixOperation ApprovedDeletion()
    {
        var before = Patch(
            Baselines.Get("single-node").Manifests,
            OperatedCluster.Key,
            """{"spec": {"allowDataLoss": null}}"""
        );
        var successor = before.Get(Topic);
        (successor["metadata"]!["name"], successor["spec"]!["topicName"]) = ("renamed", Topic.Name);
        // A revert can still prevent the deletion after its approval has succeeded.
        return new("approval", Topic, before.ToFiles(), "delete-topic KafkaCluster", cluster =>
            cluster.Kubernetes.Store.Find(ResourceKinds.ObjectOf(Topic))?.Object.Annotation(MetadataKeys.Approve)
                is not null
            || cluster.Platform.Writes.Any(write => write is { Detail: "delete-topic", HadEffect: true })
        )
        {
            After = before.Without(Topic).ToFiles(),
            Renamed = before.Without(Topic).With(successor).ToFiles(),
            IsAtomic = true,
        };
    }

    private static SimulatedConnect ExternalConnect(OperatedCluster cluster) =>
        cluster.Platform.Environment.Connects.Group(
            SimulatedServers.KeyOf("ExternalKafkaConnect", ExternalHosts.Connect)
        );

    private static SimulatedKafkaCluster ExternalKafka(OperatedCluster cluster) =>
        cluster.Platform.Environment.Kafka.Cluster(SimulatedServers.KeyOfKafkaAt(ExternalHosts.Kafka));
}
