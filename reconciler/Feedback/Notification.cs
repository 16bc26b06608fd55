namespace GitOpsKafka.Reconciler.Feedback;

/// <summary>A summary of the problems of one commit that have begun or ended. Immutable.</summary>
/// <param name="Id">The same for every attempt to deliver this notification.</param>
/// <param name="Commit">The commit with which that happened; null if the repository has not been read.</param>
/// <param name="Listed">The most serious problems.</param>
/// <param name="Counts">The number of problems of each type, including those that are not listed.</param>
internal sealed record Notification(
    string Id,
    DateTimeOffset Time,
    ResourceKey Source,
    Commit? Commit,
    IReadOnlyList<Problem> Listed,
    IReadOnlyDictionary<ProblemType, int> Counts
)
{
    private const int MaxListed = 50;

    public int Total => Counts.Values.Sum();

    /// <summary>Such as <c>GitSource/payments/git at commit 1a2b3c4d: 2 failures</c>. Contains no free text.</summary>
    public string Summary
    {
        get
        {
            var counts = Counts
                .OrderBy(count => count.Key)
                .Select(count => Print.Count(count.Value, NounOf(count.Key)));
            return $"{Source}{(Commit is null ? "" : $" at commit {Commit.ShortSha}")}: {string.Join(", ", counts)}";
        }
    }

    public static Notification Of(
        ResourceKey source,
        Commit? commit,
        IReadOnlyCollection<Problem> problems,
        DateTimeOffset now
    ) =>
        new(
            Guid.CreateVersion7(now).ToString(),
            now,
            source,
            commit,
            [.. problems.OrderBy(problem => problem.Type).ThenBy(problem => problem.Resource).Take(MaxListed)],
            problems.CountBy(problem => problem.Type).ToDictionary()
        );

    private static string NounOf(ProblemType type) =>
        type switch
        {
            ProblemType.Rejected => "validation error",
            ProblemType.Failed => "failure",
            ProblemType.Blocked => "blocked change",
            ProblemType.Drift => "drifted resource",
            ProblemType.Scheduled => "scheduled deletion",
            ProblemType.Automatic => "automatic action",
            _ => "resolved problem",
        };
}
