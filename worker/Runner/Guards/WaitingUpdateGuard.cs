using GitOpsKafka.Worker.Deletions;

namespace GitOpsKafka.Worker.Runner.Guards;

/// <summary>
/// Ends an update whose manifest still waits to be applied, once a revert could no longer withdraw it. A new leader
/// does not know the request, and a suspension blocks the withdrawal. The reconciler requests the update again if Git
/// still has it. Thread-safe.
/// </summary>
internal sealed class WaitingUpdateGuard(LeaderFence fence, WriteGate gate, IKubernetesApi kubernetes)
{
    /// <returns>The result of the step; null if the change may proceed.</returns>
    public async Task<StepResult?> CheckAsync(ChangeRun run, CancellationToken cancellationToken)
    {
        var isFirstStep = !run.HasTakenStep;
        run.HasTakenStep = true;
        if (isFirstStep || run.Desired.IsUnmanaged || run.IsAccepted || !run.CanBeSuperseded)
            return null;
        if (!HasOtherManifest(run.Resource.Live, run))
            return null;
        if (gate.FactsOf(run).Pauses.IsEmpty && !await fence.HasTermEndedAsync(run.Request, cancellationToken))
            return null;

        // A change that has started must continue, and not every controller tracks its write of the resource.
        return HasOtherManifest(await kubernetes.GetAsync(run.Resource.Key, cancellationToken), run)
            ? new Outcome.Superseded(0)
            : null;
    }

    private static bool HasOtherManifest(KubeObject? live, ChangeRun run) =>
        live is not null && live.Annotation(MetadataKeys.DesiredHash) != run.Desired.Hash;
}
