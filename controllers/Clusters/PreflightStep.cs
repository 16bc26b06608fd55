using System.Net;
using GitOpsKafka.Controllers.Clusters.Healing;
using GitOpsKafka.Controllers.Runner;
using GitOpsKafka.Platform.Approvals;
using GitOpsKafka.Platform.Kinds.Clusters.Planning;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Controllers.Clusters;

/// <summary>
/// Fails a change whose generated objects do not pass the <see cref="WritePreflight"/> or need an approval.
/// </summary>
internal sealed class PreflightStep(ObjectWriter writer, VolumeRetainer volumes, TimeProvider time) : IClusterStep
{
    private const string ReuseVolumes = "reuse-volumes";

    public async Task<ClusterStepResult> ExecuteAsync(
        ClusterRun run,
        ClusterSnapshot snapshot,
        CancellationToken cancellationToken
    )
    {
        if (
            snapshot.Change is { IsFinalization: true }
            && snapshot.Observed.Find(run.Desired.Manifest.Key) is { } live
            && FinalizationOperation.FindExpired(live, snapshot.Observed, time.GetUtcNow()) is { } expired
        )
            return new ClusterStepResult.Wait($"a new approval of {expired.Result}, because its date has passed");

        await writer.Preflight.CheckAsync(run, snapshot.Change?.Effects ?? [], cancellationToken);
        await RequireApprovalAsync(run, snapshot, cancellationToken);
        return new ClusterStepResult.Continue(snapshot);
    }

    /// <summary>
    /// After a rebuild, nothing shows the retention that the records on existing volumes had. No plan sees the
    /// <see cref="RestoredClaims"/> that the cluster would mount.
    /// </summary>
    private async Task RequireApprovalAsync(
        ClusterRun run,
        ClusterSnapshot snapshot,
        CancellationToken cancellationToken
    )
    {
        if (
            !run.Request.MayBeRebuild
            || snapshot.Observed.Find(run.Desired.Manifest.Key) is not null
            || run.Request.Approval?.Covers(ReuseVolumes) == true
        )
            return;
        var claims =
            from write in snapshot.Change?.Effects.OfType<Effect.ApplyObject>() ?? []
            where write.Desired.Key.Type == ResourceType.StatefulSets
            from key in StatefulSetMembers.AddedBy(write.Desired, live: null)
            where key.Type == ResourceType.PersistentVolumeClaims
            select key;
        if (!(await volumes.ReadPvcsAsync([.. claims], cancellationToken)).Exists(pvc => !pvc.IsTerminating))
            return;

        var current = run.Desired.Manifest.Annotation(MetadataKeys.Approve);
        throw new KubernetesApiException(
            HttpStatusCode.Forbidden,
            NeededApproval.Code,
            "the volumes of the cluster exist, and the retention in this manifest would apply to their records; "
                + NeededApproval.DescribeLine(ReuseVolumes, time.GetUtcNow(), current)
        );
    }
}
