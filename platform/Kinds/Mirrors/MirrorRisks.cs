using GitOpsKafka.Platform.Approvals;
using GitOpsKafka.Platform.Identity;
using GitOpsKafka.Platform.Kinds.Connect;
using GitOpsKafka.Platform.Kinds.Connectors;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Rules.KafkaSettings;

namespace GitOpsKafka.Platform.Kinds.Mirrors;

/// <summary>Rates what a new manifest of a mirror means for the consumers of its target. Pure.</summary>
internal static class MirrorRisks
{
    private const string OffsetReset = "consumer.auto.offset.reset";
    private const string RequestSize = "producer.override.max.request.size";
    private const string DefaultRequestSize = "1048576";

    private static readonly Hazard TopicSync = new(RiskClass.DataLoss, "the source's retention for existing topics");

    public static IEnumerable<Hazard> OfCreation(KafkaMirror created, RiskContext context) =>
        OfRename(created, context).Concat(MirrorSettings.SyncsTopics(created.Spec) ? [TopicSync] : []);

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
        if (MirrorSettings.SyncsTopics(spec) && !MirrorSettings.SyncsTopics(previous))
            yield return TopicSync with
            {
                Result = Approval.OfSetting(MirrorSettings.TopicSyncSetting, "true"),
            };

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
