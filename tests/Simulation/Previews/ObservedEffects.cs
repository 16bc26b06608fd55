using System.Collections.Immutable;
using GitOpsKafka.Platform.Events;
using GitOpsKafka.Platform.Kinds.Clusters;
using GitOpsKafka.Platform.Kinds.Topics;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Observation;
using GitOpsKafka.Platform.Planning;

namespace GitOpsKafka.Tests.Simulation.Previews;

/// <summary>
/// Lists the actual effects on a running platform, based on two observations and the events that the worker published
/// between them. Pure.
/// </summary>
internal static class ObservedEffects
{
    /// <summary>The prefixes of the steps that move replicas.</summary>
    private static readonly string[] MoveStepPrefixes = ["move partitions ", "change replication factor "];

    /// <summary>Returns the effects that occurred between the two observations.</summary>
    /// <param name="before">
    /// The first observation. Like <paramref name="after"/>, it includes the topics and the configuration of every
    /// cluster. Both must have the same clusters.
    /// </param>
    public static ImmutableSortedSet<string> Between(
        ObservedState before,
        ObservedState after,
        IEnumerable<PlatformEvent> events
    ) =>
        PodEffects(before.OfType(ResourceType.Pods), after.OfType(ResourceType.Pods))
            .Concat(before.Topics.SelectMany(cluster => TopicEffects(cluster.Value, after.Topics[cluster.Key])))
            .Concat(before.Settings.SelectMany(cluster => ConfigEffects(cluster.Value, after.Settings[cluster.Key])))
            .Concat(StepEffects([.. events.OfType<PlatformEvent.ChangeProgressed>().Select(progress => progress.Step)]))
            .ToImmutableSortedSet(StringComparer.Ordinal);

    private static IEnumerable<string> PodEffects(
        ImmutableDictionary<ObjectKey, KubeObject> before,
        ImmutableDictionary<ObjectKey, KubeObject> after
    ) =>
        [
            .. after.Keys.Except(before.Keys).Select(pod => EffectText.PodAdded(pod.Name)),
            .. before.Keys.Except(after.Keys).Select(pod => EffectText.PodRemoved(pod.Name)),
            .. before
                .Keys.Intersect(after.Keys)
                .Where(pod => before[pod].Uid != after[pod].Uid)
                .Select(pod => EffectText.PodRestarted(pod.Name)),
        ];

    private static IEnumerable<string> TopicEffects(
        ImmutableSortedDictionary<string, TopicView> before,
        ImmutableSortedDictionary<string, TopicView> after
    ) =>
        [
            .. after
                .Values.Where(topic => !before.ContainsKey(topic.Name))
                .Select(topic =>
                    new TopicEffect.CreateTopic(
                        topic.Name,
                        topic.Partitions.Length,
                        topic.ReplicationFactor,
                        topic.Config
                    ).Describe()
                ),
            .. before.Keys.Except(after.Keys).Select(topic => new TopicEffect.DeleteTopic(topic).Describe()),
            .. before.Keys.Intersect(after.Keys).SelectMany(topic => EffectsOnTopic(before[topic], after[topic])),
        ];

    private static IEnumerable<string> EffectsOnTopic(TopicView before, TopicView after)
    {
        if (before.Partitions.Length != after.Partitions.Length)
            yield return new TopicEffect.AddPartitions(
                after.Name,
                before.Partitions.Length,
                after.Partitions.Length
            ).Describe();
        var changes = before
            .Config.Keys.Union(after.Config.Keys)
            .Where(key => before.Config.GetValueOrDefault(key) != after.Config.GetValueOrDefault(key))
            .ToImmutableSortedDictionary(
                key => key,
                key => after.Config.GetValueOrDefault(key),
                StringComparer.Ordinal
            );
        if (!changes.IsEmpty)
            yield return new TopicEffect.AlterTopicConfig(after.Name, changes).Describe();
        foreach (var (previous, current) in before.Partitions.Zip(after.Partitions))
        {
            if (current.Replicas.Except(previous.Replicas).ToList() is { Count: > 0 } added)
                yield return EffectText.ReplicasAdded(after.Name, current.Id, added);
            if (current.Replicas.Length < previous.Replicas.Length)
                yield return EffectText.ReplicasRemoved(
                    after.Name,
                    current.Id,
                    previous.Replicas.Except(current.Replicas)
                );
        }
    }

    /// <summary>
    /// Returns the dynamic configuration changes of the brokers that still exist. A change to a properties file counts
    /// as a restart instead.
    /// </summary>
    private static IEnumerable<string> ConfigEffects(ClusterSettingsView before, ClusterSettingsView after) =>
        from previous in before.Brokers
        join current in after.Brokers on previous.Key equals current.Key
        from name in previous.Value.Keys.Union(current.Value.Keys)
        let value = DynamicValue(current.Value, name)
        where value != DynamicValue(previous.Value, name)
        select EffectText.DynamicConfigSet(name, value);

    private static string? DynamicValue(ImmutableSortedDictionary<string, BrokerSetting> settings, string name) =>
        settings.GetValueOrDefault(name) is { } setting ? setting.PerBroker ?? setting.ClusterWide : null;

    /// <summary>
    /// Returns the move and restart steps. Partitions move in batches, and each batch is reported. A repeated restart
    /// gets its own description, because no plan predicts it.
    /// </summary>
    private static IEnumerable<string> StepEffects(ImmutableArray<string> steps) =>
        [
            .. steps
                .Where(step => MoveStepPrefixes.Any(prefix => step.StartsWith(prefix, StringComparison.Ordinal)))
                .Select(EffectText.StepReported),
            .. steps
                .Where(step => step.StartsWith("restart ", StringComparison.Ordinal))
                .CountBy(step => step.Split(" because of ")[0])
                .Select(restart =>
                    EffectText.StepReported(restart.Value == 1 ? restart.Key : $"{restart.Key}, {restart.Value} times")
                ),
        ];
}
