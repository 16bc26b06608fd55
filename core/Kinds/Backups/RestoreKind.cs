using GitOpsKafka.Core.BackupProtocol;
using GitOpsKafka.Core.Kinds.Backups.Rules;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.ExternalClusters;
using GitOpsKafka.Core.Planning.FollowUps;

namespace GitOpsKafka.Core.Kinds.Backups;

/// <summary>The definition of <see cref="KafkaRestore"/>, a restore that runs once.</summary>
public sealed class RestoreKind : BackupPodsKind<KafkaRestore>, IHoldingKind
{
    private RestoreKind()
        : base("kafkarestores") { }

    public static RestoreKind Instance { get; } = new();

    public override ImmutableArray<string> ShortNames { get; } = ["gkrs"];

    public override ImmutableArray<PrinterColumn> Columns { get; } =
    [
        new("Cluster", "string", ".spec.clusterRef.name"),
        new("Phase", "string", ".status.phase"),
        new("Topics", "integer", ".status.topics"),
        new("Progress", "string", ".status.progress"),
        .. PrinterColumn.Common,
    ];

    public override ReferenceField? Parent { get; } =
        ReferenceField
            .Of<KafkaRestore>("clusterRef", KafkaCluster.KindName, restore => restore.Spec.ClusterRef)
            .OrKind(ExternalKafkaCluster.KindName);

    public override ImmutableArray<ReferenceField> OtherReferences { get; } =
    [ReferenceField.Of<KafkaRestore>("backupRef", KafkaBackup.KindName, restore => restore.Spec.BackupRef)];

    /// <summary>The finalizer keeps the pod until it has removed the ACLs that fence the topics.</summary>
    public override DeletionPolicy Deletion { get; } =
        new(RiskClass.Safe, ProtectionRule.None, NeedsTeardown: true)
        {
            ForegroundWarning =
                "a foreground deletion stops the pod of an unfinished restore before it can remove the ACLs that "
                + "deny access to its topics; use --cascade=background",
        };

    internal override IEnumerable<Rule> Rules =>
        [
            .. BackupStorageRules.All,
            .. BackupPodRules.All,
            .. SelectionRules.All,
            .. RestoreRules.All,
            ExternalBackupRules.Restore,
        ];

    public IEnumerable<TopicClaim> ClaimsOf(Resource? manifest, Resource? live) =>
        RestoreClaims.Of((KafkaRestore?)manifest, (KafkaRestore?)live);

    internal override IEnumerable<Hazard> RateCreation(Resource desired, RiskContext context) =>
        BackupRisks.OfNew(((KafkaRestore)desired).Spec);

    internal override IEnumerable<Hazard> RateUpdate(Resource previous, Resource desired, RiskContext context) =>
        ((KafkaRestore)previous).IsFinished
            ? []
            : BackupRisks.Between(((KafkaRestore)previous).Spec, ((KafkaRestore)desired).Spec);

    internal override IEnumerable<Hazard> RateEffect(Effect effect, Resource resource, RiskContext context) =>
        effect is Effect.DeleteObject delete && delete.Key.Type == Type
            ? BackupRisks.OfDeletion((KafkaRestore)resource)
            : [];

    internal override object AssumeStatus(AssumedResource assumed) =>
        new KafkaRestoreStatus { Phase = RestorePhase.Completed, Point = new RecoveryPoint() };

    internal override IEnumerable<string> FindLiveFacts(Change change, Resource? previous) =>
        [previous is null ? "what the backup contains" : "whether the restore is complete, as this plan assumes"];

    internal override IEnumerable<FollowUp> ListFollowUps(FollowUpContext context) =>
        context.IsApplied
            ?
            [
                .. base.ListFollowUps(context),
                context.Create(FollowUpAction.CleanUp, "delete its objects when it completes"),
            ]
            : base.ListFollowUps(context);

    protected override bool IsDeletionProtected(KafkaRestore resource) => false;
}
