namespace GitOpsKafka.Tests.Integration.Auditing;

/// <summary>What the audit log says that one change, or one write outside a change, did and when. Immutable.</summary>
/// <param name="Cause">The SHA of a commit, <c>drift</c>, <c>kubectl</c> or <see cref="WriteAudit.Worker"/>.</param>
/// <param name="Manifest">The requested manifest; null for a write outside a change.</param>
internal sealed record AuditedWork(
    string Cause,
    DateTimeOffset From,
    DateTimeOffset Until,
    IReadOnlyList<string> Lines,
    string? Manifest
)
{
    /// <summary>Kafka's timestamps have only milliseconds.</summary>
    private static readonly TimeSpan Rounding = TimeSpan.FromMilliseconds(1);

    /// <summary>Returns the changes, followed by the writes outside a change.</summary>
    public static List<AuditedWork> Of(IReadOnlyList<EventEnvelope> events)
    {
        var finished = events.Where(envelope => envelope.Data is PlatformEvent.WriteFinished).ToList();
        var changes = events
            .Where(envelope => ChangeHistory.IdOf(envelope.Data) is not null)
            .GroupBy(envelope => ChangeHistory.IdOf(envelope.Data))
            .Select(change => OfChange([.. change], finished));
        var writes =
            from envelope in finished
            let write = (PlatformEvent.WriteFinished)envelope.Data
            select new AuditedWork(WriteAudit.Worker, write.StartedAt, envelope.Time, [write.Description], null);
        return [.. changes.OfType<AuditedWork>(), .. writes];
    }

    public bool Explains(MetadataWrite write) =>
        From - Rounding <= write.Time
        && write.Time <= Until + Rounding
        && Lines.Any(write.IsNamedBy)
        && (
            Manifest is null || write.InitialKeys.All(key => Manifest.Contains($"\"{key}\"", StringComparison.Ordinal))
        );

    /// <returns>Null if the change was never requested.</returns>
    private static AuditedWork? OfChange(List<EventEnvelope> events, List<EventEnvelope> finishedWrites)
    {
        var first = events.Find(envelope => envelope.Data is PlatformEvent.ChangeRequested);
        if (first?.Data is not PlatformEvent.ChangeRequested request)
            return null;
        var cause = request.Cause.IsCausedByCommit ? request.Cause.Commit.Sha : request.Cause.Kind;
        var lines = events.SelectMany(envelope => ReportedLines(envelope.Data)).ToList();
        var until = events.Max(envelope => envelope.Time);
        if (request.Operation == ChangeOperation.Delete)
        {
            // A finalizer does the work that the request announces, and records it as writes of the same resource.
            var finalizing = finishedWrites.Where(write => write.Subject == request.Resource).ToList();
            lines.AddRange(finalizing.Count == 0 ? [] : request.Effects.Select(effect => effect.Summary));
            until = finalizing.Select(write => write.Time).Append(until).Max();
        }

        return new AuditedWork(cause, first.Time, until, lines, request.Manifest.GetRawText());
    }

    /// <summary>Returns what a worker reports as done. The effects in a request are only a plan.</summary>
    private static IEnumerable<string> ReportedLines(PlatformEvent data) =>
        data switch
        {
            PlatformEvent.ChangeApplied applied => applied.Effects,
            PlatformEvent.ChangeFailed failed => failed.Effects ?? [],
            PlatformEvent.ChangeSuperseded superseded => superseded.Effects ?? [],
            PlatformEvent.ChangeProgressed { Moves: { } moves } => moves.Select(move =>
                $"reassign {move.Topic}-{move.Partition}"
            ),
            _ => [],
        };
}
