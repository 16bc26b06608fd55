using GitOpsKafka.Core.Kinds.Clusters.Nodes;

namespace GitOpsKafka.Core.Kinds.Clusters.Rules.Sizing;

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
        from nodes in NodeGroup.Of(cluster)
        let limit = nodes.Role.Resources?.Limits?.Memory
        let heap = nodes.Role.Jvm?.Heap ?? DefaultHeapOf(nodes.Role)
        where limit is not null && heap.Value > limit.Value * MaxHeapFraction
        let room = $"25% of limits.memory {limit} for direct memory and page cache"
        select nodes.Role.Jvm?.Heap is null
            ? Finding.Required(HeapPath(nodes), $"the default heap of {heap} does not leave {room}")
            : Finding.Invalid(HeapPath(nodes), Print.Value(heap.ToString()), $"must leave at least {room}");

    /// <summary>
    /// A node without <c>jvm.heap</c> uses the default of kafka-server-start.sh or zookeeper-server-start.sh.
    /// </summary>
    private static Quantity DefaultHeapOf(NodeRole role) =>
        role is ZooKeeperNodes ? DefaultZooKeeperHeap : DefaultKafkaHeap;

    private static IEnumerable<Finding> CheckPageCacheRoom(KafkaCluster cluster, RuleInput input)
    {
        foreach (var nodes in NodeGroup.Of(cluster))
        {
            if (nodes.Role.Resources is not ({ Requests.Memory: not null } or { Limits.Memory: not null }))
                yield return Finding.Remark(
                    nodes.Path.Field("resources"),
                    $"{nodes.Noun}s request no memory; set resources.requests.memory and limits.memory"
                );
            // Compare before dividing, because the quotient of extreme quantities overflows a decimal.
            if (
                nodes.Role is { Jvm.Heap: { } heap, Resources.Limits.Memory: { } limit }
                && heap.Value > limit.Value / 2
                && heap.Value <= limit.Value * MaxHeapFraction
            )
                yield return Finding.Remark(
                    HeapPath(nodes),
                    $"heap {heap} is {decimal.Round(heap.Value / limit.Value * 100):0}% of limits.memory {limit}: "
                        + "little page cache is left"
                );
        }
    }

    private static FieldPath HeapPath(NodeGroup group) => group.Path.Field("jvm").Field("heap");
}
