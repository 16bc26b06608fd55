namespace GitOpsKafka.Worker.Scheduling;

/// <summary>Specifies when to reconcile an object again. A trigger can make that earlier. Immutable.</summary>
internal sealed record LoopResult
{
    private LoopResult() { }

    /// <summary>Nothing is left to do until the next trigger or the end of the loop's interval.</summary>
    public static LoopResult Done { get; } = new();

    /// <summary>The work is unfinished, and the queue repeats it with backoff.</summary>
    public static LoopResult Retry { get; } = new() { IsRetry = true };

    /// <summary>Like <see cref="Retry"/>, and the other resources of the parent then try one at a time.</summary>
    public static LoopResult ParentUnavailable { get; } = new() { IsRetry = true, IsParentUnavailable = true };

    public TimeSpan? Delay { get; private init; }

    public bool IsRetry { get; private init; }

    public bool IsParentUnavailable { get; private init; }

    /// <summary>The next work is due after a delay, which replaces the loop's interval.</summary>
    public static LoopResult After(TimeSpan delay) => new() { Delay = delay > TimeSpan.Zero ? delay : TimeSpan.Zero };
}
