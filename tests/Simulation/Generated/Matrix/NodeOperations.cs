using GitOpsKafka.Core.Kinds.Clusters.Requests;
using GitOpsKafka.Tests.Simulation.Operations;

namespace GitOpsKafka.Tests.Simulation.Generated.Matrix;

/// <summary>The operations on the nodes and volumes of a cluster.</summary>
internal static class NodeOperations
{
    private const long GiB = 1L << 30;
    private const string Pvc = "data-0-orders-brokers-1";
    private const string Storage = "storage: {reclaimPolicy: Retain, volumes: [{id: 0, size: 10Gi}]}";
    private const string Controllers = $"controllers: {{replicas: 1, {Storage}}}";
    private const string Three = $"brokers: {{replicas: 3, {Storage}}}";
    private const string Four = $"{Controllers}, brokers: {{replicas: 4, {Storage}}}";
    private const string Manual = $"{Controllers}, {Three}, upgrade: {{finalize: Manual}}";

    public static IEnumerable<MatrixOperation> All =>
        [
            Of(
                "rebalance",
                $"{Four}, quotas: [{{user: <default>, producerByteRate: 1Mi}}]",
                "reassign KafkaCluster",
                cluster => !cluster.Kafka.TopicsOn(1).Any()
            ) with
            {
                Request = (ClusterRequest.Rebalance.Annotation, "drain=1"),
                DeclaresQuota = true,
            },
            Of("replacement", Four, "delete PersistentVolumeClaim", cluster =>
                CreationOf(cluster, Pvc) > CreationOf(cluster, "data-0-orders-brokers-0")
            ) with
            {
                Request = (ClusterRequest.Replace.Annotation, "1"),
                IsAtomic = true,
            },
            Of(
                "volume-growth",
                $"{Controllers}, {Three.Replace("10Gi", "10Gi, growth: {maxSize: 15Gi}")}",
                "apply PersistentVolumeClaim",
                cluster => RequestOf(cluster) == "15Gi"
            ) with
            {
                Provoke = Fill,
            },
            Of(
                "remount",
                $"{Controllers}, {Three}, selfHealing: {{replaceAfter: 2m}}",
                "delete Pod",
                HasRestartedBroker
            ) with
            {
                Provoke = FailMount,
            },
            Of("pod-restart", $"{Controllers}, {Three}", "delete Pod", HasRestartedBroker) with
            {
                Request = ("gitopskafka.io/restart-for", "a look at the heap"),
                AnnotatedPod = "brokers-1",
            },
            Of("scaling", Four, "reassign KafkaCluster", cluster =>
                cluster.Pod("brokers-3") is null && !cluster.Kafka.TopicsOn(3).Any()
            ) with
            {
                After = OperatedCluster.FilesOf($"{Controllers}, {Three}"),
            },
            Of("voter-change", $"{Controllers}, {Three}", "add-voter KafkaCluster", cluster =>
                // A revert can remove the voters again before they are observed.
                cluster.Platform.Writes.Count(write => write is { Detail: "add-voter", HadEffect: true }) >= 2) with
            {
                After = OperatedCluster.FilesOf($"{Controllers.Replace("replicas: 1", "replicas: 3")}, {Three}"),
            },
            Of(
                "internal-replication",
                $"{Controllers}, {Three}, config: {{offsets.topic.replication.factor: 1}}",
                "reassign KafkaCluster",
                cluster =>
                    cluster.Kafka.Topics.View([InternalTopicTests.Offsets]).Values.SingleOrDefault()
                        is { ReplicationFactor: 3, Config.IsEmpty: true }
            ) with
            {
                PrepareAsync = cluster => InternalTopicTests.CreateAsync(cluster, InternalTopicTests.Offsets, 1, null),
                After = OperatedCluster.FilesOf($"{Controllers}, {Three}, config: {{min.insync.replicas: 2}}"),
            },
            Of("volume-removal", $"{Controllers}, {Three}", "move-to-log-dirs KafkaCluster", cluster =>
                !cluster.All(ResourceType.Pods).Any(MountsFirstBrokerVolume)
            ) with
            {
                After = OperatedCluster.FilesOf($"{Controllers}, {Three.Replace("id: 0", "id: 1")}"),
            },
            Of(
                "migration",
                $"version: 3.9.2, zookeeper: {{replicas: 1, {Storage}}}, {Three}",
                "delete StatefulSet",
                cluster => cluster.Pod("zookeeper-0") is null
            ) with
            {
                After = OperatedCluster.FilesOf($"version: 3.9.2, {Controllers}, {Three}"),
            },
            Of("finalization", $"version: 4.2.1, {Manual}", "raise-features KafkaCluster", cluster =>
                cluster.Platform.Writes.Any(write => write.Detail == "raise-features")
            ) with
            {
                After = OperatedCluster.FilesOf($"version: 4.3.1, {Manual}"),
                IsAtomic = true,
            },
        ];

    private static MatrixOperation Of(
        string type,
        string spec,
        string effect,
        Func<OperatedCluster, bool> isAchieved
    ) =>
        new(type, OperatedCluster.Key, OperatedCluster.FilesOf(spec), effect, isAchieved)
        {
            PrepareAsync = async cluster =>
            {
                await cluster.CreateTopicAsync("orders.v1", partitions: 12, replicas: 3);
                await cluster.CreateTopicAsync("clicks", partitions: 7, replicas: 2);
            },
        };

    private static DateTimeOffset? CreationOf(OperatedCluster cluster, string pvc) =>
        cluster
            .Find(ResourceType.PersistentVolumeClaims, pvc)
            ?.At("metadata", "creationTimestamp")
            ?.GetDateTimeOffset();

    private static string? RequestOf(OperatedCluster cluster) =>
        cluster
            .Find(ResourceType.PersistentVolumeClaims, Pvc)
            ?.At("spec", "resources", "requests", "storage")
            ?.GetString();

    private static bool HasRestartedBroker(OperatedCluster cluster) =>
        cluster.Platform.Writes.Any(write =>
            write is { Verb: "delete", HadEffect: true }
            && write.Target.EndsWith("/orders-brokers-1", StringComparison.Ordinal)
        );

    private static bool MountsFirstBrokerVolume(KubeObject pod) =>
        pod.At("spec", "volumes").ToString()!.Contains("data-0-orders-brokers", StringComparison.Ordinal);

    private static void FailMount(OperatedCluster cluster)
    {
        var (nodes, failed) = (cluster.Platform.Environment.Nodes, cluster.Pod("brokers-1")!);
        nodes.StartOnly(pod => pod.Uid != failed.Uid, """{"volume":"data-0","isFull":false}""");
        nodes.Restart(failed.Key);
    }

    private static void Fill(OperatedCluster cluster) =>
        cluster.Kafka.MeasureDisksWith(
            (uid, path, _) =>
                uid == cluster.Find(ResourceType.PersistentVolumeClaims, Pvc)?.Uid && RequestOf(cluster) == "10Gi"
                    ? new LogDirView(path, 10 * GiB, GiB / 2, IsOffline: false)
                    : new LogDirView(path, 15 * GiB, 10 * GiB, IsOffline: false)
        );
}
