using GitOpsKafka.Worker.Deletions;

namespace GitOpsKafka.Worker.Runner.Removing;

/// <summary>
/// Removes the user or connector of a terminating resource from its cluster, and then removes the finalizer.
/// Thread-safe.
/// </summary>
/// <param name="delays">Null for a kind whose deletion has no delay.</param>
internal abstract class ServerRemovalLoop(
    ResourceType type,
    IKubernetesApi kubernetes,
    UncachedObserver observer,
    DelayRecorder? delays = null
) : RemovalLoop(type, kubernetes)
{
    private const string UnprotectHint =
        "to allow the deletion, run kubectl patch --type=merge -p '{\"spec\":{\"deletionProtection\":false}}'";

    protected override async Task<bool> FinalizeAsync(
        KubeObject live,
        ResourceKey cluster,
        CancellationToken cancellationToken
    )
    {
        if (DeletionProtection.IsEnabled(live) && await MustRemoveAsync(live, cluster, cancellationToken))
        {
            await ReportHealthAsync(
                live,
                new Health.Stalled(
                    "DeletionProtected",
                    $"spec.deletionProtection is true, so nothing is deleted; {UnprotectHint}"
                ),
                cancellationToken
            );
            return true;
        }

        var isRemoved = false;
        if (ConfirmedDeletions.IsAwaited(live))
        {
            // The reconciler answers with a change, which marks the resource or releases it.
            if (
                await MustRemoveAsync(live, cluster, cancellationToken)
                && !await observer.IsBeingDeletedAsync(cluster, cancellationToken)
            )
                return true;
        }
        else if (!ConfirmedDeletions.IsReleased(live))
        {
            try
            {
                isRemoved = await TryRemoveFromClusterAsync(live, cluster, cancellationToken);
            }
            catch (ServerApiException failure)
            {
                // No later attempt could succeed in a terminating cluster. See DependentRemovals.
                if (!await observer.IsBeingDeletedAsync(cluster, cancellationToken))
                {
                    var message = $"failed to remove the resource from {cluster}: {failure.Message}";
                    await ReportHealthAsync(live, new Health.Retrying("Deleting", message), cancellationToken);
                    return false;
                }
            }
        }

        if (!isRemoved)
            await PostponeAsync(live, cluster, cancellationToken);
        await Kubernetes.RemoveFinalizerAsync(live, MetadataKeys.TeardownFinalizer, cancellationToken);
        return true;
    }

    /// <summary>
    /// Returns whether the cluster may contain something to remove. By default, it only has to exist.
    /// </summary>
    protected virtual Task<bool> MustRemoveAsync(
        KubeObject live,
        ResourceKey cluster,
        CancellationToken cancellationToken
    ) => observer.ExistsAsync(cluster, cancellationToken);

    /// <summary>Removes the user or connector from the cluster. It succeeds if there is nothing to remove.</summary>
    protected abstract Task RemoveFromClusterAsync(
        KubeObject live,
        ResourceKey cluster,
        CancellationToken cancellationToken
    );

    protected abstract Task ReportHealthAsync(KubeObject live, Health health, CancellationToken cancellationToken);

    /// <summary>Runs before the finalizer is removed from a resource whose removal has not reached the cluster.</summary>
    protected virtual Task PostponeAsync(KubeObject live, ResourceKey cluster, CancellationToken cancellationToken) =>
        Task.CompletedTask;

    /// <returns>False if the cluster does not exist, or if it must keep the user or connector.</returns>
    private async Task<bool> TryRemoveFromClusterAsync(
        KubeObject live,
        ResourceKey cluster,
        CancellationToken cancellationToken
    )
    {
        if (!await MustRemoveAsync(live, cluster, cancellationToken))
            return false;
        await RemoveFromClusterAsync(live, cluster, cancellationToken);
        if (delays is not null)
            await delays.CompleteAsync(live, cancellationToken);
        return true;
    }
}
