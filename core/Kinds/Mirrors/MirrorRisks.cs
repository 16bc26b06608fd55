using GitOpsKafka.Core.Approvals;
using GitOpsKafka.Core.Identity;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Connect;
using GitOpsKafka.Core.Kinds.Connectors;
using GitOpsKafka.Core.Kinds.Topics;
using GitOpsKafka.Core.Rules.KafkaSettings;

namespace GitOpsKafka.Core.Kinds.Mirrors;

/// <summary>Rates what a new manifest of a mirror means for the consumers of its target. Pure.</summary>
internal static class MirrorRisks
{
    private const string OffsetReset = "consumer.auto.offset.reset";
    private const string RequestSize = "producer.override.max.request.size";
    private const string DefaultRequestSize = "1048576";

    public static IEnumerable<Hazard> OfCreation(KafkaMirror created, RiskContext context) =>
        OfRename(created, context).Concat(OfTopicSync(previous: null, created, context));

    /// <summary>Rates the existing topics of the target whose settings MirrorMaker begins to overwrite.</summary>
    public static IEnumerable<Hazard> OfTopicSync(KafkaMirror? previous, KafkaMirror mirror, RiskContext context)
    {
        var synced = previous is not null && MirrorSettings.SyncsTopics(previous.Spec) ? previous.Spec.Topics : null;
        if (
            !MirrorSettings.SyncsTopics(mirror.Spec)
            || (synced is not null && !AllowList.IsNarrowed(mirror.Spec.Topics, synced))
        )
            return [];
        var overwritten = FindGuardedTopics(mirror, context)
            ?.SelectMany(name => MirrorSelection.SourceNamesOf(mirror, name))
            .Any(source => mirror.Spec.Topics.Matches(source) && synced?.Matches(source) != true);
        var result = Approval.OfSetting(MirrorSettings.TopicSyncSetting, "true");
        return overwritten == false ? [] : [Hazard.Loss("the source's retention for existing topics", result)];
    }

    /// <returns>The topics of the target; none if it is new or allows the loss of data; null if unknown.</returns>
    private static IEnumerable<string>? FindGuardedTopics(KafkaMirror mirror, RiskContext context)
    {
        if (context.FindCommitted(mirror.ConnectKey) is not KafkaConnect { Spec.ClusterRef: { } reference })
            return null;
        var target = ResourceKey.Of(KafkaCluster.KindName, mirror.Metadata.Namespace, reference.Name);
        if (context.Observed.FindIfObserved(ResourceKinds.ObjectOf(target)) is not { } live)
            return context.Revision?.Resources.ContainsKey(target) == true ? [] : null;
        return ThrowawayClusters.AllowsLoss(live) ? [] : context.Observed.Topics.GetValueOrDefault(target)?.Keys;
    }

    /// <summary>
    /// Rates a new mirror that replaces a removed one with the same source. The offsets belong to the names of the
    /// connectors, which derive from the name of the mirror.
    /// </summary>
    private static IEnumerable<Hazard> OfRename(KafkaMirror created, RiskContext context) =>
        from live in context.Revision is null ? [] : context.Observed.OfType(MirrorKind.Instance.Type).Values
        let old = LiveRelatedResources.Read(live) as KafkaMirror
        where old?.SourceKey == created.SourceKey && Handovers.IsPruned(old!, context.Revision!, context.Observed)
        orderby old!.Key
        select new Hazard(
            RiskClass.SkippedRecords,
            $"replacing mirror {old!.Metadata.Name} (the new mirror has no offsets, and copies the records again)"
        );

    public static IEnumerable<Hazard> Between(KafkaMirrorSpec previous, KafkaMirrorSpec spec)
    {
        foreach (var hazard in ConnectorRisks.RateState(previous.State, spec.State))
            yield return hazard;
        if (AllowList.IsNarrowed(previous.Topics, spec.Topics))
            yield return new Hazard(RiskClass.SkippedRecords, "fewer copied topics");
        // After a failover, a group without offsets starts at the end by default.
        if (AllowList.IsNarrowed(previous.Groups, spec.Groups))
            yield return new Hazard(RiskClass.SkippedRecords, "fewer copied groups");
        if (MirrorSettings.SyncsGroups(previous) && !MirrorSettings.SyncsGroups(spec))
            yield return new Hazard(RiskClass.SkippedRecords, "no more copied group offsets");

        var settings = new SettingComparison(ConfigOf(previous), ConfigOf(spec));
        if (ConnectorSettingRisks.SkipsOnReset(settings, OffsetReset))
            yield return new Hazard(RiskClass.SkippedRecords, settings.Describe(OffsetReset));
        if (settings.IsLowered(RequestSize))
            yield return new Hazard(RiskClass.Availability, settings.Describe(RequestSize));
    }

    private static Dictionary<string, string> ConfigOf(KafkaMirrorSpec spec)
    {
        var config = SettingComparison.ConfigOf(spec.Config);
        config.TryAdd(RequestSize, DefaultRequestSize);
        return config;
    }
}
