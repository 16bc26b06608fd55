namespace GitOpsKafka.Queries.History;

/// <summary>One change, as the console shows it. It contains no secret. Immutable.</summary>
/// <param name="RequestedAt">The time of the last request or block, or else of the earliest known event.</param>
public sealed record ChangeItem(string Id, ResourceKey Resource, ChangeState State, DateTimeOffset RequestedAt)
{
    public StatusLevel Level => ChangeStates.LevelOf(State);

    public bool IsOpen => ChangeStates.IsOpen(State);

    /// <summary>Null if the request precedes the indexed events.</summary>
    public ChangeOperation? Operation { get; init; }

    /// <summary>The highest risk among the effects.</summary>
    public RiskClass Risk { get; init; }

    /// <summary>
    /// <c>commit</c>, <c>kubectl</c>, <c>drift</c> or <c>automatic</c>; null if the request precedes the indexed events.
    /// </summary>
    public string? Cause { get; init; }

    /// <summary>Why a worker has requested an automatic change; null for the other causes.</summary>
    public string? Reason { get; init; }

    /// <summary>The SHA of the commit that caused the change; null for drift and for manual changes.</summary>
    public string? Commit { get; init; }

    /// <summary>The first line of that commit's message.</summary>
    public string? CommitSubject { get; init; }

    /// <summary>The name of the commit's author, or the field managers that made a manual change or drift.</summary>
    public string? Person { get; init; }

    /// <summary>When a worker first started the change.</summary>
    public DateTimeOffset? StartedAt { get; init; }

    /// <summary>The time of the outcome; null while the change is open, and for a blocked change.</summary>
    public DateTimeOffset? EndedAt { get; init; }

    /// <summary>The last failure, the reason for a block, or the last step of an open change.</summary>
    public string? Remark { get; init; }

    /// <summary>Why the change is blocked; null in every other state.</summary>
    public BlockReason? Block { get; init; }

    /// <summary>The last step that a worker reported.</summary>
    public ChangeStep? Progress { get; init; }

    /// <summary>Whether the change waits for a pause, a maintenance window, a soak time or an error budget.</summary>
    public bool IsPaused { get; init; }

    /// <summary>What the canary measured during the change; null if it measured nothing.</summary>
    public ClientImpactData? Clients { get; init; }

    /// <summary>The first fields that differ.</summary>
    public ImmutableArray<FieldChange> Fields { get; init; } = [];

    public int OmittedFields { get; init; }

    /// <summary>The first effects of the plan.</summary>
    public ImmutableArray<EffectData> Effects { get; init; } = [];

    public int OmittedEffects { get; init; }

    /// <summary>The warnings of the rules for an update from Git.</summary>
    public ImmutableArray<string> Warnings { get; init; } = [];

    /// <summary>The reasons for which the webhook denies an update from Git.</summary>
    public ImmutableArray<string> Denials { get; init; } = [];
}

/// <summary>The last reported step of a change, such as the second of three restarts. Immutable.</summary>
public sealed record ChangeStep(string Step, int Done, int Total);

/// <summary>One field that a change edits, with redacted values as text. Null means absent. Immutable.</summary>
public sealed record FieldChange(string Path, string? Before, string? After);
