using GitOpsKafka.Clients.Kubernetes.Watching;
using GitOpsKafka.Webhook.Admission;

namespace GitOpsKafka.Webhook.Serving;

/// <summary>
/// Keeps the label <see cref="MetadataKeys.RetainedVolumes"/> on the namespaces that have retained PVCs. The webhook
/// configuration selects that label, so an outage blocks the deletion of only these namespaces. Every replica runs the
/// loop. See decision 0008.
/// </summary>
internal sealed class NamespaceLabelLoop(
    IKubernetesApi kubernetes,
    WatchCaches caches,
    AdmissionCache cache,
    TimeProvider time,
    ILogger<NamespaceLabelLoop> logger
) : BackgroundService
{
    /// <summary>How often the cached PVCs are checked, which needs no request.</summary>
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(1);

    /// <summary>How often the namespaces are read although no PVC has changed, because a tool can drop a label.</summary>
    private static readonly TimeSpan ResyncInterval = TimeSpan.FromSeconds(30);

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        HashSet<string>? last = null;
        for (var lastAt = 0L; ; await Task.Delay(Interval, time, stoppingToken))
        {
            try
            {
                if (FindGuarded() is not { } guarded)
                    continue;
                if (last?.SetEquals(guarded) == true && time.GetElapsedTime(lastAt) < ResyncInterval)
                    continue;
                last = guarded;
                lastAt = time.GetTimestamp();
                await ReconcileAsync(guarded, stoppingToken);
            }
            catch (Exception failure) when (!stoppingToken.IsCancellationRequested)
            {
                logger.NamespaceNotLabeled(failure.Message);
            }
        }
    }

    /// <returns>Null if the caches may be stale, in which case every label stays.</returns>
    private HashSet<string>? FindGuarded() =>
        cache.Observe() is { } observed
            ? observed
                .OfType(ResourceType.PersistentVolumeClaims)
                .Keys.Select(claim => claim.Namespace)
                .Distinct(StringComparer.Ordinal)
                .Where(name => ContainerDeletions.FindRetained(name, observed).Count > 0)
                .ToHashSet(StringComparer.Ordinal)
            : null;

    private async Task ReconcileAsync(HashSet<string> guarded, CancellationToken cancellationToken)
    {
        // A webhook that is limited to namespaces may only get those by name.
        var scopes = caches.Of(ResourceType.PersistentVolumeClaims).Scope.SplitByNamespace();
        var names = scopes.Select(scope => scope.Namespace).OfType<string>().ToList();
        if (names.Count == 0)
        {
            var selector = $"{MetadataKeys.RetainedVolumes}=true";
            var labeled = await kubernetes.ListAsync(ResourceType.Namespaces, null, selector, cancellationToken);
            var differing = labeled.Items.Select(live => live.Key.Name).ToHashSet(StringComparer.Ordinal);
            differing.SymmetricExceptWith(guarded);
            names = [.. differing];
        }

        foreach (var name in names)
        {
            try
            {
                await SetLabelAsync(name, guarded.Contains(name), cancellationToken);
            }
            catch (KubernetesApiException failure)
            {
                // A policy that rejects the label of one namespace must not leave the others unprotected.
                logger.NamespaceNotLabeled(failure.Message);
            }
        }
    }

    private async Task SetLabelAsync(string name, bool isGuarded, CancellationToken cancellationToken)
    {
        var live = await kubernetes.GetAsync(new ObjectKey(ResourceType.Namespaces, "", name), cancellationToken);
        if (live is null || isGuarded == (live.Label(MetadataKeys.RetainedVolumes) == "true"))
            return;
        var labels = new JsonObject { [MetadataKeys.RetainedVolumes] = isGuarded ? "true" : null };
        var patch = live.ToApplyPatch("metadata", new JsonObject { ["labels"] = labels });
        await kubernetes.ApplyAsync(patch, ApplyOptions.WorkerPatch, cancellationToken);
    }
}
