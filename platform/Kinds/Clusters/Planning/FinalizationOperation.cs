using GitOpsKafka.Platform.Kinds.Clusters.Migration;
using GitOpsKafka.Platform.Kinds.Clusters.Security;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Operations;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Platform.Rules.KafkaSettings;

namespace GitOpsKafka.Platform.Kinds.Clusters.Planning;

/// <summary>
/// Makes an upgrade or a migration final, or enforces ACLs. The target is the value of the annotation that approves it:
/// the Kafka version, <see cref="MigrationPlanning.Approval"/> or <see cref="SecurityPlanning.Approval"/>.
/// </summary>
public sealed class FinalizationOperation : OperationType
{
    private FinalizationOperation()
        : base("finalization") { }

    public static FinalizationOperation Instance { get; } = new();

    /// <summary>Returns whether a person has approved a target, with the annotation or in its record.</summary>
    public static bool IsApproved(string target, KubeObject live, ObservedState observed) =>
        live.Annotation(MetadataKeys.Finalize) == target
        || Instance
            .RecordsOf(live, observed)
            .Any(record =>
                record is { IsFinished: false, Status.ApprovedBy: not null, HasApproval: true }
                && record.Spec.Target == target
            );

    public override IEnumerable<DueOperation> FindDue(KubeObject live, ObservedState observed)
    {
        var cluster = ReadableClusters.Read(live);
        var approved = live.Annotation(MetadataKeys.Finalize);
        if (cluster.Spec.Zookeeper is null && LiveMigration.Of(cluster, observed)?.Phase == MigrationPhase.DualWrite)
        {
            var needsApproval = cluster.Spec.Upgrade.MigrationSoak is null && approved != MigrationPlanning.Approval;
            yield return new DueOperation(MigrationPlanning.Approval, "finalize the migration to KRaft")
            {
                ApprovalReason = needsApproval ? "the cluster can then no longer return to ZooKeeper" : null,
            };
        }

        if (SecurityConversion.Of(cluster, observed) is { AwaitsEnforcement: true } conversion)
        {
            var needsApproval = conversion.NeedsApproval && approved != SecurityPlanning.Approval;
            yield return new DueOperation(SecurityPlanning.Approval, "enforce the ACLs")
            {
                ApprovalReason = needsApproval ? "spec.authorization.permissiveUntilApproved is true" : null,
            };
        }

        if (
            KafkaVersions.Find(cluster.Spec.Version) is { } version
            && FinalizePlanning.TargetMetadataVersion(version, live) is { } metadataVersion
        )
        {
            var needsApproval = cluster.Spec.Upgrade.Finalize != FinalizePolicy.Auto && approved != version.Text;
            yield return new DueOperation(
                version.Text,
                $"finalize the upgrade to Kafka {version.Text}, which prevents a downgrade"
            )
            {
                ApprovalReason = needsApproval ? "spec.upgrade.finalize is Manual" : null,
                State = new Goal(metadataVersion),
            };
        }
    }

    public override OperationResult? Conclude(KafkaOperation record, KubeObject live, ObservedState observed)
    {
        var cluster = ReadableClusters.Read(live);
        if (record.Spec.Target == MigrationPlanning.Approval)
        {
            return LiveMigration.Of(cluster, observed) is { IsFinal: true }
                ? OperationResult.Succeeded
                : OperationResult.Withdrawn("the spec declares ZooKeeper again");
        }

        if (record.Spec.Target == SecurityPlanning.Approval)
        {
            return SecurityPhases.OfLive(cluster) == SecurityPhase.Enforced
                ? OperationResult.Succeeded
                : OperationResult.Withdrawn("the spec no longer declares Kafka's authorizer");
        }

        // A status that was lost shows nothing.
        if (MetadataVersions.LevelOf(live.Status.MetadataVersion) is not { } level)
            return null;
        return level >= MetadataVersions.LevelOf(record.Status.ReadState<Goal>()?.MetadataVersion)
            ? OperationResult.Succeeded
            : OperationResult.Withdrawn(
                $"the cluster now has the version {cluster.Spec.Version} with the metadata version {live.Status.MetadataVersion}"
            );
    }

    internal override string? FindCommit(DueOperation operation, KubeObject live, ObservedState observed) =>
        operation.Target switch
        {
            MigrationPlanning.Approval => new MigrationOperation().FindUnfinished(live, observed)?.Spec.Commit,
            SecurityPlanning.Approval => new SecurityOperation().FindUnfinished(live, observed)?.Spec.Commit,
            _ => base.FindCommit(operation, live, observed),
        };

    private sealed record Goal(string MetadataVersion);
}
