using System.Collections.Immutable;
using GitOpsKafka.Platform.Balancing;
using GitOpsKafka.Platform.Events;
using GitOpsKafka.Platform.Planning;

namespace GitOpsKafka.Cli.Output;

/// <summary>The JSON and YAML form of a planned effect. The property names are a stable interface.</summary>
/// <param name="Moves">
/// The partitions whose replicas move, each with the reason; null if none moves or Kafka was not queried.
/// </param>
internal sealed record PlannedEffect(string Kind, string Summary, RiskClass Risk, ImmutableArray<PartitionMove>? Moves)
{
    public static PlannedEffect Of(Effect effect)
    {
        var data = EffectData.Of(effect);
        var plan = (effect as IReplicaMoveEffect)?.Plan;
        return new PlannedEffect(data.Kind, data.Summary, data.Risk, plan is { IsEmpty: false } ? plan.Moves : null);
    }
}
