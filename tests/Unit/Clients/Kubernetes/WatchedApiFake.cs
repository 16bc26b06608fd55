using System.Runtime.CompilerServices;

namespace GitOpsKafka.Tests.Unit.Clients.Kubernetes;

/// <summary>
/// An in-memory API server for one type. It lists its objects and sends the events that the test emits to a single
/// watch.
/// </summary>
internal sealed class WatchedApiFake : KubernetesApiStub
{
    private readonly Queue<object> _pending = new();
    private TaskCompletionSource? _waiting;

    public List<KubeObject> Objects { get; } = [];

    public string Version { get; set; } = "1";

    /// <summary>The exception that every call throws, or null if calls succeed.</summary>
    public Exception? Failure { get; set; }

    public int ListCount { get; private set; }

    public List<string> WatchedFrom { get; } = [];

    public void Emit(WatchEventType type, KubeObject subject) =>
        Emit(new WatchEvent(type, subject, subject.ResourceVersion));

    public void EmitBookmark(string version) => Emit(new WatchEvent(WatchEventType.Bookmark, null, version));

    public void FailWatch(Exception error) => Emit((object)error);

    public void CloseWatch() => Emit("end");

    public override Task<ObjectList> ListAsync(
        ResourceType type,
        string? @namespace,
        string? labelSelector,
        CancellationToken cancellationToken
    )
    {
        ListCount++;
        return Failure is { } failure
            ? Task.FromException<ObjectList>(failure)
            : Task.FromResult(new ObjectList([.. Objects], Version));
    }

    public override async IAsyncEnumerable<WatchEvent> WatchAsync(
        ResourceType type,
        string? @namespace,
        string? labelSelector,
        string resourceVersion,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        WatchedFrom.Add(resourceVersion);
        if (Failure is { } failure)
            throw failure;
        while (await NextAsync(cancellationToken) is WatchEvent change)
            yield return change;
    }

    private void Emit(object item)
    {
        _pending.Enqueue(item);
        _waiting?.TrySetResult();
    }

    private async Task<object> NextAsync(CancellationToken cancellationToken)
    {
        while (_pending.Count == 0)
        {
            var waiting = _waiting = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
            using var registration = cancellationToken.Register(() => waiting.TrySetCanceled(cancellationToken));
            await waiting.Task;
        }

        return _pending.Dequeue() is var item && item is Exception error ? throw error : item;
    }
}
