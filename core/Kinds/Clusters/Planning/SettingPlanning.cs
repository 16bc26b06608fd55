using GitOpsKafka.Core.Rules.KafkaSettings;

namespace GitOpsKafka.Core.Kinds.Clusters.Planning;

/// <summary>
/// Plans the dynamic configuration changes that bring running brokers to the desired configuration. Only active values
/// that are wrong are changed, so a broker that has the right value from its file needs no change. A setting that is
/// removed from Git returns to Kafka's default. While the files of running brokers still contain the old value, the
/// default is set dynamically to override it.
/// </summary>
internal static class SettingPlanning
{
    /// <param name="uid">The uid of the live cluster.</param>
    /// <returns>
    /// Null if nothing must change, if the configuration was not observed, or if a different Kafka cluster responded.
    /// </returns>
    public static ClusterEffect.Reconfigure? Plan(KafkaCluster cluster, string uid, ObservedState observed) =>
        BrokerSettingsOf(cluster, uid, observed) is { } brokers
        && PlanChanges(cluster, brokers).ToImmutableArray() is { IsEmpty: false } changes
            ? new ClusterEffect.Reconfigure(changes)
            : null;

    /// <summary>
    /// Returns, by broker id, the settings that only a restart can remove. Such a setting is no longer in Git but is in
    /// the file that the broker started with, and Kafka has no plain default that could override it.
    /// It may also be a default replication factor that exceeds the brokers that remain after a scale-in, with which
    /// Kafka could never create the internal topic.
    /// </summary>
    public static ILookup<int, string> FindSettingsNeedingRestart(
        KafkaCluster cluster,
        string uid,
        ObservedState observed
    )
    {
        var brokers = BrokerSettingsOf(cluster, uid, observed)
            ?? ImmutableSortedDictionary<int, ImmutableSortedDictionary<string, BrokerSetting>>.Empty;
        var settings = cluster.Settings();
        var removed =
            from definition in DynamicSettings.Of(cluster.VersionOrNewest())
            where definition.Default is null && !settings.IsSet(definition.Name)
            from broker in brokers
            where broker.Value.GetValueOrDefault(definition.Name)?.Static is not null
            select (broker.Key, definition.Name);
        var tooHigh =
            from name in BrokerDefaults.InternalFactors
            where !settings.IsSet(name)
            from broker in brokers
            where ConfigValue.ParseNumber(broker.Value.GetValueOrDefault(name)?.Static) > cluster.BrokerCount()
            select (broker.Key, Name: name);
        return removed.Concat(tooHigh).ToLookup(entry => entry.Key, entry => entry.Name);
    }

    public static IEnumerable<FieldDelta> Deltas(ClusterEffect.Reconfigure? effect) =>
        from change in effect?.Changes ?? []
        let scope = change.Broker is { } id ? $"kafka.brokers[{id}]" : "kafka"
        select Comparison.Delta($"{scope}.config[{change.Name}]", change.Before, change.After);

    private static ImmutableSortedDictionary<int, ImmutableSortedDictionary<string, BrokerSetting>>? BrokerSettingsOf(
        KafkaCluster cluster,
        string uid,
        ObservedState observed
    ) =>
        observed.Settings.TryGetValue(cluster.Key, out var view)
        && view.ClusterId == KnownClusterId.Of(cluster, uid, observed)
            ? view.Brokers
            : null;

    private static IEnumerable<SettingChange> PlanChanges(
        KafkaCluster cluster,
        ImmutableSortedDictionary<int, ImmutableSortedDictionary<string, BrokerSetting>> brokers
    )
    {
        foreach (var definition in DynamicSettings.Of(cluster.VersionOrNewest()))
        {
            var desired = cluster.Settings().Text(definition.Name);
            if (desired is null && !brokers.Values.Any(settings => settings.ContainsKey(definition.Name)))
                continue;
            var target = desired ?? definition.Default;
            var entries = brokers
                .Select(broker => (broker.Key, broker.Value.GetValueOrDefault(definition.Name, BrokerSetting.None)))
                .ToList();
            // A per-broker override can only come from a manual change. An override with the right value is harmless
            // and is kept.
            foreach (var (broker, setting) in entries)
            {
                if (setting.PerBroker is { } value && !DynamicSettings.AreEquivalent(definition, value, target))
                    yield return new SettingChange(broker, definition.Name, value, null, null);
            }

            if (PlanClusterWideChange(definition, target, [.. entries.Select(entry => entry.Item2)]) is { } clusterWide)
                yield return clusterWide;
        }
    }

    private static SettingChange? PlanClusterWideChange(
        SettingDefinition definition,
        string? target,
        ImmutableArray<BrokerSetting> entries
    )
    {
        if (
            entries.FirstOrDefault(entry => !MatchesTarget(definition, target, entry.ClusterWide ?? entry.Static))
            is not { } mismatch
        )
            return null;
        var hasClusterWideValue = entries.Any(entry => entry.ClusterWide is not null);
        var before = mismatch.ClusterWide ?? mismatch.Static ?? definition.Default;
        if (
            target is null
            || (
                hasClusterWideValue
                && !DynamicSettings.AppliesToControllers(definition.Name)
                && entries.All(entry => MatchesTarget(definition, target, entry.Static))
            )
        )
            return hasClusterWideValue
                ? new SettingChange(
                    null,
                    definition.Name,
                    before,
                    null,
                    NextStepValue(definition, target, entries, null)
                )
                : null;
        return new SettingChange(
            null,
            definition.Name,
            before,
            target,
            NextStepValue(definition, target, entries, target)
        );
    }

    private static bool MatchesTarget(SettingDefinition definition, string? target, string? value) =>
        DynamicSettings.AreEquivalent(definition, value ?? definition.Default, target);

    /// <summary>
    /// Returns the next value toward the target that every broker accepts. Kafka allows a thread pool at most to double
    /// or halve in one step.
    /// </summary>
    private static string? NextStepValue(
        SettingDefinition definition,
        string? target,
        ImmutableArray<BrokerSetting> entries,
        string? finalValue
    )
    {
        if (!DynamicSettings.IsThreadPool(definition.Name) || ConfigValue.ParseNumber(target) is not { } targetCount)
            return finalValue;
        var currentCounts = entries
            .Select(entry =>
                ConfigValue.ParseNumber(entry.PerBroker ?? entry.ClusterWide ?? entry.Static ?? definition.Default)
                ?? targetCount
            )
            .ToList();
        var (min, max) = (Math.Max(1, currentCounts.Max() / 2), currentCounts.Min() * 2);
        return targetCount > max ? $"{max}"
            : targetCount < min ? $"{min}"
            : finalValue;
    }
}
