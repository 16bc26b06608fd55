using GitOpsKafka.Platform.Kinds.Clusters.Requests;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Observation;
using GitOpsKafka.Tests.Simulation.Operations;

namespace GitOpsKafka.Tests.Simulation.Generated.Matrix;

/// <summary>One operation of a cluster, with the evidence for its result in the simulated servers.</summary>
/// <param name="Type">The type of its record.</param>
/// <param name="Before">The spec before the operation.</param>
/// <param name="Effect">The kind of the write that does its work.</param>
internal sealed record MatrixOperation(
    string Type,
    string Before,
    string Effect,
    Func<OperatedCluster, bool> IsAchieved
)
{
    private const long GiB = 1L << 30;
    private const string Pvc = "data-0-orders-brokers-1";
    private const string Storage = "storage: {reclaimPolicy: Retain, volumes: [{id: 0, size: 10Gi}]}";
    private const string Controllers = $"controllers: {{replicas: 1, {Storage}}}";
    private const string Three = $"brokers: {{replicas: 3, {Storage}}}";
    private const string Four = $"{Controllers}, brokers: {{replicas: 4, {Storage}}}";
    private const string Manual = $"{Controllers}, {Three}, upgrade: {{finalize: Manual}}";

    /// <summary>The spec of the commit that requests the operation; null if no commit does.</summary>
    public string? After { get; init; }

    /// <summary>The annotation and the value with which a user requests the operation.</summary>
    public (string Name, string Value)? Request { get; init; }

    /// <summary>Causes an automatic request.</summary>
    public Action<OperatedCluster>? Provoke { get; init; }

    /// <summary>Whether the effect happens completely or not at all, and must not be repeated.</summary>
    public bool IsAtomic { get; init; }

    public static IEnumerable<MatrixOperation> All =>
        [
            new("rebalance", Four, "reassign KafkaCluster", cluster => !cluster.Kafka.TopicsOn(1).Any())
            {
                Request = (ClusterRequest.Rebalance.Annotation, "drain=1"),
            },
            new("replacement", Four, "delete PersistentVolumeClaim", cluster =>
                CreationOf(cluster, Pvc) > CreationOf(cluster, "data-0-orders-brokers-0")
            )
            {
                Request = (ClusterRequest.Replace.Annotation, "1"),
                IsAtomic = true,
            },
            new(
                "volume-growth",
                $"{Controllers}, {Three.Replace("10Gi", "10Gi, growth: {maxSize: 15Gi}")}",
                "apply PersistentVolumeClaim",
                cluster => RequestOf(cluster) == "15Gi"
            )
            {
                Provoke = Fill,
            },
            new("scaling", Four, "reassign KafkaCluster", cluster =>
                cluster.Pod("brokers-3") is null && !cluster.Kafka.TopicsOn(3).Any()
            )
            {
                After = $"{Controllers}, {Three}",
            },
            new("volume-removal", $"{Controllers}, {Three}", "move-to-log-dirs KafkaCluster", cluster =>
                !cluster.All(ResourceType.Pods).Any(MountsFirstBrokerVolume)
            )
            {
                After = $"{Controllers}, {Three.Replace("id: 0", "id: 1")}",
            },
            new(
                "migration",
                $"version: 3.9.2, zookeeper: {{replicas: 1, {Storage}}}, {Three}",
                "delete StatefulSet",
                cluster => cluster.Pod("zookeeper-0") is null
            )
            {
                After = $"version: 3.9.2, {Controllers}, {Three}",
            },
            new("finalization", $"version: 4.2.1, {Manual}", "raise-features KafkaCluster", cluster =>
                cluster.Platform.Writes.Any(write => write.Detail == "raise-features")
            )
            {
                After = $"version: 4.3.1, {Manual}",
                IsAtomic = true,
            },
        ];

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

    private static bool MountsFirstBrokerVolume(KubeObject pod) =>
        pod.At("spec", "volumes").ToString()!.Contains("data-0-orders-brokers", StringComparison.Ordinal);

    private static void Fill(OperatedCluster cluster) =>
        cluster.Kafka.MeasureDisksWith(
            (uid, path, _) =>
                uid == cluster.Find(ResourceType.PersistentVolumeClaims, Pvc)?.Uid && RequestOf(cluster) == "10Gi"
                    ? new LogDirView(path, 10 * GiB, GiB / 2, IsOffline: false)
                    : new LogDirView(path, 15 * GiB, 10 * GiB, IsOffline: false)
        );
}
