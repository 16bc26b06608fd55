using GitOpsKafka.Clients.Kubernetes;
using GitOpsKafka.Clients.Kubernetes.Watching;
using GitOpsKafka.Core.Gating;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Rolling;
using GitOpsKafka.Core.Kinds.Clusters.Topology;
using GitOpsKafka.Worker.Clusters.Healing;
using GitOpsKafka.Worker.Deletions;

namespace GitOpsKafka.Worker.Clusters.Nodes;

/// <summary>
/// The only code that deletes a pod. It applies the <see cref="ShutdownDecision"/> immediately before the write, and
/// the worker's client denies any other deletion of a pod. Thread-safe. See decision 0067.
/// </summary>
internal sealed class PodGate(
    IKubernetesApi kubernetes,
    ClusterReader reader,
    VolumeRetainer volumes,
    WatchCaches caches,
    TimeProvider time
)
{
    /// <summary>The only wait that can follow <see cref="PodDeletion.BeforeAsync"/>.</summary>
    private const string NewCheck = "a new check of the cluster's health";

    /// <summary>After this time, Kafka's health may have changed, and another worker may own the cluster.</summary>
    private static readonly TimeSpan MaxDecisionAge = TimeSpan.FromSeconds(5);

    /// <summary>Deletes a pod that is no longer a node: it has ended, or its broker or cluster was removed.</summary>
    /// <exception cref="DeletionDeniedException">The cluster still needs the pod.</exception>
    public static Task RemoveAsync(
        IKubernetesApi api,
        KubeObject cluster,
        KubeObject pod,
        ObservedState observed,
        CancellationToken cancellationToken
    ) =>
        cluster.IsTerminating
        || PodSupervision.Of(cluster, observed).SelectMany(work => work.Surplus).Any(surplus => surplus.Uid == pod.Uid)
            ? SendAsync(api, pod.Key, pod.Uid, graceSeconds: null, cancellationToken)
            : throw new DeletionDeniedException($"{pod.Key}", $"it is a node of {cluster.Key}");

    /// <summary>Deletes the pod of a <see cref="StuckRollout"/>, which is never a node and serves no client.</summary>
    public static Task RemoveStatelessAsync(IKubernetesApi api, KubeObject pod, CancellationToken cancellationToken) =>
        SendAsync(api, pod.Key, pod.Uid, graceSeconds: null, cancellationToken);

    /// <returns>Null if all pods were deleted; otherwise a phrase that follows "waiting for".</returns>
    public async Task<string?> DeleteAsync(ClusterRun run, PodDeletion deletion, CancellationToken cancellationToken)
    {
        var (effect, pods) = deletion;
        var decidedAt = deletion.DecidedAt;
        var state = RollingRestartState.Of(run.Cluster, run.Nodes, run.Observed, time.GetUtcNow());
        state = state with { Shutdown = deletion.Shutdown ?? state.Shutdown, Health = deletion.Health };
        if (Decide() is RollingRestartAction.QueryHealth)
        {
            var cluster = ReadableClusters.Read(run.Live!);
            state = state with { Health = await reader.ObserveHealthAsync(cluster, run.Observed, cancellationToken) };
            decidedAt = time.GetTimestamp();
        }

        var live = await kubernetes.GetAsync(run.Desired.Manifest.Key, cancellationToken);
        state = state with
        {
            Facts = RunFacts.Of(run, live, caches).WithRestartPauses(live).WithWindows(run.Cluster, time.GetUtcNow()),
        };
        switch (Decide())
        {
            case RollingRestartAction.Wait wait:
                return wait.Reason;
            case not RollingRestartAction.Restart:
                return NewCheck;
        }

        var names = pods.Select(pod => pod.Name).ToList();
        if (await volumes.PrepareRestartsAsync(run, names, cancellationToken) is { } unprepared)
            return unprepared;
        await deletion.BeforeAsync();
        foreach (var pod in pods)
        {
            if (decidedAt is { } start && time.GetElapsedTime(start) >= MaxDecisionAge)
                return NewCheck;
            var key = new ObjectKey(ResourceType.Pods, run.Desired.Key.Namespace, pod.Name);
            await SendAsync(kubernetes, key, pod.Uid, pod.RestartGraceSeconds, cancellationToken);
            deletion.OnDeleted?.Invoke(pod);
        }

        return null;

        RollingRestartAction Decide() =>
            deletion.Exemption switch
            {
                null => ShutdownDecision.Of(effect, pods, state),
                ShutdownExemption.ForcedRollback => new RollingRestartAction.Restart(pods),
                _ => ShutdownDecision.Of(effect, pods, state with { Facts = GateFacts.None }),
            };
    }

    /// <summary>Decides whether the worker may end nodes for good, by a write to their StatefulSet.</summary>
    /// <returns>Null if it may; otherwise the wait.</returns>
    public async Task<ClusterStepResult.Wait?> CheckRemovalAsync(
        ClusterRun run,
        IEnumerable<string> pods,
        CancellationToken cancellationToken
    ) =>
        EffectGate.Decide(EffectClass.Reversible, await ReadFactsAsync(run, cancellationToken), pods) is { } denial
            ? new ClusterStepResult.Wait(denial.WaitingFor)
            {
                IsPaused = true,
                Remedy = denial.Blocker == Blocker.Pause ? denial.Message : null,
            }
            : null;

    /// <summary>Reads the cluster again, because a user may have paused it while the step was querying Kafka.</summary>
    public async Task<GateFacts> ReadFactsAsync(ClusterRun run, CancellationToken cancellationToken)
    {
        var live = await kubernetes.GetAsync(run.Desired.Manifest.Key, cancellationToken);
        return RunFacts.Of(run, live, caches).WithHolds(live);
    }

    /// <summary>Deletes by UID, so that a pod that was replaced in the meantime does not restart twice.</summary>
    private static async Task SendAsync(
        IKubernetesApi api,
        ObjectKey pod,
        string uid,
        long? graceSeconds,
        CancellationToken cancellationToken
    )
    {
        using var permit = new PodPermit(pod, graceSeconds);
        await api.DeleteAsync(pod, uid, cancellationToken);
    }
}
