using GitOpsKafka.Core.Lag;
using GitOpsKafka.Queries.Charts;

namespace GitOpsKafka.Queries.Groups;

/// <summary>A consumer group and its lag. A null value is unknown. Immutable.</summary>
/// <param name="State">The state as Kafka names it, such as <c>Stable</c> or <c>Empty</c>.</param>
/// <param name="LagSeconds">The age of the oldest record that the group has not consumed.</param>
public sealed record GroupRow(
    ResourceKey Cluster,
    string Id,
    string State,
    int? Members,
    int Topics,
    long? LagRecords,
    double? LagSeconds
)
{
    /// <summary>By how many records the lag of the whole group has grown in the last ten polls.</summary>
    public long? LagGrowth { get; init; }

    /// <summary>The recent lag of the whole group in records.</summary>
    public TimeChart? Trend { get; init; }

    public StatusLevel Level =>
        State switch
        {
            "Stable" => StatusLevel.Success,
            "Empty" or "Dead" => StatusLevel.Inactive,
            _ => StatusLevel.Warning,
        };

    internal static GroupRow Of(ResourceKey cluster, GroupLag group, LagHistory history) =>
        new(cluster, group.Id, group.State, group.Members?.Length, group.Topics.Length, group.Records, group.Seconds)
        {
            LagGrowth = history.GrowthOf(group.Id),
        };
}
