namespace GitOpsKafka.Core.Kinds.Sources;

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
        IReadOnlyList<Condition> earlier = previous?.Conditions ?? [];
        var checks = Conditions.Next(earlier, CheckResources(report, earlier), [], generation, now);
        var appliedEarlier = previous?.ObservedGeneration == generation ? previous.AppliedCommit : null;
        var next = new GitSourceStatus
        {
            ObservedGeneration = generation,
            Conditions = [.. Conditions.Next(earlier, health, generation, now), .. checks],
            Commit = report.Active?.Commit.Sha ?? previous?.Commit,
            Head = report.Latest?.Commit.Sha ?? previous?.Head,
            AppliedCommit = report.IsApplied ? report.Active?.Commit.Sha : appliedEarlier,
            LastReadAt = report.ReadAt ?? previous?.LastReadAt,
            LastHandledRequest = report.HandledRequest ?? previous?.LastHandledRequest,
            ConfirmedUpdates = report.ConfirmedUpdates,
            // The last result is kept, because the next process continues from it.
            Missing = previous?.Missing,
            MissingCount = previous?.MissingCount,
            Branch = previous?.Branch,
            Tag = previous?.Tag,
            CommittedAt = previous?.CommittedAt,
            Sequence = previous?.Sequence,
        };
        if (report.Active?.Commit is { } active)
            next = WithActive(next, active);

        if (report.Missing is { } missing)
        {
            // An empty list is omitted, so that an apply removes the field.
            next = next with
            {
                Missing = missing.IsEmpty ? null : MissingResources.Truncate(missing),
                MissingCount = missing.IsEmpty ? null : missing.Sum(group => group.Count),
            };
        }

        return
            previous is not null
            && previous.Conditions.SequenceEqual(next.Conditions)
            && MissingResources.AreEqual(previous.Missing ?? [], next.Missing ?? [])
            && next
                == previous with
                {
                    Conditions = next.Conditions,
                    LastReadAt = next.LastReadAt,
                    Missing = next.Missing,
                }
            ? previous
            : next;
    }

    /// <summary>Adds the fields with which the next process detects that a tag or HEAD has moved back.</summary>
    private static GitSourceStatus WithActive(GitSourceStatus status, Commit active)
    {
        var isBranch = GitRefs.IsBranch(active.Branch);
        return status with
        {
            Branch = GitRefs.IsBranchOrHead(active.Branch) ? active.Branch : status.Branch,
            Tag = GitRefs.TagOf(active.Branch),
            CommittedAt = isBranch ? null : active.Time.ToUniversalTime(),
            Sequence = isBranch ? null : active.Sequence,
        };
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
            { PassFailure: { } failure } => new Health.Retrying(failure.Code, failure.Explanation),
            { IsSuspended: true, Latest: { } latest } => new Health.Ready(
                "Suspended",
                $"fetched commit {latest.Commit.ShortSha}; no changes are applied while the source is suspended"
            ),
            { HeldByOtherSources: [var first, ..] } => new Health.Stalled(
                SourceOwnership.Code,
                $"{first.Key}: "
                    + $"{first.Blocked!.Explanation}{(report.HeldByOtherSources.Length > 1 ? $" (and {Print.Count(report.HeldByOtherSources.Length - 1, "more resource")} that other sources own)" : "")}"
            ),
            // A slow first creation is no reason to fail an installation that waits for the source.
            { Missing: { } missing } when missing.Any(group => group.Reason == MissingResources.Deleted) =>
                new Health.Retrying(MissingResources.ConditionReason, DescribeMissing(missing)),
            { Latest.Commit: { } pinned } when pinned.Branch == pinned.Sha => new Health.Ready(
                "RevisionInForce",
                $"the pinned commit {pinned.ShortSha} is active"
            ),
            { Latest: { } revision } => new Health.Ready(
                "RevisionInForce",
                $"commit {revision.Commit.ShortSha} of {revision.Commit.Branch} is active"
            ),
        };

    /// <summary>A source that has never been compared has no such condition.</summary>
    private static ImmutableArray<CheckResult> CheckResources(SourceReport report, IReadOnlyList<Condition> earlier)
    {
        const string Type = MissingResources.ConditionType;
        if (report.Missing is { IsEmpty: false } missing)
            return [CheckResult.Unhealthy(Type, MissingResources.ConditionReason, DescribeMissing(missing))];
        if (report is { Missing: not null, Error: null })
            return [CheckResult.Healthy(Type, "ResourcesPresent", "no declared resource is lost or overdue")];
        if (report.Missing is null && !earlier.Any(condition => condition.Type == Type))
            return [];
        return [CheckResult.Unknown(Type, "ResourcesUnknown", "the branch could not be compared with the cluster")];
    }

    /// <summary>The message has no names, because the console shows it to people who may not read them.</summary>
    private static string DescribeMissing(ImmutableArray<MissingResources> missing) =>
        $"Git declares {Print.Count(missing.Sum(group => group.Count), "resource")} that the cluster lacks";

    private static string DescribeRejection(Revision rejected, Revision? active) =>
        $"commit {rejected.Commit.ShortSha} was rejected: "
        + $"{rejected.Errors[0]}{(rejected.Errors.Length > 1 ? $", and {Print.Count(rejected.Errors.Length - 1, "more error")}" : "")}; "
        + (active is null ? "no commit is active" : $"commit {active.Commit.ShortSha} remains active");
}
