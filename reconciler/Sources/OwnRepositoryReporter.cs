using GitOpsKafka.Clients.Kubernetes.Watching;
using GitOpsKafka.Core.Kinds.Sources;
using GitOpsKafka.Reconciler.Git;
using GitOpsKafka.Reconciler.Loop;

namespace GitOpsKafka.Reconciler.Sources;

/// <summary>
/// Reports the status of the repository in the reconciler's options in the <see cref="RepositoryConfigMap"/>, and
/// handles the requests on it. The reconciler may not create that ConfigMap, and reports nothing while it is missing.
/// </summary>
internal sealed class OwnRepositoryReporter(
    IServiceProvider services,
    IDesiredSource source,
    RevisionTracker tracker,
    PassLoop passes,
    WatchCaches caches
)
{
    public async Task RunAsync(CancellationToken cancellationToken)
    {
        if (source is EmptySource)
            return;
        await caches.WaitForSyncAsync(cancellationToken);
        var requests = ActivatorUtilities.CreateInstance<ReconcileRequests>(services);
        var key = RepositoryConfigMap.KeyIn(source.Key.Namespace);
        SourceStatusReporter? reporter = null;
        (string Uid, string? Name) reportedIn = default;
        for (var seenVersion = 0L; ; seenVersion = await tracker.Activity.WaitAsync(seenVersion, cancellationToken))
        {
            if (caches.Of(ResourceType.ConfigMaps).Snapshot.GetValueOrDefault(key) is not { } configMap)
                continue;
            // A reporter writes only changes, so a ConfigMap that was recreated or cleared needs a new one.
            var current = (configMap.Uid, RepositoryConfigMap.SourceNameOf(configMap));
            if (reporter is null || current != reportedIn)
                reporter = CreateReporter(configMap);
            reportedIn = current;
            await reporter.UpdateAsync(tracker, passes, requests, cancellationToken);
        }
    }

    private SourceStatusReporter CreateReporter(KubeObject configMap)
    {
        var live = OwnRepository.ToSource(configMap, source.Key.Name);
        var reporter = ActivatorUtilities.CreateInstance<SourceStatusReporter>(services, live);
        reporter.StoredIn = configMap.Key;
        return reporter;
    }
}
