using GitOpsKafka.Platform.Approvals;
using GitOpsKafka.Platform.Kinds.Clusters.Migration;
using GitOpsKafka.Platform.Kinds.Clusters.Security;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Operations;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Platform.Rules.KafkaSettings;

namespace GitOpsKafka.Platform.Kinds.Clusters.Planning;

/// <summary>
/// Makes an upgrade or a migration final, or enforces ACLs. The target is
/// the Kafka version, <see cref="MigrationPlanning.Target"/> or <see cref="SecurityPlanning.Target"/>.
/// </summary>
public sealed class FinalizationOperation : OperationType
{
    private FinalizationOperation()
        : base("finalization") { }

    public static FinalizationOperation Instance { get; } = new();

    /// <summary>Returns whether a person has approved a target. Only a worker can <see cref="FindExpired"/>.</summary>
    public static bool IsApproved(string target, KubeObject live, ObservedState observed) =>
        Covers(Approval.Of(live), target) || IsApprovedInRecord(target, live, observed);

    /// <summary>Returns whether an approval names a target, whatever its end is.</summary>
    public static bool Covers(Approval? approval, string target) => approval?.Covers(ResultOf(target)) == true;

    /// <summary>Returns the line that approves a target.</summary>
    public static string LineFor(string target) => Approval.LineFor(ResultOf(target));

    /// <summary>Returns the expired approval of the cluster if a finalization depends on it; otherwise null.</summary>
    public static Approval? FindExpired(KubeObject live, ObservedState observed, DateTimeOffset now) =>
        Approval.Of(live) is { } approval
        && approval.End <= now
        && FindFinalizations(live, observed)
            .Any(due =>
                due.ApprovalReason is not null
                && Covers(approval, due.Target)
                && !IsApprovedInRecord(due.Target, live, observed)
            )
            ? approval
            : null;

    public override IEnumerable<DueOperation> FindDue(KubeObject live, ObservedState observed) =>
        FindFinalizations(live, observed)
            .Select(due => Covers(Approval.Of(live), due.Target) ? due with { ApprovalReason = null } : due);

    public override OperationResult? Conclude(KafkaOperation record, KubeObject live, ObservedState observed)
    {
        var cluster = ReadableClusters.Read(live);
        if (record.Spec.Target == MigrationPlanning.Target)
        {
            return LiveMigration.Of(cluster, observed) is { IsFinal: true }
                ? OperationResult.Succeeded
                : OperationResult.Withdrawn("the spec declares ZooKeeper again");
        }

        if (record.Spec.Target == SecurityPlanning.Target)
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
            MigrationPlanning.Target => new MigrationOperation().FindUnfinished(live, observed)?.Spec.Commit,
            SecurityPlanning.Target => new SecurityOperation().FindUnfinished(live, observed)?.Spec.Commit,
            _ => base.FindCommit(operation, live, observed),
        };

    /// <summary>Returns the ways to approve a target, as a phrase in the imperative.</summary>
    internal static string DescribeApproval(string target) =>
        $"approve its record, which 'gitopskafka operations' lists, or set the annotation {LineFor(target)}";

    private static string ResultOf(string target) => Approval.OfSetting("finalize", target);

    private static bool IsApprovedInRecord(string target, KubeObject live, ObservedState observed) =>
        Instance
            .RecordsOf(live, observed)
            .Any(record =>
                record is { IsFinished: false, Status.ApprovedBy: not null, HasApproval: true }
                && record.Spec.Target == target
            );

    private static IEnumerable<DueOperation> FindFinalizations(KubeObject live, ObservedState observed)
    {
        var cluster = ReadableClusters.Read(live);
        if (cluster.Spec.Zookeeper is null && LiveMigration.Of(cluster, observed)?.Phase == MigrationPhase.DualWrite)
        {
            var needsApproval = cluster.Spec.Upgrade.MigrationSoak is null;
            yield return new DueOperation(MigrationPlanning.Target, "finalize the migration to KRaft")
            {
                ApprovalReason = needsApproval ? "the cluster can then no longer return to ZooKeeper" : null,
            };
        }

        if (SecurityConversion.Of(cluster, observed) is { AwaitsEnforcement: true } conversion)
        {
            yield return new DueOperation(SecurityPlanning.Target, "enforce the ACLs")
            {
                ApprovalReason = conversion.NeedsApproval ? "spec.authorization.permissiveUntilApproved is true" : null,
            };
        }

        if (
            KafkaVersions.Find(cluster.Spec.Version) is { } version
            && FinalizePlanning.TargetMetadataVersion(version, live) is { } metadataVersion
        )
        {
            var needsApproval = cluster.Spec.Upgrade.Finalize != FinalizePolicy.Auto;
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

    private sealed record Goal(string MetadataVersion);
}
