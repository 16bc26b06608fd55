using GitOpsKafka.Core.Kinds.Backups.Rules;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.ExternalClusters;
using GitOpsKafka.Core.Kinds.Karapace.Registries;
using GitOpsKafka.Core.Kinds.Topics;
using GitOpsKafka.Core.Planning.FollowUps;

namespace GitOpsKafka.Core.Kinds.Backups;

/// <summary>The definition of <see cref="KafkaBackup"/>, a continuous backup of a cluster.</summary>
public sealed class BackupKind : BackupPodsKind<KafkaBackup>
{
    private BackupKind()
        : base("kafkabackups") { }

    public static BackupKind Instance { get; } = new();

    public override ImmutableArray<string> ShortNames { get; } = ["gkbk"];

    public override ImmutableArray<PrinterColumn> Columns { get; } =
    [
        new("Cluster", "string", ".spec.clusterRef.name"),
        new("Topics", "integer", ".status.topics"),
        new("Last point", "date", ".status.lastRecoverablePoint.time"),
        new("Lag", "integer", ".status.lagRecords"),
        new("Gaps", "integer", ".status.gapCount"),
        .. PrinterColumn.Common,
    ];

    public override ReferenceField? Parent { get; } =
        ReferenceField
            .Of<KafkaBackup>("clusterRef", KafkaCluster.KindName, backup => backup.Spec.ClusterRef)
            .OrKind(ExternalKafkaCluster.KindName);

    public override DeletionPolicy Deletion { get; } =
        new(RiskClass.Availability, ProtectionRule.General, NeedsTeardown: false);

    internal override IEnumerable<Rule> Rules =>
        [
            .. BackupStorageRules.All,
            .. BackupPodRules.All,
            .. SelectionRules.All,
            .. BackupScheduleRules.All,
            ExternalBackupRules.Drill,
            BackupPolicyRules.Coverage,
        ];

    internal override Change CheckAgainstDeletions(
        Change change,
        IReadOnlyList<Change> deletions,
        ObservedState observed
    ) => BackupCoverage.BlockIfCheckpointIsPending(change, deletions, observed);

    internal override IEnumerable<Hazard> RateUpdate(Resource previous, Resource desired, RiskContext context) =>
        BackupRisks.Between(((KafkaBackup)previous).Spec, ((KafkaBackup)desired).Spec);

    internal override IEnumerable<Hazard> RateEffect(Effect effect, Resource resource, RiskContext context) =>
        effect is ShortenRetention shortening ? [BackupRisks.Of(shortening)] : [];

    internal override object AssumeStatus(AssumedResource assumed) =>
        new KafkaBackupStatus { LastRecoverablePoint = new RecoveryPoint(), WorkerImage = BackupPlanning.PreviewImage };

    internal override IEnumerable<string> FindLiveFacts(Change change, Resource? previous) =>
        previous is not null && UncheckedChanges.SetsSpec(change, "encryption")
            ? ["whether the backup has stored anything, as this plan assumes"]
            : [];

    internal override IEnumerable<FollowUp> ListFollowUps(FollowUpContext context)
    {
        var backup = (KafkaBackup)context.Resource;
        var registries = context.Planning.Active.Where(key =>
            key.Kind == SchemaRegistry.KindName && key.Namespace == backup.Key.Namespace
        );
        foreach (var followUp in base.ListFollowUps(context))
            yield return followUp;
        if (!context.IsDeleted && registries.Any())
            yield return context.Create(FollowUpAction.Generate, "follow the registries of its cluster");
        if (context.IsApplied && backup.Spec.Storage.Volume?.ClaimName is { } name)
        {
            var claim = new ObjectKey(ResourceType.PersistentVolumeClaims, backup.Key.Namespace, name);
            yield return context.Create(FollowUpAction.Update, "protect its volume", claim);
        }
    }

    protected override bool IsDeletionProtected(KafkaBackup resource) => resource.Spec.DeletionProtection;

    /// <summary>Takes a final checkpoint, unless the backup is suspended or has never worked.</summary>
    protected override IEnumerable<Effect> PlanDeletion(KafkaBackup resource, ObservedState observed) =>
        resource is { Spec.Suspend: false, Status.LastRecoverablePoint: not null }
            ? [new TakeFinalCheckpoint(resource.Key)]
            : [];

    internal override IEnumerable<Effect> PlanBeforeDeletionOf(Resource other, ObservedState observed) =>
        other is KafkaTopic topic ? BackupCoverage.PlanFinalCheckpoints(topic, observed) : [];
}
