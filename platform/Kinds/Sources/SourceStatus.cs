using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Rules;
using GitOpsKafka.Platform.Status;

namespace GitOpsKafka.Platform.Kinds.Sources;

/// <summary>Computes the status of a GitSource. Pure.</summary>
public static class SourceStatus
{
    /// <summary>Returns the next status.</summary>
    /// <param name="previous">The current status, or null if there is none.</param>
    /// <param name="generation">The generation of the spec that the reconciler uses to track the repository.</param>
    /// <returns>The current status if nothing has changed. A new read time alone does not count as a change.</returns>
    public static GitSourceStatus? Next(
        GitSourceStatus? previous,
        long generation,
        SourceReport report,
        DateTimeOffset now
    )
    {
        // After a restart, keep the existing status until the repository has been read.
        if (report is { Latest: null, Error: null } && previous?.ObservedGeneration == generation)
            return previous;
        var health = HealthOf(report);
        var next = new GitSourceStatus
        {
            ObservedGeneration = generation,
            Conditions = Conditions.Next(previous?.Conditions ?? [], health, generation, now),
            Commit = report.Active?.Commit.Sha ?? previous?.Commit,
            Head = report.Latest?.Commit.Sha ?? previous?.Head,
            AppliedCommit = report.IsApplied ? report.Active?.Commit.Sha : previous?.AppliedCommit,
            LastReadAt = report.ReadAt ?? previous?.LastReadAt,
            LastHandledRequest = report.HandledRequest ?? previous?.LastHandledRequest,
        };
        return
            previous is not null
            && previous.Conditions.SequenceEqual(next.Conditions)
            && next == previous with { Conditions = next.Conditions, LastReadAt = next.LastReadAt }
            ? previous
            : next;
    }

    private static Health HealthOf(SourceReport report) =>
        report switch
        {
            { Error: { } permanentError, IsErrorPermanent: true } => new Health.Stalled(
                permanentError.Code,
                permanentError.Explanation
            ),
            { Error: { } error } => new Health.Retrying(error.Code, error.Explanation),
            { Latest: null } => new Health.Progressing("Reading", "reading the repository for the first time"),
            { Latest: { IsValid: false } rejected } => new Health.Stalled(
                "RevisionRejected",
                DescribeRejection(rejected, report.Active)
            ),
            { IsSuspended: true, Latest: { } latest } => new Health.Ready(
                "Suspended",
                $"fetched commit {latest.Commit.ShortSha}; no changes are applied while the source is suspended"
            ),
            { HeldByOtherSources: [var first, ..] } => new Health.Stalled(
                SourceOwnership.Code,
                $"{first.Key}: "
                    + $"{first.Blocked!.Explanation}{(report.HeldByOtherSources.Length > 1 ? $" (and {Print.Count(report.HeldByOtherSources.Length - 1, "more resource")} that other sources own)" : "")}"
            ),
            { Latest: { } revision } => new Health.Ready(
                "RevisionInForce",
                $"commit {revision.Commit.ShortSha} of {revision.Commit.Branch} is active"
            ),
        };

    private static string DescribeRejection(Revision rejected, Revision? active) =>
        $"commit {rejected.Commit.ShortSha} was rejected: "
        + $"{rejected.Errors[0]}{(rejected.Errors.Length > 1 ? $", and {Print.Count(rejected.Errors.Length - 1, "more error")}" : "")}; "
        + (active is null ? "no commit is active" : $"commit {active.Commit.ShortSha} remains active");
}
