using GitOpsKafka.Clients.Kubernetes.Watching;
using GitOpsKafka.Core.Kinds.Undeclared;
using GitOpsKafka.Worker.ExternalClusters;

namespace GitOpsKafka.Worker.Undeclared;

/// <summary>
/// Scans an external server once, and reports the changes that no resource declares. It never writes to the server.
/// Thread-safe.
/// </summary>
internal sealed class UndeclaredChangeScanner(
    WatchCaches caches,
    BaselineStore store,
    RetiredResources retired,
    KubernetesEventRecorder events,
    TimeProvider time,
    ILogger<UndeclaredChangeScanner> logger
)
{
    /// <summary>
    /// The time for the watches to deliver a resource that another worker has just applied to the server.
    /// </summary>
    private static readonly TimeSpan WatchDelay = TimeSpan.FromSeconds(2);

    private readonly MessageDeduplicator _reported = new(time);

    private ObservedState Observed => new(caches.Observe());

    /// <param name="since">The timestamp at which the last complete scan began.</param>
    /// <returns>Whether the scan was complete.</returns>
    public async Task<bool> ScanAsync(
        KubeObject server,
        InventoryReader read,
        long since,
        CancellationToken cancellationToken
    )
    {
        try
        {
            var stored = await store.LoadAsync(server, Observed, cancellationToken);
            if (ScanScope.Of(server) is { } scope)
                return await ScanAsync(server, scope, stored, read, since, cancellationToken);

            await store.DeleteAsync(server, stored, cancellationToken);
            return true;
        }
        catch (KubernetesApiException conflict) when (conflict.IsConflict)
        {
            // Another worker has saved and published this scan.
            return false;
        }
        catch (Exception failure) when (failure is KubernetesApiException or InvalidDataException)
        {
            var message = $"cannot store the baseline for undeclared changes: {failure.Message}";
            await ReportAsync(server, "store", message, cancellationToken);
            return false;
        }
    }

    private async Task<bool> ScanAsync(
        KubeObject server,
        ScanScope scope,
        StoredBaseline stored,
        InventoryReader read,
        long since,
        CancellationToken cancellationToken
    )
    {
        var inventory = new Inventory();
        var known = stored.Baseline?.TopicsIn(scope) ?? [];
        var isComplete = await TryReadAsync(server, read, inventory, known, cancellationToken);
        var comparison = Compare();
        if (comparison?.Changes.Count > 0)
        {
            await Task.Delay(WatchDelay, time, cancellationToken);
            comparison = Compare();
        }

        if (comparison is null)
            return false;

        await store.SaveAsync(server, stored, comparison, Observed, cancellationToken);
        if (stored.Damage is not null)
        {
            var message = $"replaced the damaged baseline in {stored.ConfigMap}: {stored.Damage}";
            await ReportAsync(server, "damage", message, cancellationToken);
        }

        return isComplete;

        BaselineComparison? Compare()
        {
            // The client uses the live resource, so after an edit the inventory may belong to another server.
            var observed = Observed;
            var live = observed.Find(server.Key);
            if (caches.IsStale || live?.Uid != server.Uid || live.Generation != server.Generation)
                return null;

            var key = ResourceKinds.ResourceOf(server.Key);
            var declared = new DeclaredObjects(key, observed, []);
            var earlier = retired.Since(since);
            var recent = earlier.Count == 0 ? declared : new DeclaredObjects(key, observed, earlier);
            return new BaselineComparison(stored.Baseline, inventory, scope, declared, recent);
        }
    }

    private async Task<bool> TryReadAsync(
        KubeObject server,
        InventoryReader read,
        Inventory inventory,
        IEnumerable<string> known,
        CancellationToken cancellationToken
    )
    {
        try
        {
            await read(ResourceKinds.ResourceOf(server.Key), inventory, known, cancellationToken);
            return true;
        }
        catch (ServerApiException failure)
        {
            var message = $"cannot scan for undeclared changes: {failure.Message}";
            await ReportAsync(server, "read", message, cancellationToken);
            return false;
        }
    }

    /// <summary>Reports in the log and as a Kubernetes event that undeclared changes may be missed.</summary>
    /// <param name="cause">A failure with the same cause is reported once per hour.</param>
    private async Task ReportAsync(KubeObject server, string cause, string message, CancellationToken cancellationToken)
    {
        if (!_reported.IsNew(server, cause))
            return;

        logger.UndeclaredScanFailed(ResourceKinds.ResourceOf(server.Key), message);
        await events.RecordAsync(server, "UndeclaredChangesUnknown", message, isWarning: true, cancellationToken);
    }
}
