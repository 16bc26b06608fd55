using System.Net;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Volumes;

namespace GitOpsKafka.Worker.Clusters.Nodes;

/// <summary>Gives the PersistentVolumes of a resource the policy of <see cref="RetainedVolumes"/>. Thread-safe.</summary>
internal sealed class VolumePolicyWriter(IKubernetesApi kubernetes, KubernetesEventRecorder events, TimeProvider time)
{
    /// <summary>The worker does not watch PersistentVolumes, so it reads each one again after this time.</summary>
    private static readonly TimeSpan CheckInterval = TimeSpan.FromHours(1);

    /// <param name="item">The item of the calling loop, which holds the state.</param>
    public async Task<LoopResult> ReconcileAsync(
        WorkItem item,
        IEnumerable<(KubeObject Claim, ReclaimPolicy Policy)> policies,
        CancellationToken cancellationToken
    )
    {
        var state = item.State<CheckedVolumes>();
        if (time.GetUtcNow() >= state.ExpiresAt)
        {
            state.Policies.Clear();
            state.ExpiresAt = time.GetUtcNow() + CheckInterval;
        }

        foreach (var (claim, policy) in policies)
        {
            if (
                claim.At("spec")?.Text("volumeName") is not { Length: > 0 } name
                || (state.Policies.TryGetValue(name, out var applied) && applied == policy)
            )
                continue;
            await ApplyAsync(item.Live, name, policy, cancellationToken);
            state.Policies[name] = policy;
        }

        return LoopResult.After(state.ExpiresAt - time.GetUtcNow());
    }

    private async Task ApplyAsync(
        KubeObject resource,
        string name,
        ReclaimPolicy policy,
        CancellationToken cancellationToken
    )
    {
        try
        {
            var key = new ObjectKey(ResourceType.PersistentVolumes, "", name);
            if (
                await kubernetes.GetAsync(key, cancellationToken) is { } volume
                && RetainedVolumes.ToApply(volume, policy) is { } desired
            )
                await kubernetes.ApplyAsync(desired, ObjectWriter.Options, cancellationToken);
        }
        catch (KubernetesApiException denial) when (denial.Status == HttpStatusCode.Forbidden)
        {
            // An installation that is limited to namespaces lacks the permission, and has retained nothing to undo.
            if (policy == ReclaimPolicy.Retain)
                await events.RecordAsync(
                    resource,
                    "VolumeNotRetained",
                    $"PersistentVolume {name} may be deleted with the namespace, because the worker cannot set its "
                        + $"reclaim policy ({denial.Message}); set that policy to Retain yourself",
                    isWarning: true,
                    cancellationToken
                );
        }
    }

    private sealed class CheckedVolumes
    {
        /// <summary>The last policy that was applied, by the name of the PersistentVolume.</summary>
        public Dictionary<string, ReclaimPolicy> Policies { get; } = new(StringComparer.Ordinal);

        public DateTimeOffset ExpiresAt { get; set; }
    }
}
