using System.Text.Json;
using System.Text.Json.Nodes;
using GitOpsKafka.Adapters.Leases;
using GitOpsKafka.Adapters.Tracing;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Reconciler.Loop;
using Microsoft.Extensions.Options;

namespace GitOpsKafka.Reconciler.Hooks;

/// <summary>
/// Passes verified pushes from a standby to the leader. The standby writes the push to an annotation of a Lease that
/// has no other purpose, and the leader watches that Lease. The replicas therefore need no connection to each other.
/// Thread-safe.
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
    private const string Annotation = "hooks.gitopskafka.io/push";

    /// <summary>The maximum length of the annotation. A larger push is relayed without its details.</summary>
    private const int MaxLength = 8 << 10;

    private static readonly TimeSpan RewatchDelay = TimeSpan.FromSeconds(1);

    private string? _seenVersion;
    private string? _lastProblem;

    private ObjectKey Key => election.KeyOf(options.Value.LeaseName + "-pushes");

    /// <summary>Stores a push for the leader. If there is no leader, the next one polls all sources anyway.</summary>
    /// <exception cref="KubernetesApiException">The push was not stored.</exception>
    public async Task SendAsync(PushEvent push, CancellationToken cancellationToken)
    {
        // The id makes each write a change, even if it repeats the previous push.
        var id = Guid.NewGuid().ToString();
        var text = JsonSerializer.Serialize(push with { Id = id });
        if (text.Length > MaxLength)
            text = JsonSerializer.Serialize(PushEvent.Unknown with { Id = id, TraceParent = push.TraceParent });
        var json = Lease.CreateManifest(Key);
        json["metadata"]!["annotations"] = new JsonObject { [Annotation] = text };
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

    private static PushEvent ReadPush(KubeObject lease)
    {
        try
        {
            var push = JsonSerializer.Deserialize<PushEvent>(lease.Annotation(Annotation) ?? "null");
            return push is { Refs: not null, Repositories: not null } ? push : PushEvent.Unknown;
        }
        catch (JsonException)
        {
            // The annotation was edited manually. A push without details triggers all sources.
            return PushEvent.Unknown;
        }
    }

    private async Task ListAndWatchAsync(CancellationToken cancellationToken)
    {
        var key = Key;
        var list = await kubernetes.ListAsync(key.Type, key.Namespace, Lease.Selector, cancellationToken);

        // Several pushes may have replaced each other while no watch was open.
        if (list.Items.FirstOrDefault(lease => lease.Key == key) is { } current)
            Trigger(current, PushEvent.Unknown);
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
                Trigger(lease, ReadPush(lease));
        }
    }

    private void Trigger(KubeObject lease, PushEvent push)
    {
        if (lease.ResourceVersion == _seenVersion)
            return;
        _seenVersion = lease.ResourceVersion;
        foreach (var source in PushTargets.Find(sources.All, source => source.Current?.Commit, push))
            source.NotifyPush(Spans.ParseContext(push.TraceParent));
    }
}
