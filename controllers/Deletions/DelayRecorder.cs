using GitOpsKafka.Controllers.Operations;
using GitOpsKafka.Platform.Events;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Controllers.Deletions;

/// <summary>
/// Keeps the record of a delayed deletion, and applies its cancellation by removing the deadline. Each method does
/// nothing for a resource without a delay. Thread-safe.
/// </summary>
internal sealed class DelayRecorder(ResourceRecords records, IKubernetesApi kubernetes)
{
    private static DelayedDeletionOperation Type => DelayedDeletionOperation.Instance;

    /// <param name="cause">The cause of the deletion; null if the caller does not know it.</param>
    /// <returns>False if a cancellation has just changed the resource.</returns>
    public async Task<bool> UpdateAsync(KubeObject live, CauseData? cause, CancellationToken cancellationToken)
    {
        if (!DeletionDelays.HasStarted(live))
            return true;
        var observed = cause is null
            ? records.Cached
            : records.Cached.WithView(ResourceKinds.ResourceOf(live.Key), cause);
        var unfinished = await records.UpdateAsync(Type, live, observed, cancellationToken);
        if (!unfinished.Exists(record => record.IsCancelRequested) || DeletionDelays.DeadlineOf(live) is null)
            return true;
        await kubernetes.SetDeadlineAsync(live, DelayedDeletionOperation.Never, cancellationToken);
        return false;
    }

    /// <summary>Precedes the last check before a destructive write. That check then sees a cancellation.</summary>
    public async Task StartAsync(KubeObject live, CancellationToken cancellationToken)
    {
        if (DeletionDelays.HasStarted(live) && !await records.TryStartAsync(Type, live, cancellationToken))
            await kubernetes.SetDeadlineAsync(live, DelayedDeletionOperation.Never, cancellationToken);
    }

    /// <summary>Follows the deletion in the server, because no worker could find the result once the resource is gone.</summary>
    public Task CompleteAsync(KubeObject live, CancellationToken cancellationToken) =>
        DeletionDelays.HasStarted(live)
            ? records.SaveStateAsync(Type, live, DelayedDeletionOperation.LastStep, cancellationToken)
            : Task.CompletedTask;
}
