using System.Net;
using GitOpsKafka.Core.Gating;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Rolling;
using GitOpsKafka.Worker.Clusters.Nodes;

namespace GitOpsKafka.Worker.Clusters.Rolling;

/// <summary>
/// Changes the CPU of running nodes in place. A pod gets the newest revision after the kubelet has applied the CPU. If
/// that fails, the pod gets a mark from which the planner derives a restart. See decision 0097.
/// </summary>
internal sealed class ResizeStep(
    IKubernetesApi kubernetes,
    PodGate gate,
    KubernetesEventRecorder events,
    TimeProvider time
) : IClusterStep
{
    /// <summary>The kubelet needs seconds, unless the resize must wait for other pods to leave.</summary>
    private static readonly TimeSpan MaxWait = TimeSpan.FromMinutes(2);

    public async Task<ClusterStepResult> ExecuteAsync(ClusterRun run, CancellationToken cancellationToken)
    {
        var resizes = (run.Change?.Effects ?? [])
            .OfType<ClusterEffect.ResizeNodes>()
            .SelectMany(effect => effect.Pods)
            .Where(resize => resize.StatefulSet is not null)
            .ToList();
        if (resizes.Count == 0)
            return new ClusterStepResult.Continue();
        if (resizes.Exists(resize => !resize.StatefulSet!.IsStatusCurrent))
            return new ClusterStepResult.Wait("the StatefulSet controller to observe the latest templates");

        var facts = (await gate.ReadFactsAsync(run, cancellationToken)).WithRestartPauses(run.Live);
        Denial? DenialOf(PodResize resize) =>
            resize.IsApplied ? null : EffectGate.Decide(EffectClass.Reversible, facts, resize.Pod.Key.Name);
        var allowed = resizes.FindAll(resize => DenialOf(resize) is null);
        if (allowed.Count == 0)
        {
            var denial = DenialOf(resizes[0])!;
            return new ClusterStepResult.Wait($"{denial.WaitingFor}: {NamesOf(resizes)} must be resized")
            {
                IsIntentional = true,
                Remedy = denial.Message,
            };
        }

        var hasWritten = false;
        foreach (var resize in allowed)
            hasWritten |= await AdvanceAsync(run, resize, cancellationToken);
        if (hasWritten)
            return new ClusterStepResult.Replan();
        return new ClusterStepResult.Wait($"the kubelet to resize {NamesOf(allowed)}{DetailOf(allowed[0])}");
    }

    /// <returns>Whether the pod was written.</returns>
    private async Task<bool> AdvanceAsync(ClusterRun run, PodResize resize, CancellationToken cancellationToken)
    {
        if (resize.IsApplied)
        {
            var patch = resize.ToRevisionPatch(resize.StatefulSet!.Status.UpdateRevision!);
            await kubernetes.ApplyAsync(patch, ApplyOptions.WorkerPatch, cancellationToken);
            run.RecordOnce(new ClusterEffect.ResizeNodes([resize]));
            return true;
        }

        // Each run sends the request once, so that a webhook that reverts it causes no loop.
        if (!run.ResizeStarts.TryGetValue(resize.Pod.Uid, out var start))
        {
            await RequestAsync(run, resize, cancellationToken);
            run.ResizeStarts[resize.Pod.Uid] = time.GetTimestamp();
            return true;
        }

        var waited = time.GetElapsedTime(start);
        if (!resize.IsInfeasible && waited < MaxWait && waited < run.ProgressTimeout / 2)
            return false;
        await FallBackAsync(run, resize, $"the kubelet has not applied it{DetailOf(resize)}", cancellationToken);
        return true;
    }

    /// <exception cref="KubernetesApiException">
    /// The resize is forbidden. The change then fails, because a quota or a LimitRange would refuse a new pod too.
    /// </exception>
    private async Task RequestAsync(ClusterRun run, PodResize resize, CancellationToken cancellationToken)
    {
        try
        {
            await kubernetes.ApplyAsync(resize.ToResizePatch(), ApplyOptions.Resize, cancellationToken);
        }
        catch (KubernetesApiException rejection)
            when (rejection is { IsRejection: true, Status: not HttpStatusCode.Forbidden })
        {
            await FallBackAsync(run, resize, $"Kubernetes has rejected it ({rejection.Message})", cancellationToken);
        }
    }

    private async Task FallBackAsync(
        ClusterRun run,
        PodResize resize,
        string cause,
        CancellationToken cancellationToken
    )
    {
        var patch = resize.ToRevisionPatch(resize.FailureMark);
        await kubernetes.ApplyAsync(patch, ApplyOptions.WorkerPatch, cancellationToken);
        var message = $"give up the resize of {resize.Pod.Key.Name} to {resize.Cpu}, because {cause}";
        run.RecordOnce(message);
        await events.RecordAsync(run.Live, "ResizeFailed", message, isWarning: true, cancellationToken);
    }

    private static string NamesOf(List<PodResize> resizes) =>
        string.Join(", ", resizes.Select(resize => resize.Pod.Key.Name));

    private static string DetailOf(PodResize resize) =>
        resize.Condition is { Reason.Length: > 0 } condition ? $" ({condition.Reason}: {condition.Message})" : "";
}
