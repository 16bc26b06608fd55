using GitOpsKafka.Controllers.Deletions;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Platform.Status;

namespace GitOpsKafka.Controllers.Runner;

/// <summary>
/// Removes the user or connector of a terminating resource from its cluster, and then removes the finalizer.
/// Thread-safe.
/// </summary>
/// <param name="delays">Null for a kind whose deletion has no delay.</param>
internal abstract class ResourceRemover(
    IKubernetesApi kubernetes,
    UncachedObserver observer,
    DelayRecorder? delays = null
) : IResourceRemover
{
    private const string UnprotectHint =
        "to allow the deletion, run kubectl patch --type=merge -p '{\"spec\":{\"deletionProtection\":false}}'";

    public async Task<bool> RemoveAsync(KubeObject cached, ResourceKey cluster, CancellationToken cancellationToken)
    {
        if (
            await kubernetes.GetAsync(cached.Key, cancellationToken) is not { IsTerminating: true } live
            || live.Uid != cached.Uid
        )
            return true;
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

        if (ConfirmedDeletions.IsAwaited(live))
        {
            // The reconciler answers with a change, which marks the resource or releases it.
            if (
                await MustRemoveAsync(live, cluster, cancellationToken)
                && !await observer.IsBeingDeletedAsync(cluster, cancellationToken)
            )
                return true;
        }
        else if (await TryRemoveFromClusterAsync(live, cluster, cancellationToken) is { } error)
        {
            await ReportHealthAsync(
                live,
                new Health.Retrying("Deleting", $"failed to remove the resource from {cluster}: {error}"),
                cancellationToken
            );
            return false;
        }

        await kubernetes.RemoveFinalizerAsync(live, MetadataKeys.TeardownFinalizer, cancellationToken);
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

    /// <summary>
    /// Tries the removal. If the cluster does not exist or is terminating, the removal counts as done, because
    /// no later attempt could succeed. See <see cref="DependentRemovals"/>.
    /// </summary>
    /// <returns>The error message; null if the removal is done.</returns>
    private async Task<string?> TryRemoveFromClusterAsync(
        KubeObject live,
        ResourceKey cluster,
        CancellationToken cancellationToken
    )
    {
        try
        {
            if (!await MustRemoveAsync(live, cluster, cancellationToken))
                return null;
            await RemoveFromClusterAsync(live, cluster, cancellationToken);
            if (delays is not null)
                await delays.CompleteAsync(live, cancellationToken);
            return null;
        }
        catch (ServerApiException failure)
        {
            return await observer.IsBeingDeletedAsync(cluster, cancellationToken) ? null : failure.Message;
        }
    }
}
