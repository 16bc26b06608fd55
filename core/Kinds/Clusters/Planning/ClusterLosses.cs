using GitOpsKafka.Core.Approvals;
using GitOpsKafka.Core.Kinds.Clusters.Rendering;
using GitOpsKafka.Core.Rules.KafkaSettings;

namespace GitOpsKafka.Core.Kinds.Clusters.Planning;

/// <summary>Decides for a worker whether a change of a cluster would delete records. Pure. See decision 0091.</summary>
public static class ClusterLosses
{
    /// <summary>The result that lets a new cluster start on volumes that may have records.</summary>
    public const string ReuseVolumes = "reuse-volumes";

    /// <summary>The annotation on the retained PVCs of a deleted cluster with the result of <see cref="MarkOf"/>.</summary>
    public const string RetainedConfig = MetadataKeys.Prefix + "retained-config";

    /// <returns>Null if the change deletes no records.</returns>
    public static NeededApproval? Find(Change change, ObservedState observed)
    {
        var rated = ManifestRisks.Rate(change, predecessor: null, new RiskContext(observed, Revision: null));
        return NeededApproval.ForUpdate(rated.Hazards, change.Desired!);
    }

    /// <summary>Returns whether a loss is harmless if it <see cref="Affects"/> only empty topics.</summary>
    public static bool DependsOnTopics(string result) =>
        SettingsIn(result)
            .All(setting => setting.Key == ThrowawayClusters.Field || CleanupChange.IsInherited(setting.Key));

    /// <summary>Returns whether a topic inherits a new default that can delete its records.</summary>
    public static bool Affects(string result, TopicView topic)
    {
        var after = new Dictionary<string, string>(topic.Config, StringComparer.Ordinal);
        foreach (var (key, value) in SettingsIn(result))
            after.TryAdd(key, value);
        return after.ContainsKey(ThrowawayClusters.Field)
            || new CleanupChange(new SettingComparison(topic.Config, after), areDefaults: false)
                .FindHarmfulKeys()
                .Any();
    }

    /// <summary>
    /// Returns what a cluster must have to return to its volumes: its number of brokers, and a hash of the settings that
    /// decide how long it keeps records. An edit with kubectl counts only if a worker has applied it.
    /// </summary>
    /// <returns>Null if no spec of the cluster was applied.</returns>
    public static string? MarkOf(KubeObject live)
    {
        if (ThrowawayClusters.AllowsLoss(live))
            return ThrowawayClusters.Field;
        var applied = UnmanagedResources.IsUnmanaged(live)
            ? UnmanagedResources.LastApplied(live)
            : ForeignFields.RemoveFrom(live);
        return applied is null
            ? null
            : $"{ReadableClusters.Read(live).BrokerCount()} {HashOf(ReadableClusters.Read(applied))}";
    }

    /// <summary>Returns whether a cluster serves and keeps the records that the last user of a PVC had.</summary>
    public static bool KeepsRecordsOf(KubeObject claim, KafkaCluster cluster) =>
        claim.Annotation(RetainedConfig)?.Split(' ') switch
        {
            [ThrowawayClusters.Field] => true,
            [var count, var hash] => int.TryParse(count, CultureInfo.InvariantCulture, out var brokers)
                && brokers <= cluster.BrokerCount()
                && hash == HashOf(cluster),
            _ => false,
        };

    /// <summary>
    /// Returns the node whose data a PVC holds, or null if its deletion needs no approval. Other replicas do not make it
    /// safe, because a topic can have only one, and the same command may be deleting their PVCs.
    /// </summary>
    public static string? FindNodeOfClaim(KubeObject live, string claim)
    {
        if (ThrowawayClusters.AllowsLoss(live) || ReadableClusters.TryRead(live) is not { } cluster)
            return null;
        return new ClusterIdentity(cluster, live.Uid)
            .Roles.SelectMany(role => role.DesiredOrdinals.Select(role.PodName))
            .FirstOrDefault(pod => claim.EndsWith($"-{pod}", StringComparison.Ordinal));
    }

    private static string HashOf(KafkaCluster cluster)
    {
        var settings = new
        {
            cluster.Spec.Config,
            cluster.Spec.TieredStorage,
            cluster.Spec.AllowDataLoss,
        };
        return CanonicalJson.Hash(JsonSerializer.SerializeToElement(settings, ResourceJson.Options))[..16];
    }

    private static IEnumerable<(string Key, string Value)> SettingsIn(string result) =>
        from part in result.Split(' ')
        let setting = part.Split('=', 2)
        select (setting[0], setting[^1]);
}
