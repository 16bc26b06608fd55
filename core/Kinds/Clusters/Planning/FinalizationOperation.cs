using GitOpsKafka.Core.Approvals;
using GitOpsKafka.Core.Kinds.Clusters.Migration;
using GitOpsKafka.Core.Kinds.Clusters.Security;
using GitOpsKafka.Core.Operations;
using GitOpsKafka.Core.Rules.KafkaSettings;

namespace GitOpsKafka.Core.Kinds.Clusters.Planning;

/// <summary>
/// Makes an upgrade or a migration final, or enforces ACLs. The target is
/// the Kafka version, <see cref="MigrationPlanning.Target"/> or <see cref="SecurityPlanning.Target"/>.
/// </summary>
public sealed class FinalizationOperation : OperationType
{
    private FinalizationOperation()
        : base("finalization") { }

    public static FinalizationOperation Instance { get; } = new();

    /// <summary>Returns the result that an approval of a target names.</summary>
    public static string ResultOf(string target) => Approval.FinalizationPrefix + target;

    /// <summary>Returns the line that approves a target.</summary>
    public static string LineFor(string target) => Approval.LineFor(ResultOf(target));

    public override string? ResultToApprove(KafkaOperation record) => ResultOf(record.Spec.Target);

    public override OperationResult? Conclude(KafkaOperation record, KubeObject live, ObservedState observed)
    {
        if (FindRequests(live, observed).Any(request => request.Target == record.Spec.Target))
            return OperationResult.Withdrawn("another record replaces this one");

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

    /// <summary>Blocks a finalization until <see cref="ApprovalGate"/> releases it.</summary>
    /// <param name="reason">Why it needs an approval.</param>
    internal static Change AwaitApproval(Change finalization, string target, string reason)
    {
        var ways = $"set the annotation {LineFor(target)}, or run: {NeededApproval.CommandFor(finalization.Key)}";
        return finalization with
        {
            Blocked = new BlockReason(FinalizePlanning.NotApproved, $"{reason}. To approve it, {ways}"),
            NeededApproval = new NeededApproval
            {
                Result = ResultOf(target),
                Reason = reason,
                ManifestHash = finalization.Desired!.Hash,
            },
        };
    }

    public override IEnumerable<OperationRequest> FindRequests(KubeObject resource, ObservedState observed)
    {
        if (ReadableClusters.TryRead(resource) is not { } cluster)
            yield break;
        if (cluster.Spec.Zookeeper is null && LiveMigration.Of(cluster, observed)?.Phase == MigrationPhase.DualWrite)
            yield return RequestOfState(resource, MigrationPlanning.Target, "finalize the migration to KRaft");
        if (SecurityConversion.Of(cluster, observed) is { AwaitsEnforcement: true })
            yield return RequestOfState(resource, SecurityPlanning.Target, "enforce the ACLs");
        if (
            KafkaVersions.Find(cluster.Spec.Version) is { } version
            && FinalizePlanning.TargetMetadataVersion(version, resource) is { } metadataVersion
        )
        {
            var description = $"finalize the upgrade to Kafka {version.Text}, which prevents a downgrade";
            yield return RequestOfState(resource, version.Text, description) with
            {
                State = new Goal(metadataVersion),
            };
        }
    }

    private sealed record Goal(string MetadataVersion);
}
