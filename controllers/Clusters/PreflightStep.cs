using System.Net;
using GitOpsKafka.Controllers.Clusters.Healing;
using GitOpsKafka.Controllers.Runner;
using GitOpsKafka.Platform.Kinds.Clusters;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Policies;
using GitOpsKafka.Platform.Ports;

namespace GitOpsKafka.Controllers.Clusters;

/// <summary>Fails a change whose generated objects do not pass the <see cref="WritePreflight"/> or the guard.</summary>
internal sealed class PreflightStep(ObjectWriter writer, VolumeRetainer volumes) : IClusterStep
{
    public async Task<ClusterStepResult> ExecuteAsync(
        ClusterRun run,
        ClusterSnapshot snapshot,
        CancellationToken cancellationToken
    )
    {
        await RequireAcknowledgementAsync(run, snapshot, cancellationToken);
        await writer.Preflight.CheckAsync(run, snapshot.Change?.Effects ?? [], cancellationToken);
        return new ClusterStepResult.Continue(snapshot);
    }

    /// <summary>No plan sees the <see cref="RestoredClaims"/> that a new cluster would mount.</summary>
    private async Task RequireAcknowledgementAsync(
        ClusterRun run,
        ClusterSnapshot snapshot,
        CancellationToken cancellationToken
    )
    {
        if (
            run.Request.Operation != ChangeOperation.Create
            || snapshot.Observed.Find(run.Desired.Manifest.Key) is not null
            || DataLossGuard.CheckTakeover(run.Desired, ClusterKind.ExistingVolumes) is not { } block
        )
            return;
        var claims =
            from write in snapshot.Change?.Effects.OfType<Effect.ApplyObject>() ?? []
            where write.Desired.Key.Type == ResourceType.StatefulSets
            from key in StatefulSetMembers.AddedBy(write.Desired, live: null)
            where key.Type == ResourceType.PersistentVolumeClaims
            select key;
        if ((await volumes.ReadPvcsAsync([.. claims], cancellationToken)).Exists(pvc => !pvc.IsTerminating))
            throw new KubernetesApiException(HttpStatusCode.Forbidden, block.Code, block.Explanation);
    }
}
