using System.Buffers.Binary;
using System.Security.Cryptography;
using GitOpsKafka.Queries.Audit;

namespace GitOpsKafka.Queries.History.Index;

/// <summary>What an event means for the state of its change or its commit.</summary>
internal enum EventRole : byte
{
    Other,
    Observed,
    Rejected,
    Requested,
    Blocked,
    Unblocked,
    Started,
    Progressed,
    Applied,
    Unchanged,
    Failed,
    FailedAndRetried,
    Superseded,

    /// <summary>A worker discarded the request of a former leader.</summary>
    Fenced,

    /// <summary>The webhook allowed a deletion.</summary>
    DeletionAllowed,

    /// <summary>Something changed on an external server that no resource declares. It belongs to no change.</summary>
    Undeclared,

    /// <summary>Like <see cref="Blocked"/>, for a deletion delay.</summary>
    Delayed,
    DeletionCanceled,

    /// <summary>Like <see cref="Unblocked"/>. It also counts as a change of the restoring commit.</summary>
    Restored,
}

/// <summary>The searchable fields of a commit. Immutable.</summary>
internal sealed record CommitFacts(ResourceKey Source, string Sha, string Author, string Subject)
{
    /// <summary>The sequence number of the revision, which the commits of one push share.</summary>
    public long Sequence { get; init; }

    /// <summary>The number of newer commits in the same push.</summary>
    public int NewerCommits { get; init; }
}

/// <summary>The searchable fields of a change, which its request or its block provides. Immutable.</summary>
/// <param name="Cause"><c>commit</c>, <c>kubectl</c>, <c>drift</c> or <c>automatic</c>.</param>
internal sealed record ChangeOrigin(ChangeOperation Operation, RiskClass Risk, string Cause)
{
    /// <summary>The paths of the first changed fields, one per line. Most changes share a few such lists.</summary>
    public string Fields { get; init; } = "";

    /// <summary>The source of a blocked creation; null for other changes.</summary>
    public ResourceKey? Creator { get; init; }
}

/// <summary>The fields of a record that the index keeps in memory. Text is truncated. Immutable.</summary>
/// <param name="Resource">Null for a record that is not an event.</param>
internal sealed record EventFacts(ulong Id, DateTimeOffset Time, string Type, ResourceKey? Resource)
{
    private const int MaxTextLength = 200;
    private const int MaxFieldsLength = 1_000;

    /// <summary>A Kubernetes name has at most 253 characters.</summary>
    private const int MaxKeyLength = 500;

    public EventRole Role { get; init; }

    public string? ChangeId { get; init; }

    public ChangeOrigin? Origin { get; init; }

    public string? Person { get; init; }

    /// <summary>The commit that the event is about or that caused it, but never the one that was merely active.</summary>
    public CommitFacts? Commit { get; init; }

    /// <summary>Orders changes by their failed probes and lost records, and then by their probes. 0 without probes.</summary>
    public int ClientImpact { get; init; }

    /// <summary>The resources that a revision has yet to create; null if they are unknown.</summary>
    public ImmutableArray<string>? Creations { get; init; }

    public static EventFacts Of(AuditLogRecord record, DecodedEvent decoded)
    {
        var hash = HashOf(record);
        return decoded switch
        {
            DecodedEvent.Known known when IsPlausible(known.Envelope.Subject) => Of(hash, known.Envelope),
            DecodedEvent.Unknown unknown when IsPlausible(unknown.Subject) => new EventFacts(
                hash,
                record.Timestamp,
                Truncate(unknown.Type),
                unknown.Subject
            ),
            // Equal unreadable records, such as tombstones, are not copies of one event.
            _ => new EventFacts(
                hash ^ ((ulong)record.Partition << 48) ^ (ulong)record.Offset,
                record.Timestamp,
                EventItem.UnreadableType,
                null
            ),
        };
    }

    private static int RankOf(ClientImpactData clients) =>
        ((int)Math.Clamp(clients.FailedProbes + clients.LostRecords, 0, short.MaxValue) << 16)
        | (int)Math.Clamp(clients.Probes, 1, ushort.MaxValue);

    /// <summary>Returns the first 64 bits of the SHA-256 hash of the record's value.</summary>
    private static ulong HashOf(AuditLogRecord record)
    {
        Span<byte> hash = stackalloc byte[SHA256.HashSizeInBytes];
        SHA256.HashData(record.Bytes.Span, hash);
        return BinaryPrimitives.ReadUInt64BigEndian(hash);
    }

    private static EventFacts Of(ulong id, EventEnvelope envelope)
    {
        var data = envelope.Data;
        var facts = new EventFacts(id, envelope.Time, EventText.ShortType(data), envelope.Subject)
        {
            Role = RoleOf(data),
            ChangeId = ChangeHistory.IdOf(data) is { } changeId ? Truncate(changeId) : null,
            Creations = (data as PlatformEvent.RevisionObserved)?.Creations,
            ClientImpact = EventText.ClientsOf(data) is { } clients ? RankOf(clients) : 0,
        };
        return data switch
        {
            PlatformEvent.RevisionObserved revision => facts.CausedBy(revision.Commit),
            PlatformEvent.RevisionRejected revision => facts.CausedBy(revision.Commit),
            PlatformEvent.ChangeRequested change => facts
                .Originating(change.Operation, change.Cause, change.Effects)
                .Editing(change.Deltas),
            PlatformEvent.ChangeBlocked change => facts.Blocking(change),
            PlatformEvent.ChangeUnblocked { RestoredBy: { } commit } => facts.CausedBy(commit) with
            {
                ChangeId = id.ToString("x16", CultureInfo.InvariantCulture),
                Origin = new ChangeOrigin(ChangeOperation.Update, RiskClass.Safe, "commit"),
            },
            PlatformEvent.DriftDetected { IsUndeclared: true } => facts with { ChangeId = null },
            PlatformEvent.DriftDetected drift => facts with { Person = Join(drift.Managers) },
            PlatformEvent.ReconciliationSuspended suspension => facts with { Person = Join(suspension.Managers) },
            PlatformEvent.AdmissionReviewed review => facts with { Person = Truncate(review.User) },
            _ => facts,
        };
    }

    private EventFacts Blocking(PlatformEvent.ChangeBlocked change)
    {
        var facts = Originating(change.Operation, change.Cause, change.Effects);
        var creator = change.Operation == ChangeOperation.Create ? change.Cause.Commit.Source : null;
        return facts with { Origin = facts.Origin! with { Creator = creator } };
    }

    private static EventRole RoleOf(PlatformEvent data) =>
        data switch
        {
            PlatformEvent.RevisionObserved => EventRole.Observed,
            PlatformEvent.RevisionRejected => EventRole.Rejected,
            PlatformEvent.ChangeRequested => EventRole.Requested,
            PlatformEvent.ChangeBlocked { Reason.Code: var code } when DeletionDelays.IsCauseOf(code) =>
                EventRole.Delayed,
            PlatformEvent.ChangeBlocked => EventRole.Blocked,
            PlatformEvent.ChangeUnblocked { RestoredBy: not null } => EventRole.Restored,
            PlatformEvent.ChangeUnblocked => EventRole.Unblocked,
            PlatformEvent.ChangeStarted => EventRole.Started,
            PlatformEvent.ChangeProgressed => EventRole.Progressed,
            PlatformEvent.ChangeApplied => EventRole.Applied,
            PlatformEvent.ChangeUnchanged => EventRole.Unchanged,
            PlatformEvent.ChangeFailed { IsRetried: true } => EventRole.FailedAndRetried,
            PlatformEvent.ChangeFailed => EventRole.Failed,
            PlatformEvent.ChangeSuperseded { FormerLeader: not null } => EventRole.Fenced,
            PlatformEvent.ChangeSuperseded => EventRole.Superseded,
            PlatformEvent.AdmissionReviewed { IsAllowed: true, Operation: "DELETE" } => EventRole.DeletionAllowed,
            PlatformEvent.DriftDetected { IsUndeclared: true } => EventRole.Undeclared,
            _ when DelayedDeletionOperation.IsCanceledBy(data) => EventRole.DeletionCanceled,
            _ => EventRole.Other,
        };

    private EventFacts CausedBy(Commit commit)
    {
        var author = Truncate(commit.Author);
        // A page omits the last angle brackets, and a search also finds the addresses in them.
        var addresses = commit.DescribeAuthors().Replace('<', '(').Replace('>', ')');
        var person = commit.Merged is null ? author : Truncate($"{EventText.Author(commit)} <{addresses}>");
        var subject = Truncate(EventText.FirstLine(commit.Message));
        return this with
        {
            Person = person.Length == 0 ? null : person,
            Commit = new CommitFacts(commit.Source, Truncate(commit.Sha), author, subject)
            {
                Sequence = commit.Sequence,
                NewerCommits = commit.NewerCommits,
            },
        };
    }

    private EventFacts Editing(ImmutableArray<FieldDelta> deltas)
    {
        var fields = string.Join('\n', deltas.Select(delta => delta?.Path));
        return this with
        {
            Origin = Origin! with { Fields = fields.Length > MaxFieldsLength ? fields[..MaxFieldsLength] : fields },
        };
    }

    private EventFacts Originating(ChangeOperation operation, CauseData cause, ImmutableArray<EffectData> effects)
    {
        // The codec does not reject null elements, and any client can write to the topic.
        var risk = effects.Max(effect => effect?.AllRisks().LastOrDefault()) ?? RiskClass.Safe;
        if (cause is { Kind: "commit", IsHandApplied: false })
        {
            var facts = cause.IsCausedByCommit ? CausedBy(cause.Commit) : this;
            return facts with { Origin = new ChangeOrigin(operation, risk, "commit") };
        }

        var origin = new ChangeOrigin(operation, risk, cause.Kind is "drift" or "automatic" ? cause.Kind : "kubectl");
        return this with { Origin = origin, Person = Join(cause.Managers) };
    }

    private static bool IsPlausible(ResourceKey key) =>
        key.Kind.Length + key.Namespace.Length + key.Name.Length <= MaxKeyLength;

    private static string? Join(ImmutableArray<string> managers) =>
        managers.IsEmpty ? null : Truncate(string.Join(", ", managers));

    private static string Truncate(string text) => Print.Truncate(text, MaxTextLength);
}
