using GitOpsKafka.Core.Gating;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Planning;
using GitOpsKafka.Core.Kinds.Clusters.Quorums;
using GitOpsKafka.Core.Kinds.Clusters.Rolling;
using GitOpsKafka.Core.Kinds.Clusters.Topology;
using GitOpsKafka.Worker.Clusters.Certificates;
using GitOpsKafka.Worker.Clusters.Nodes;
using GitOpsKafka.Worker.Deletions;

namespace GitOpsKafka.Worker.Clusters;

/// <summary>
/// Writes the generated objects of a cluster, except those that cannot be updated in place and those that must wait for
/// nodes.
/// </summary>
internal sealed class ApplyObjectsStep(
    ObjectWriter writer,
    PodOwnerWriter podOwners,
    CertificateReconciler certificates,
    CertificateCleanupStep formerCertificates,
    WriteGate gate,
    KubernetesEventRecorder events
) : IClusterStep
{
    public async Task<ClusterStepResult> ExecuteAsync(ClusterRun run, CancellationToken cancellationToken)
    {
        var objects = run
            .Change?.Effects.Where(effect =>
                effect is (Effect.ApplyObject or Effect.DeleteObject)
                && !VoterChange.MustDefer(effect, run.Cluster, run.Observed, run.AreExtraVotersRemoved)
                && !QuorumGrowth.MustDefer(effect, run.Cluster, run.Observed)
            )
            .ToLookup(effect => StartOrder.MustDefer(effect, run.Cluster, run.Nodes));
        if (objects?[false].ToList() is { Count: > 0 } writes)
        {
            if (await certificates.PrepareChangeAsync(run.Cluster, run.Observed, cancellationToken) is { } waitingFor)
                return new ClusterStepResult.Wait(waitingFor);
            await ConfirmCleanupAsync(run, writes, cancellationToken);
            if (!await podOwners.TryDetachAsync(writes, run.Observed, cancellationToken))
                return new ClusterStepResult.Wait("a deleted StatefulSet to release its pods");
            // Only its StatefulSet shows that a removed pool had certificates.
            foreach (var removed in writes.OfType<Effect.DeleteObject>().Select(deletion => deletion.Key))
            {
                if (removed.Type == ResourceType.StatefulSets)
                    await formerCertificates.DeleteAsync(run, removed.Name, cancellationToken);
            }

            await WriteAsync(run, writes, cancellationToken);
            return run.DetectRevertedWrites(writes) is { } wait
                ? new ClusterStepResult.Wait(wait)
                : new ClusterStepResult.Replan();
        }

        await PrepareRestartsAsync(run, cancellationToken);
        return objects?[true].Any() == true
            ? new ClusterStepResult.Wait(StartOrder.WaitReason(run.Nodes)!)
            : new ClusterStepResult.Continue();
    }

    /// <summary>
    /// Any broker that starts loads its ConfigMap, so a lower retention in it cannot be undone. The repair of an edited
    /// file does not wait for Git, because nodes may be unable to start without it.
    /// </summary>
    private async Task ConfirmCleanupAsync(ClusterRun run, List<Effect> writes, CancellationToken cancellationToken)
    {
        if (run.RevertsDrift)
            return;
        if (!writes.Exists(write => CleanupWrites.DeletesSooner(write, run.Cluster, run.Observed)))
            return;
        run.DeletesRecordsSooner = true;
        await gate.RequireAsync(EffectClass.Irreversible, cancellationToken);
    }

    /// <summary>
    /// Updates the certificates, which the certificate loop would do too late for the first node that restarts. The
    /// Secrets are not cached, so they are read again only if other pods or revisions are due.
    /// </summary>
    private async Task PrepareRestartsAsync(ClusterRun run, CancellationToken cancellationToken)
    {
        if (
            run.FindEffect<ClusterEffect.RestartNodes>() is not { } restart
            || !ClusterLayout.AddTo(run.Cluster, run.Observed).Spec.InternalTls
        )
            return;
        var revisions = run
            .Observed.InNamespace(ResourceType.StatefulSets, run.Cluster.Metadata.Namespace)
            .Select(live => $"{live.Status.UpdateRevision}");
        var due = string.Join(' ', restart.Pods.Concat(revisions).Order(StringComparer.Ordinal));
        if (due == run.PreparedRestarts)
            return;
        await certificates.PrepareChangeAsync(run.Cluster, run.Observed, cancellationToken);
        run.PreparedRestarts = due;
    }

    /// <summary>
    /// Writes the objects and records one event for all of them, because a cluster has many objects. The event is also
    /// recorded if a later write is rejected.
    /// </summary>
    private async Task WriteAsync(ClusterRun run, IEnumerable<Effect> writes, CancellationToken cancellationToken)
    {
        var stepsBefore = run.CompletedSteps.Count;
        try
        {
            foreach (var effect in writes)
            {
                var isPlanCurrent = await writer.WriteAndContinueAsync(effect, cancellationToken);
                run.RecordOnce(effect);
                if (!isPlanCurrent)
                    return;
                if (
                    effect is Effect.ApplyObject { Exists: false } created
                    && created.Desired.Key.Type == ResourceType.StatefulSets
                )
                    run.IsRecreatingStatefulSet = false;
            }
        }
        finally
        {
            if (run.CompletedSteps.Count > stepsBefore)
                await events.RecordAsync(
                    run.Live,
                    "ObjectsWritten",
                    string.Join("; ", run.CompletedSteps.Skip(stepsBefore)),
                    isWarning: false,
                    CancellationToken.None
                );
        }
    }
}
