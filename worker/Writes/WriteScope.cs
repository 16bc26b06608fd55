using GitOpsKafka.Core.Operations;

namespace GitOpsKafka.Worker.Writes;

/// <summary>
/// States on whose behalf the current asynchronous flow writes. It is ambient, because changes and loops share the
/// classes that write. A write outside any scope is recorded as a write of its server, and may destroy nothing.
/// </summary>
internal sealed class WriteScope : IDisposable
{
    private static readonly AsyncLocal<WriteScope?> Ambient = new();

    private readonly WriteScope? _outer = Ambient.Value;

    private WriteScope(ResourceKey? resource, Run? run)
    {
        Resource = resource;
        Run = run ?? _outer?.Run;
        Ambient.Value = this;
    }

    public static WriteScope? Current => Ambient.Value;

    /// <summary>The resource that the writes are about; null for a change.</summary>
    public ResourceKey? Resource { get; }

    /// <summary>The change that the writes belong to; null for those of a loop.</summary>
    public Run? Run { get; }

    /// <summary>The record that requests the writes after its resource was deleted; otherwise null.</summary>
    public KafkaOperation? Operation { get; private init; }

    /// <summary>Whether the writes belong to a change, whose request and outcome already record them.</summary>
    public bool IsChange => Run is not null;

    /// <summary>Returns the current run if it applies the given resource, and otherwise null.</summary>
    public static ChangeRun? RunOf(ObjectKey key) =>
        Current?.Run is ChangeRun run && run.Resource.Key == key ? run : null;

    public static WriteScope BeginChange(Run run) => new(resource: null, run);

    /// <summary>Begins the writes for one resource, so that those who may read it can see their events.</summary>
    public static WriteScope Begin(ResourceKey resource) => new(resource, run: null);

    public static WriteScope BeginOperation(KafkaOperation record) =>
        new(record.Resource, run: null) { Operation = record };

    public void Dispose() => Ambient.Value = _outer;
}
