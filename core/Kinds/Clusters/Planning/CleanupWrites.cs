using GitOpsKafka.Core.Rules.KafkaSettings;

namespace GitOpsKafka.Core.Kinds.Clusters.Planning;

/// <summary>
/// Finds the writes after which brokers delete records sooner. The risk in a request does not show them, because a
/// retry is planned from a resource that already has the new manifest. Pure.
/// </summary>
public static class CleanupWrites
{
    /// <summary>Compares the file in a ConfigMap with the live one. A first file replaces no setting.</summary>
    public static bool DeletesSooner(Effect write, KafkaCluster cluster, ObservedState observed) =>
        write is Effect.ApplyObject { Desired: var desired }
        && desired.Key.Type == ResourceType.ConfigMaps
        && SettingFiles.SettingsIn(observed.Find(desired.Key)) is { Count: > 0 } live
        && BrokerSettingRisks.DeletesSooner(
            new SettingComparison(live, SettingFiles.SettingsIn(desired)),
            cluster.VersionOrNewest()
        );

    /// <summary>Compares a dynamic setting with the value that the running brokers use.</summary>
    public static bool DeletesSooner(SettingChange change, KafkaCluster cluster, IEnumerable<FieldDelta> deltas)
    {
        // The brokers still use the previous value in the coarser unit, which is not observed.
        if (change is { Name: "log.retention.ms", Before: null } && deltas.Any(IsCoarserRetention))
            return true;
        var desired = SettingComparison.ConfigOf(cluster.DeclaredConfig());
        var active = new Dictionary<string, string>(desired, StringComparer.Ordinal);
        if (change.Before is { } before)
            active[change.Name] = before;
        else
            active.Remove(change.Name);
        return BrokerSettingRisks.DeletesSooner(new SettingComparison(active, desired), cluster.VersionOrNewest());
    }

    private static bool IsCoarserRetention(FieldDelta delta) =>
        delta.Path is "spec.config[log.retention.hours]" or "spec.config[log.retention.minutes]";
}
