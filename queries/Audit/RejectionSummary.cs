using System.Collections.Immutable;
using GitOpsKafka.Platform.Events;
using GitOpsKafka.Platform.Resources;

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

    /// <summary>Returns each rejection once, oldest first. A reconciler that restarts publishes it again.</summary>
    public static IEnumerable<RejectionSummary> In(IEnumerable<AuditLogEntry> entries) =>
        entries
            .Select(entry => entry.Envelope)
            .Where(envelope => envelope.Data is PlatformEvent.RevisionRejected or PlatformEvent.AdmissionReviewed)
            .OrderBy(envelope => envelope.Time)
            .DistinctBy(envelope => (envelope.Subject, envelope.Data.EventType, envelope.Data.EventId))
            .Select(Of)
            .OfType<RejectionSummary>();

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
