using System.Collections.Concurrent;
using System.Diagnostics.CodeAnalysis;
using System.Text.Json;
using GitOpsKafka.Platform.Events;
using GitOpsKafka.Platform.Kinds.Clusters;
using GitOpsKafka.Platform.Kinds.Connect;

namespace GitOpsKafka.Adapters.Bus;

/// <summary>
/// Limits how many events are handled concurrently. Each kind of long-running work has its own limit, and so has each
/// parent resource, so that changes which wait for one cluster do not delay those of another. Thread-safe.
/// </summary>
[SuppressMessage("Design", "CA1001", Justification = "The semaphores have no wait handles to free.")]
internal sealed class HandlerConcurrencyLimits(PumpOptions options)
{
    private static readonly string[] ParentReferences = ["clusterRef", "schemaRegistryRef", "connectRef"];

    private readonly SemaphoreSlim _clusters = new(options.ClusterConcurrency);
    private readonly SemaphoreSlim _moves = new(options.MoveConcurrency);
    private readonly ConcurrentDictionary<string, SemaphoreSlim> _byParent = new(StringComparer.Ordinal);

    /// <summary>Returns the semaphore that limits the event.</summary>
    public SemaphoreSlim For(EventEnvelope envelope)
    {
        if (envelope.Data is not PlatformEvent.ChangeRequested change)
            return ForParent("");

        // A rolling restart may take hours and be paused for days. Copying the replicas of a topic may take as long.
        if (change.Resource.Kind is KafkaCluster.KindName or KafkaConnect.KindName)
            return _clusters;
        if (change.Deltas.Any(delta => delta.Path.EndsWith(".replicationFactor", StringComparison.Ordinal)))
            return _moves;
        return ForParent(ParentOf(change));
    }

    private SemaphoreSlim ForParent(string parent) =>
        _byParent.GetOrAdd(parent, static (_, limit) => new SemaphoreSlim(limit), options.Concurrency);

    /// <summary>
    /// Returns a name for the parent, or an empty string. The manifest has not been validated at this point.
    /// </summary>
    private static string ParentOf(PlatformEvent.ChangeRequested change)
    {
        var spec = Field(change.Manifest, "spec");
        foreach (var reference in ParentReferences)
        {
            if (Field(Field(spec, reference), "name") is { ValueKind: JsonValueKind.String } name)
                return $"{reference}/{change.Resource.Namespace}/{name.GetString()}";
        }

        return "";
    }

    private static JsonElement Field(JsonElement owner, string name) =>
        owner.ValueKind == JsonValueKind.Object && owner.TryGetProperty(name, out var value) ? value : default;
}
