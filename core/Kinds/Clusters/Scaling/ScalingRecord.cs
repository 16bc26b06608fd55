using System.ComponentModel;

namespace GitOpsKafka.Core.Kinds.Clusters.Scaling;

/// <summary>The record of a <see cref="BrokerScaling"/> in the status. Immutable.</summary>
public sealed record ScalingRecord
{
    public const string Field = "scaling";

    [Description("IDs of the brokers that have been desired ever since the data was last fully placed.")]
    public IReadOnlyList<int> Kept { get; init; } = [];

    [Description("IDs of the brokers that have existed or have been desired at any time since then.")]
    public IReadOnlyList<int> All { get; init; } = [];

    /// <returns>Null if no scaling is in progress.</returns>
    public static ScalingRecord? Of(KubeObject? live) => live?.Status.Read<ScalingRecord>(Field);

    /// <summary>Returns a record with the joining and the leaving brokers of both.</summary>
    public ScalingRecord Merge(ScalingRecord? other) =>
        other is null
            ? this
            : new() { Kept = [.. Kept.Intersect(other.Kept)], All = [.. All.Union(other.All).Order()] };
}
