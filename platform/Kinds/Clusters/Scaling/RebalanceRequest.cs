using System.ComponentModel;
using GitOpsKafka.Platform.Balancing;
using GitOpsKafka.Platform.Kinds.Clusters.Requests;

namespace GitOpsKafka.Platform.Kinds.Clusters.Scaling;

/// <summary>A <see cref="BalanceRequest"/> in the spec of a record. Immutable.</summary>
public sealed record RebalanceRequest : IRequestParameters
{
    [Description("The IDs of the brokers that must hold no replicas afterward.")]
    public IReadOnlyList<int> Drain { get; init; } = [];

    [Description("The IDs of the brokers that receive their share. If both lists are empty, all brokers are balanced.")]
    public IReadOnlyList<int> Fill { get; init; } = [];

    public static RebalanceRequest Of(BalanceRequest moves) =>
        new() { Drain = [.. moves.Drain], Fill = [.. moves.Fill] };

    public BalanceRequest ToMoves() => new([.. Drain], [.. Fill]);

    public string ToTarget() => $"{ToMoves()}";

    public string Describe() => ScalingText.DescribeStep(ToMoves());
}
