using GitOpsKafka.Clients.Leases;
using GitOpsKafka.Clients.Tracing;
using GitOpsKafka.Reconciler.Loop;

namespace GitOpsKafka.Reconciler.Hooks;

/// <summary>
/// Passes verified pushes from a standby to the leader. The standby requests a reconciliation on a Lease that has no
/// other purpose, and the leader watches that Lease and polls all sources. The replicas therefore need no connection to
/// each other. Thread-safe.
/// </summary>
internal sealed class PushRelay(
    IKubernetesApi kubernetes,
    LeaderElection election,
    IOptions<ReconcilerOptions> options,
    TrackedSources sources,
    TimeProvider time,
    ILogger<PushRelay> logger
)
{
    private static readonly TimeSpan RewatchDelay = TimeSpan.FromSeconds(1);

    private string? _seenVersion;
    private string? _lastProblem;

    private ObjectKey Key => election.KeyOf(options.Value.LeaseName + "-pushes");

    /// <summary>Requests a poll from the leader. If there is none, the next one polls all sources anyway.</summary>
    /// <param name="traceParent">The W3C Trace Context of the push; null if it has no span.</param>
    /// <exception cref="KubernetesApiException">The request was not stored.</exception>
    public async Task SendAsync(string? traceParent, CancellationToken cancellationToken)
    {
        // Any new value is a request. The ID of a span is new too, and lets the leader continue its trace.
        var request = traceParent ?? Guid.NewGuid().ToString();
        var json = Lease.CreateManifest(Key);
        json["metadata"]!["annotations"] = new JsonObject { [MetadataKeys.ReconcileRequestedAt] = request };
        var lease = KubeObject.Of(ResourceType.Leases, json);
        try
        {
            await WriteAsync();
        }
        catch (KubernetesApiException race) when (race.IsConflict)
        {
            // A concurrent push has created the Lease.
            await WriteAsync();
        }

        async Task WriteAsync()
        {
            var live = await kubernetes.GetAsync(Key, cancellationToken);
            InstallationObjects.RequireState(live);
            await kubernetes.ApplyAsync(
                Preconditions.Pin(lease, live),
                new ApplyOptions(MetadataKeys.FieldManager),
                cancellationToken
            );
        }
    }

    /// <summary>Triggers the polls for the relayed pushes until it is canceled. Only the leader calls it.</summary>
    public async Task ReceiveAsync(CancellationToken cancellationToken)
    {
        while (true)
        {
            try
            {
                await ListAndWatchAsync(cancellationToken);
            }
            catch (KubernetesApiException failure)
            {
                if (!failure.IsExpired && failure.Message != _lastProblem)
                    logger.RelayWatchFailed(failure.Message);
                _lastProblem = failure.Message;
            }

            await Task.Delay(RewatchDelay, time, cancellationToken);
        }
    }

    private async Task ListAndWatchAsync(CancellationToken cancellationToken)
    {
        var key = Key;
        var list = await kubernetes.ListAsync(key.Type, key.Namespace, Lease.Selector, cancellationToken);

        // A request from the time without a watch can be much older, so its trace is not continued.
        if (list.Items.FirstOrDefault(lease => lease.Key == key) is { } current)
            Trigger(current, traceParent: null);
        var changes = kubernetes.WatchAsync(
            key.Type,
            key.Namespace,
            Lease.Selector,
            list.ResourceVersion,
            cancellationToken
        );
        await foreach (var change in changes)
        {
            _lastProblem = null;
            if (change.Object is { } lease && lease.Key == key)
                Trigger(lease, lease.Annotation(MetadataKeys.ReconcileRequestedAt));
        }
    }

    private void Trigger(KubeObject lease, string? traceParent)
    {
        if (lease.ResourceVersion == _seenVersion)
            return;
        _seenVersion = lease.ResourceVersion;
        foreach (var source in sources.All)
            source.NotifyPush(Spans.ParseContext(traceParent));
    }
}
