using GitOpsKafka.Cli.Simulation.Kubernetes;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Topics;

namespace GitOpsKafka.Tests.Support.Histories;

/// <summary>Simulates users who bypass Git and change the platform with kubectl and Kafka's own tools.</summary>
internal sealed class ManualChangeGenerator(SimulationEnvironment environment, Random random)
{
    public const string UnmanagedTopic = "made-by-hand";

    /// <summary>
    /// Makes one random change. The change may be rejected or find no object to act on; both are harmless.
    /// </summary>
    public async Task ApplyRandomChangeAsync()
    {
        environment.Recorder.Increment("interventions");
        try
        {
            await (
                random.Next(14) switch
                {
                    0 => EditAsync(ResourceKinds.Topics, _ => SpecPatch("partitions", random.Next(1, 9))),
                    1 => EditAsync(ResourceKinds.Topics, _ =>
                        SpecPatch("config", new JsonObject { ["retention.ms"] = $"{random.Next(1, 9)}000000" })
                    ),
                    2 => EditAsync(ResourceKinds.Clusters, _ =>
                        SpecPatch("config", new JsonObject { ["num.io.threads"] = random.Next(4, 9) })
                    ),
                    3 => EditAsync(ResourceType.StatefulSets, _ => ConfigHashPatch()),
                    4 => EditAsync(ResourceType.StatefulSets, ReplicasPatch),
                    5 => EditAsync(ResourceType.ConfigMaps, _ => new JsonObject
                    {
                        ["data"] = new JsonObject { ["server.properties"] = "process.roles=none\n" },
                    }),
                    6 or 7 => DeleteAsync(ResourceType.Pods),
                    8 => DeleteAsync(random.Next(2) == 0 ? ResourceType.ConfigMaps : ResourceType.Services),
                    9 => DeleteAsync(random.Next(4) == 0 ? ResourceType.StatefulSets : ResourceKinds.Topics),
                    10 => random.Next(4) == 0 ? DeleteAsync(ResourceKinds.Clusters) : RestartContainerAsync(),
                    11 => AlterInKafkaAsync(),
                    12 => DeleteInKafkaAsync(),
                    _ => CreateInKafkaAsync(),
                }
            );
        }
        catch (Exception rejection) when (rejection is KubernetesApiException or ServerApiException)
        {
            environment.Trace.Add($"manual change rejected: {rejection.Message}");
        }
    }

    private async Task EditAsync(ResourceType type, Func<KubeObject, JsonObject> patch)
    {
        if (await PickObjectAsync(type) is not { } live)
            return;
        RecordChange($"edit {live}");
        await environment.Kubernetes.PatchAsync(live.Key, patch(live), "kubectl-edit", CancellationToken.None);
    }

    private async Task DeleteAsync(ResourceType type)
    {
        if (await PickObjectAsync(type) is not { } live)
            return;
        RecordChange($"delete {live}");
        if (type == ResourceKinds.Topics && ResourceJson.Read<KafkaTopic>(live.Json) is var topic)
            environment.ReleasedTopics[(topic.ClusterKey, topic.TopicName)] = (
                topic.Key,
                environment.EventLog.Records.Count
            );
        await environment.Kubernetes.DeleteAsync(live.Key, null, SimulatedUser.Person, CancellationToken.None);
    }

    private async Task RestartContainerAsync()
    {
        if (await PickObjectAsync(ResourceType.Pods) is not { } pod)
            return;
        RecordChange($"restart the container of {pod}");
        environment.Nodes.Restart(pod.Key);
    }

    private async Task AlterInKafkaAsync()
    {
        if (await PickTopicAsync() is not ({ } cluster, { } topic))
            return;
        RecordChange($"alter topic {topic} in Kafka");
        await environment
            .Kafka.For(cluster)
            .AlterTopicConfigAsync(
                topic,
                new Dictionary<string, string?> { ["retention.ms"] = "1000" },
                CancellationToken.None
            );
    }

    private async Task DeleteInKafkaAsync()
    {
        if (await PickTopicAsync() is not ({ } cluster, { } topic))
            return;
        RecordChange($"delete topic {topic} in Kafka");
        await environment.Kafka.For(cluster).DeleteTopicAsync(topic, CancellationToken.None);
    }

    private async Task CreateInKafkaAsync()
    {
        if (await PickObjectAsync(ResourceKinds.Clusters) is not { } cluster)
            return;
        // Kafka itself creates __consumer_offsets when the first consumer connects.
        var (topic, replicas) = random.Next(2) == 0 ? (UnmanagedTopic, 1) : ("__consumer_offsets", 3);
        RecordChange($"create topic {topic} in {cluster}");
        await environment
            .Kafka.For(ClusterKeyOf(cluster))
            .CreateTopicAsync(
                topic,
                replicas,
                replicas,
                ImmutableDictionary<string, string>.Empty,
                CancellationToken.None
            );
    }

    private async Task<(ResourceKey? Cluster, string? Topic)> PickTopicAsync()
    {
        if (await PickObjectAsync(ResourceKinds.Topics) is not { } live)
            return (null, null);
        var topic = ResourceJson.Read<KafkaTopic>(live.Json);
        return (topic.ClusterKey, topic.TopicName);
    }

    private async Task<KubeObject?> PickObjectAsync(ResourceType type)
    {
        var all = (await environment.Kubernetes.ListAsync(type, null, null, CancellationToken.None)).Items;
        return all.IsEmpty ? null : all[random.Next(all.Length)];
    }

    private void RecordChange(string description)
    {
        environment.Recorder.RecordDisruption();
        environment.Trace.Add($"manual change: {description}");
    }

    private static ResourceKey ClusterKeyOf(KubeObject cluster) =>
        ResourceKey.Of(KafkaCluster.KindName, cluster.Key.Namespace, cluster.Key.Name);

    private static JsonObject SpecPatch(string field, JsonNode value) =>
        new() { ["spec"] = new JsonObject { [field] = value } };

    private static JsonObject ConfigHashPatch() =>
        new()
        {
            ["spec"] = new JsonObject
            {
                ["template"] = new JsonObject
                {
                    ["metadata"] = new JsonObject
                    {
                        ["annotations"] = new JsonObject { ["gitopskafka.io/config-hash"] = "by-hand" },
                    },
                },
            },
        };

    /// <summary>
    /// Returns a patch that removes one replica, or adds one if the nodes are only brokers, because an added voter
    /// cannot be removed again. A manually added broker is never removed manually: the worker cannot detect a broker
    /// that joined and left between two observations.
    /// </summary>
    private JsonObject ReplicasPatch(KubeObject statefulSet)
    {
        var current = statefulSet.At("spec", "replicas")?.GetInt32() ?? 1;
        var desired = environment
            .Kubernetes.Store.Find(
                new ObjectKey(
                    ResourceKinds.Clusters,
                    statefulSet.Key.Namespace,
                    statefulSet.Label(MetadataKeys.Cluster)!
                )
            )
            ?.Object.At("spec", "brokers", "replicas")
            ?.GetInt32();
        return SpecPatch(
            "replicas",
            Math.Max(
                1,
                statefulSet.Label(MetadataKeys.Role) == "broker" && (current != desired || random.Next(2) == 0)
                    ? current + 1
                    : current - 1
            )
        );
    }
}
