namespace GitOpsKafka.Queries.Audit;

/// <summary>A human-readable view of one change in the audit log. Immutable.</summary>
public sealed record ChangeSummary(ChangeHistory History)
{
    private EventEnvelope? Origin => History.Requested ?? History.Blocked;

    private PlatformEvent.ChangeRequested? Request => History.Requested?.Data as PlatformEvent.ChangeRequested;

    private PlatformEvent.ChangeBlocked? Block => History.Blocked?.Data as PlatformEvent.ChangeBlocked;

    /// <summary>
    /// When the change was requested. If the request precedes the records that were read, this is the time of its
    /// earliest known event.
    /// </summary>
    public DateTimeOffset Time =>
        (
            Origin ?? History.Started.FirstOrDefault() ?? History.Progress ?? History.LastFailure ?? History.Outcome
        )!.Time;

    /// <summary>The operation, or null if the request precedes the records that were read.</summary>
    public ChangeOperation? Operation => Request?.Operation ?? Block?.Operation;

    /// <summary>For drift, the commit has no author or message, because it was only active at that time.</summary>
    public CauseData? Cause =>
        (Request?.Cause ?? Block?.Cause) switch
        {
            { Kind: "drift" } drift => drift with { Commit = drift.Commit.WithOnlySha(drift.Commit.Sha) },
            var other => other,
        };

    /// <summary>The deletion outside Git that caused the change; null if it has another cause.</summary>
    public OutsideDeletion? Deletion { get; init; }

    public string? PlanId => Request?.PlanId;

    public ImmutableArray<FieldDelta> Deltas => Request is null ? [] : [.. Request.Deltas.Select(Redaction.Of)];

    public ImmutableArray<EffectData> Effects => Request?.Effects ?? Block?.Effects ?? [];

    public ImmutableArray<string> Warnings => (Request is null ? Block?.Warnings : Request.Warnings) ?? [];

    public ImmutableArray<string> Denials => (Request is null ? Block?.Denials : Request.Denials) ?? [];

    /// <summary>What the canary measured during the last attempt; null if that is unknown.</summary>
    public ClientImpactData? Clients =>
        EventText.ClientsOf(History.Outcome?.Data) ?? EventText.ClientsOf(History.LastFailure?.Data);

    /// <summary>How often a worker has started the change, as far as the records that were read show it.</summary>
    public int Attempts => History.Started.Length;

    public bool IsOpen => History.IsOpen;

    /// <summary>One of applied, failed, superseded, unchanged, blocked, withdrawn, retrying and open.</summary>
    public string Outcome =>
        (History.Outcome?.Data, History) switch
        {
            (PlatformEvent.ChangeApplied, _) => "applied",
            (PlatformEvent.ChangeFailed, _) => "failed",
            (PlatformEvent.ChangeSuperseded { IsCanceled: true }, _) => "withdrawn",
            (PlatformEvent.ChangeSuperseded or PlatformEvent.ChangeRequested, _) => "superseded",
            (PlatformEvent.ChangeBlocked, _) => "superseded",
            (PlatformEvent.ChangeUnblocked or PlatformEvent.RevisionObserved, _) => "withdrawn",
            (PlatformEvent.OperationDecided, _) => "withdrawn",
            (PlatformEvent.ChangeUnchanged, _) => "unchanged",
            (_, { Requested: null, Blocked: not null }) => "blocked",
            (_, { LastFailure: not null }) => "retrying",
            _ => "open",
        };

    public StatusLevel Level =>
        Outcome switch
        {
            "applied" => StatusLevel.Success,
            "failed" or "blocked" or "retrying" => StatusLevel.Error,
            "open" => StatusLevel.Warning,
            _ => StatusLevel.Inactive,
        };

    /// <summary>
    /// The details of the outcome, such as the last failure, the reason for a block or the last step; null if there are
    /// none.
    /// </summary>
    public string? Remark =>
        (
            (
                History.Outcome ?? History.LastFailure ?? (Outcome == "blocked" ? History.Blocked : History.Progress)
            )?.Data
        ) switch
        {
            PlatformEvent.ChangeFailed failed => $"{failed.Message} [{failed.Reason}]",
            PlatformEvent.ChangeBlocked next when History.Outcome is not null =>
                $"by change {EventText.ShortId(next.ChangeId)}",
            PlatformEvent.ChangeUnblocked { RestoredBy: { } commit } =>
                $"commit {commit.ShortSha} restored the manifest, so the resource is not deleted",
            PlatformEvent.OperationDecided canceled => canceled.Message,
            PlatformEvent.ChangeUnblocked ended => $"reverted or replaced while it was blocked [{ended.Reason}]",
            PlatformEvent.RevisionObserved revision => $"no longer planned in commit {revision.Commit.ShortSha}",
            PlatformEvent.ChangeBlocked blocked => $"{blocked.Reason.Explanation} [{blocked.Reason.Code}]",
            PlatformEvent.ChangeProgressed progressed => progressed.Describe(),
            PlatformEvent.ChangeSuperseded superseded => EventText.Describe(superseded),
            PlatformEvent.ChangeRequested next => $"by change {EventText.ShortId(next.ChangeId)}",
            _ => null,
        };

    /// <summary>Why the change is blocked; null unless that is its outcome.</summary>
    public BlockReason? BlockReason => Outcome == "blocked" ? Block?.Reason : null;

    /// <summary>
    /// The time from the request to the outcome; null if the change is open or its request was not read.
    /// </summary>
    public TimeSpan? Duration =>
        History is { Requested: { } requested, Outcome: { } outcome } ? outcome.Time - requested.Time : null;
}
