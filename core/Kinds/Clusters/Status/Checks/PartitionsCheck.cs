namespace GitOpsKafka.Core.Kinds.Clusters.Status.Checks;

/// <summary>Checks that every partition has a leader and that all its replicas are in sync. Pure.</summary>
public static class PartitionsCheck
{
    public const string Type = "PartitionsHealthy";

    /// <summary>
    /// The maximum number of partitions that a message names per category. The rest are only counted.
    /// </summary>
    private const int MaxListedPartitions = 3;

    public static CheckResult Evaluate(ImmutableArray<PartitionHealth> partitions)
    {
        (string Reason, string Description, List<PartitionHealth> Affected)[] categories =
        [
            ("OfflinePartitions", "without a leader", [.. partitions.Where(partition => partition.IsOffline)]),
            (
                "UnderMinimumInSync",
                "under min.insync.replicas",
                [.. partitions.Where(partition => partition.IsUnderMinIsr)]
            ),
            ("UnderReplicated", "under-replicated", [.. partitions.Where(partition => partition.IsUnderReplicated)]),
        ];
        var unhealthy = categories.Where(category => category.Affected.Count > 0).ToList();
        return unhealthy.Count == 0
            ? CheckResult.Healthy(Type, "AllInSync", "all partitions have a leader and all replicas are in sync")
            : CheckResult.Unhealthy(
                Type,
                unhealthy[0].Reason,
                $"{Print.Count(partitions.Length, "partition")} in total; "
                    + $"{string.Join("; ", unhealthy.Select(category => $"{category.Affected.Count} {category.Description}: {FormatNames(category.Affected)}"))}"
            );
    }

    /// <summary>Formats a list of partitions, such as <c>orders-3, orders-5, orders-7 and 12 more</c>.</summary>
    public static string FormatNames(List<PartitionHealth> partitions) =>
        Print.List(
            partitions
                .OrderBy(partition => partition.Topic, StringComparer.Ordinal)
                .ThenBy(partition => partition.Partition.Id),
            MaxListedPartitions
        );
}
