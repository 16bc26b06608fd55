using GitOpsKafka.Core.Approvals;
using GitOpsKafka.Core.Kinds.Clusters.Listeners;
using GitOpsKafka.Core.Kinds.Clusters.Planning;
using GitOpsKafka.Core.Kinds.Clusters.Quotas;
using GitOpsKafka.Core.Rules.KafkaSettings;

namespace GitOpsKafka.Core.Kinds.Clusters;

/// <summary>Rates what a change of a cluster means for its records and its clients. Pure.</summary>
internal static class ClusterRisks
{
    public static IEnumerable<Hazard> Between(KafkaCluster previous, KafkaCluster cluster)
    {
        var settings = new SettingComparison(ConfigWithDefaults(previous), ConfigWithDefaults(cluster));
        return BrokerSettingRisks
            .Of(settings, previous.VersionOrNewest(), cluster.VersionOrNewest())
            .Concat(
                FindLostAccess(previous.Spec, cluster.Spec).Select(cause => new Hazard(RiskClass.AccessLoss, cause))
            )
            .Concat(OpenChoiceRisks.Between(previous, cluster))
            .Concat(ThrowawayClusters.Rate(previous.Spec.AllowDataLoss == true, cluster.Spec.AllowDataLoss == true))
            .Concat(QuotaRisks.Between(previous.Spec.Quotas, cluster.Spec.Quotas))
            .Concat(FindInterruptions(previous, cluster).Select(cause => new Hazard(RiskClass.Availability, cause)));
    }

    /// <summary>Rates the correction of the values that were set directly in Kafka.</summary>
    public static IEnumerable<Hazard> Of(ClusterEffect.Reconfigure effect, KafkaCluster cluster, RiskContext context) =>
        OfReplaced(effect.Changes.Select(change => (change.Name, change.Before)), cluster, context);

    /// <summary>Finds the losses in a new file of the nodes that an edit of the live spec with kubectl hides.</summary>
    public static IEnumerable<Hazard> Of(Effect.ApplyObject write, KafkaCluster cluster, RiskContext context)
    {
        if (write.Desired.Key.Type != ResourceType.ConfigMaps)
            return [];
        var after = SettingFiles.SettingsIn(write.Desired);
        var replaced =
            from setting in SettingFiles.SettingsIn(context.Observed.FindIfObserved(write.Desired.Key))
            where setting.Value != after.GetValueOrDefault(setting.Key)
            select (setting.Key, (string?)setting.Value);
        return OfReplaced(replaced, cluster, context).Where(hazard => hazard.Result is not null);
    }

    /// <summary>Omits the values that the live spec has, because the rating of the manifest covers them.</summary>
    private static IEnumerable<Hazard> OfReplaced(
        IEnumerable<(string Name, string? Before)> settings,
        KafkaCluster cluster,
        RiskContext context
    )
    {
        var live = context.FindLive(cluster.Key) as KafkaCluster ?? cluster;
        var desired = SettingComparison.ConfigOf(cluster.DeclaredConfig());
        var version = cluster.VersionOrNewest();
        return from setting in settings
            where BrokerSettingRisks.IsRated(setting.Name)
            where setting.Before is not null && setting.Before != live.Settings().Text(setting.Name)
            let active = new Dictionary<string, string>(desired, StringComparer.Ordinal)
            {
                [setting.Name] = setting.Before!,
            }
            from hazard in BrokerSettingRisks.Of(new SettingComparison(active, desired), version, version)
            select hazard;
    }

    private static Dictionary<string, string> ConfigWithDefaults(KafkaCluster cluster) =>
        SettingComparison
            .ConfigOf(cluster.DeclaredConfig())
            .Concat(BrokerDefaults.FixedOf(cluster))
            .ToDictionary(StringComparer.Ordinal);

    private static IEnumerable<string> FindInterruptions(KafkaCluster previous, KafkaCluster cluster) =>
        (previous.Spec.Controllers?.Replicas, cluster.Spec.Controllers?.Replicas) switch
        {
            (> 1, 1) => ["the restart of the only remaining controller, which pauses all metadata changes"],
            (null, null)
                when previous.Spec is { Zookeeper: null, Brokers.Replicas: > 1 }
                    && cluster.Spec.Brokers.Replicas == 1 =>
            [
                "the restart of the only remaining voter, which pauses all metadata changes",
            ],
            (1, > 1) or (null, not null) when previous.BrokerCount() == 1 && previous.Spec.Zookeeper is null =>
            [
                "the restart of the only broker, which must learn of the new controllers",
            ],
            (null, null)
                when previous.Spec is { Zookeeper: null, Brokers.Replicas: 1 } && cluster.Spec.Brokers.Replicas > 1 =>
            [
                "the restart of the first node, which is the only replica of its partitions",
            ],
            _ when previous.BrokerCount() == 1 && IsConverted(previous.Spec, cluster.Spec) =>
            [
                "each restart of the only broker for the change of its security",
            ],
            _ => [],
        };

    private static bool IsConverted(KafkaClusterSpec previous, KafkaClusterSpec spec) =>
        previous.InternalTls != spec.InternalTls || (previous.Authorization is null && spec.Authorization is not null);

    private static IEnumerable<string> FindLostAccess(KafkaClusterSpec previous, KafkaClusterSpec spec)
    {
        foreach (var old in previous.EffectiveListeners)
        {
            var listener = spec.EffectiveListeners.FirstOrDefault(other => other.Name == old.Name);
            if (listener is null)
                yield return $"the removal of listener {old.Name}";
            else if (ListenerRisks.FindLostAccess(old, listener) is { } cause)
                yield return $"{cause} of listener {old.Name}";
        }

        if (spec.Authorization is not { } authorization)
            yield break;
        if (previous.Authorization is null)
            yield return "the start of authorization";
        else if (previous.Authorization.ClassName != authorization.ClassName)
            yield return "the change of the authorizer";
        else if (previous.Authorization.SuperUsers.Except(authorization.SuperUsers, StringComparer.Ordinal).Any())
            yield return "the removal of a super user";
        if (
            previous.Authorization is { PermissiveUntilApproved: true }
            && authorization.PermissiveUntilApproved != true
        )
            yield return "the enforcement of the ACLs, if it still awaits its approval";
    }
}
