namespace GitOpsKafka.Queries.Audit;

/// <summary>
/// A rejected commit or a request that the webhook denied. The property names are a stable interface. Immutable.
/// </summary>
/// <param name="Resource">The source of the commit, or the resource of the request.</param>
/// <param name="Outcome"><c>rejected</c> for a commit, and <c>denied</c> for a request.</param>
/// <param name="Author">The author of the commit, or the Kubernetes user.</param>
/// <param name="Remark">The first error of the commit, or the rules that reported on the request.</param>
public sealed record RejectionSummary(
    ResourceKey Resource,
    DateTimeOffset Time,
    string Outcome,
    string Author,
    string Remark
)
{
    /// <summary>The operation of a request in lowercase; null for a commit.</summary>
    public string? Operation { get; init; }

    /// <summary>The SHA of a commit; null for a request.</summary>
    public string? Commit { get; init; }

    /// <summary>The recorded errors of a commit; null for a request.</summary>
    public ImmutableArray<string>? Errors { get; init; }

    /// <summary>The rules that denied a request or warned about it; null for a commit.</summary>
    public ImmutableArray<string>? RuleIds { get; init; }

    /// <summary>
    /// Returns each rejection once, oldest first. A reconciler that restarts publishes it again, and a worker repeats a
    /// denied request until its change ends.
    /// </summary>
    public static IEnumerable<RejectionSummary> In(IEnumerable<AuditLogEntry> entries)
    {
        var open = new Dictionary<ResourceKey, string>();
        var events = new HashSet<(ResourceKey, string)>();
        var attempts = new HashSet<(string, string, string?, string)>();
        foreach (var envelope in entries.Select(entry => entry.Envelope).OrderBy(envelope => envelope.Time))
        {
            TrackChange(open, envelope);
            if (Of(envelope) is not { } rejection || !events.Add((envelope.Subject, envelope.Data.EventId)))
                continue;
            var change = rejection.Commit is null ? open.GetValueOrDefault(envelope.Subject) : null;
            if (change is null || attempts.Add((change, rejection.Author, rejection.Operation, rejection.Remark)))
                yield return rejection;
        }
    }

    /// <summary>Records the ID of the change that a worker is applying to each resource.</summary>
    private static void TrackChange(Dictionary<ResourceKey, string> open, EventEnvelope envelope)
    {
        if (ChangeHistory.IdOf(envelope.Data) is not { } id)
            return;
        if (
            envelope.Data
            is PlatformEvent.ChangeRequested
                or PlatformEvent.ChangeStarted
                or PlatformEvent.ChangeProgressed
                or PlatformEvent.ChangeFailed
        )
            open[envelope.Subject] = id;
        else if (open.GetValueOrDefault(envelope.Subject) == id)
            open.Remove(envelope.Subject);
    }

    private static RejectionSummary? Of(EventEnvelope envelope)
    {
        if (envelope.Data is PlatformEvent.RevisionRejected revision)
        {
            var others = revision.Errors.Length + revision.OmittedErrors - 1;
            var remark = revision.Errors.FirstOrDefault() + (others > 0 ? $" (and {others} more)" : "");
            return new RejectionSummary(envelope.Subject, envelope.Time, "rejected", revision.Commit.Author, remark)
            {
                Commit = revision.Commit.Sha,
                Errors = revision.Errors,
            };
        }

        if (envelope.Data is not PlatformEvent.AdmissionReviewed { IsAllowed: false, IsDryRun: false } review)
            return null;
        var rules = string.Join(", ", review.RuleIds);
        return new RejectionSummary(envelope.Subject, envelope.Time, "denied", review.User, rules)
        {
            Operation = review.Operation.ToLowerInvariant(),
            RuleIds = review.RuleIds,
        };
    }
}
