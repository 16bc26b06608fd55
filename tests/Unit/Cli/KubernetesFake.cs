using System.Runtime.CompilerServices;
using System.Threading.Channels;
using GitOpsKafka.Core.Kinds.Topics;
using GitOpsKafka.Tests.Unit.Core.Planning;

namespace GitOpsKafka.Tests.Unit.Cli;

/// <summary>A read-only fake API server. A write is an error unless the test defines its result.</summary>
internal sealed class KubernetesFake : KubernetesApiStub
{
    private readonly Dictionary<ObjectKey, KubeObject> _objects = [];
    private readonly Channel<WatchEvent> _changes = Channel.CreateUnbounded<WatchEvent>();

    /// <summary>The exception that every list request throws, or null to let them succeed.</summary>
    public KubernetesApiException? ListFailure { get; set; }

    /// <summary>Returns the live object that results from applying an object with a field manager.</summary>
    public Func<KubeObject, string, KubeObject>? OnApply { get; set; }

    /// <summary>Runs before a watch receives an event.</summary>
    public Action<WatchEvent>? OnWatchEvent { get; set; }

    public void Add(World world)
    {
        foreach (var live in world.Observed.Objects.Values.SelectMany(objects => objects.Values))
            Add(live.Key.Type == ResourceType.Pods ? WithClusterLabel(live) : live);
    }

    public void Add(KubeObject live) => _objects[live.Key] = live;

    /// <summary>Returns a live KafkaTopic with the given status.</summary>
    public static KubeObject Topic(string name, string status, string? ns = null) =>
        KubeObject.Of(
            ResourceKinds.Topics,
            JsonNode.Parse(
                $$"""
                {"metadata":{"name":"{{name}}","namespace":"{{ns
                    ?? "streaming"}}","generation":2,"creationTimestamp":"2026-02-27T15:00:00Z",
                   "labels":{"gitopskafka.io/source":"platform"},"annotations":{"gitopskafka.io/commit":"aaaaaaaabbbb"},
                   "managedFields":[{"manager":"gitopskafka"}]},
                 "spec":{"clusterRef":{"name":"orders"},"partitions":6,"replicationFactor":3},"status":{{status}}}
                """
            )!
        );

    public void SendWatchEvent(WatchEventType type, KubeObject live) =>
        _changes.Writer.TryWrite(new WatchEvent(type, live, "2"));

    public void EndWatches(Exception reason) => _changes.Writer.TryComplete(reason);

    public override Task<ObjectList> ListAsync(
        ResourceType type,
        string? @namespace,
        string? labelSelector,
        CancellationToken cancellationToken
    ) =>
        ListFailure is not null
            ? throw ListFailure
            : Task.FromResult(
                new ObjectList(
                    [
                        .. _objects.Values.Where(live =>
                            live.Key.Type == type
                            && (@namespace is null || live.Key.Namespace == @namespace)
                            && (labelSelector is null || labelSelector.Split(',').All(term => HasLabel(live, term)))
                        ),
                    ],
                    "1"
                )
            );

    public override async IAsyncEnumerable<WatchEvent> WatchAsync(
        ResourceType type,
        string? @namespace,
        string? labelSelector,
        string resourceVersion,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        await foreach (var change in _changes.Reader.ReadAllAsync(cancellationToken))
        {
            OnWatchEvent?.Invoke(change);
            yield return change;
        }
    }

    public override Task<KubeObject?> GetAsync(ObjectKey key, CancellationToken cancellationToken) =>
        Task.FromResult(_objects.GetValueOrDefault(key));

    public override Task<KubeObject> ApplyAsync(
        KubeObject desired,
        ApplyOptions options,
        CancellationToken cancellationToken
    )
    {
        var live = OnApply is null ? throw Unexpected.Call() : OnApply(desired, options.FieldManager);
        Add(live);
        return Task.FromResult(live);
    }

    private static bool HasLabel(KubeObject live, string term) =>
        term.Split('=') is [var name, var value] ? live.Label(name) == value : live.Label(term) is not null;

    private static KubeObject WithClusterLabel(KubeObject pod)
    {
        var json = pod.ToNode();
        json["metadata"]!["labels"]![MetadataKeys.Cluster] = "orders";
        return KubeObject.Of(pod.Key.Type, json);
    }
}
