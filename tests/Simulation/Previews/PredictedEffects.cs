using System.Collections.Immutable;
using GitOpsKafka.Platform.Balancing;
using GitOpsKafka.Platform.Kinds.Clusters;
using GitOpsKafka.Platform.Kinds.Topics;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Scaling;

namespace GitOpsKafka.Tests.Simulation.Previews;

/// <summary>Lists the effects that a plan predicts for a running platform. Pure.</summary>
internal static class PredictedEffects
{
    /// <summary>Returns the effects of all changes that are not blocked.</summary>
    public static ImmutableSortedSet<string> Of(Plan plan) =>
        (
            from change in plan.Changes
            where change.Blocked is null
            from effect in change.Effects
            from description in Of(change.Key.Name, effect)
            select description
        ).ToImmutableSortedSet(StringComparer.Ordinal);

    private static IEnumerable<string> Of(string resource, Effect effect) =>
        effect switch
        {
            ClusterEffect.RestartNodes restart =>
            [
                .. restart.Pods.Select(EffectText.PodRestarted),
                .. restart.Pods.Select(pod => EffectText.StepReported($"restart {pod}")),
            ],
            ClusterEffect.ScaleNodes scale => Enumerable
                .Range(Math.Min(scale.From, scale.To), Math.Abs(scale.To - scale.From))
                .Select(ordinal => $"{resource}-{scale.Role}-{ordinal}")
                .Select(pod => scale.To > scale.From ? EffectText.PodAdded(pod) : EffectText.PodRemoved(pod)),
            ClusterEffect.MovePartitions { Plan: { Replicas: > 0 } plan } moves => Of(
                ScalingText.DescribeStep(moves.Request),
                plan
            ),
            TopicEffect.ChangeReplication { Plan: { IsEmpty: false } plan } change => Of(
                ScalingText.DescribeStep(change.Topic, change.To),
                plan
            ),
            ClusterEffect.Reconfigure reconfigure => reconfigure.Changes.Select(setting =>
                EffectText.DynamicConfigSet(setting.Name, setting.After)
            ),
            TopicEffect.CreateTopic
            or TopicEffect.AlterTopicConfig
            or TopicEffect.AddPartitions
            or TopicEffect.DeleteTopic => [effect.Describe()],
            _ => [],
        };

    private static IEnumerable<string> Of(string step, MovePlan plan) =>
        [
            EffectText.StepReported(step),
            .. plan
                .Moves.Where(move => !move.Added.IsEmpty)
                .Select(move => EffectText.ReplicasAdded(move.Topic, move.Partition, move.Added)),
            .. plan
                .Moves.Where(move => move.To.Length < move.From.Length)
                .Select(move => EffectText.ReplicasRemoved(move.Topic, move.Partition, move.Removed)),
        ];
}
