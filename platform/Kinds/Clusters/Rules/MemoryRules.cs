using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Platform.Rules;

namespace GitOpsKafka.Platform.Kinds.Clusters.Rules;

/// <summary>KC-058 and KC-059: the heap size compared with the memory limit of the node.</summary>
internal static class MemoryRules
{
    private const decimal MaxHeapFraction = 0.75m;

    private static readonly Quantity DefaultKafkaHeap = Quantity.Parse("1Gi");
    private static readonly Quantity DefaultZooKeeperHeap = Quantity.Parse("512Mi");

    public static IEnumerable<Rule> All { get; } =
    [
        Rule.State<KafkaCluster>(
            "KC-058",
            Severity.Deny,
            "The heap is at most 75% of the memory limit",
            "The JVM also needs memory for direct buffers, metaspace and thread stacks, "
                + "so the container would be OOM-killed.",
            CheckHeapFitsLimit
        ),
        Rule.State<KafkaCluster>(
            "KC-059",
            Severity.Warn,
            "Memory is requested, and the heap is at most half of the limit",
            "Kafka serves consumers from the page cache, which needs memory outside the heap. "
                + "A pod without a memory request is among the first to be evicted.",
            CheckPageCacheRoom
        ),
    ];

    private static IEnumerable<Finding> CheckHeapFitsLimit(KafkaCluster cluster, RuleInput input) =>
        CheckDefaultHeap(cluster)
            .Concat(
                from node in NodeGroup.Of(cluster, role =>
                    HeapAndLimit(role) is var (heap, limit) && heap.Value > limit.Value * MaxHeapFraction
                )
                let sizes = HeapAndLimit(node.Role)!.Value
                select Finding.Invalid(
                    HeapPath(node),
                    Print.Value(sizes.Heap.ToString()),
                    $"must leave at least 25% of limits.memory {sizes.Limit} for direct memory and page cache"
                )
            );

    /// <summary>
    /// A node without <c>jvm.heap</c> uses the default of kafka-server-start.sh or zookeeper-server-start.sh.
    /// </summary>
    private static IEnumerable<Finding> CheckDefaultHeap(KafkaCluster cluster) =>
        from node in NodeGroup.Of(cluster, role =>
            role is { Jvm: null or { Heap: null }, Resources.Limits.Memory: not null }
        )
        let heap = ReferenceEquals(node.Role, cluster.Spec.Zookeeper) ? DefaultZooKeeperHeap : DefaultKafkaHeap
        let limit = node.Role.Resources!.Limits!.Memory!
        where heap.Value > limit.Value * MaxHeapFraction
        select Finding.Required(
            HeapPath(node),
            $"the default heap of {heap} does not leave 25% of limits.memory {limit} for direct memory and page cache"
        );

    private static IEnumerable<Finding> CheckPageCacheRoom(KafkaCluster cluster, RuleInput input) =>
        CheckMemoryRequested(cluster)
            .Concat(
                // Compare before dividing, because the quotient of extreme quantities overflows a decimal.
                from node in NodeGroup.Of(cluster, role =>
                    HeapAndLimit(role) is var (heap, limit)
                    && heap.Value > limit.Value / 2
                    && heap.Value <= limit.Value * MaxHeapFraction
                )
                let sizes = HeapAndLimit(node.Role)!.Value
                let percent = sizes.Heap.Value / sizes.Limit.Value * 100
                select Finding.Remark(
                    HeapPath(node),
                    $"heap {sizes.Heap} is {decimal.Round(percent):0}% of limits.memory {sizes.Limit}: "
                        + "little page cache is left"
                )
            );

    private static IEnumerable<Finding> CheckMemoryRequested(KafkaCluster cluster) =>
        from node in NodeGroup.Of(cluster, role =>
            role.Resources is not ({ Requests.Memory: not null } or { Limits.Memory: not null })
        )
        select Finding.Remark(
            node.Path.Field("resources"),
            $"{node.Noun}s request no memory; set resources.requests.memory and limits.memory"
        );

    /// <summary>Returns the heap and the memory limit, or null unless both are set.</summary>
    private static (Quantity Heap, Quantity Limit)? HeapAndLimit(NodeRole role) =>
        role is { Jvm.Heap: { } heap, Resources.Limits.Memory: { } limit } ? (heap, limit) : null;

    private static FieldPath HeapPath(NodeGroup group) => group.Path.Field("jvm").Field("heap");
}
