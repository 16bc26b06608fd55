namespace GitOpsKafka.Reconciler.Feedback;

/// <summary>The problems of one subject, from the first one until the subject has recovered. Not thread-safe.</summary>
internal sealed class Incident
{
    private readonly HashSet<string> _sent = new(StringComparer.Ordinal);
    private readonly Dictionary<string, (Commit? Commit, IReadOnlyList<Problem> Problems)> _unsent = [];

    /// <summary>The reason of the last problem that was notified; null if none was.</summary>
    public string? NotifiedReason { get; set; }

    /// <summary>The time since which the subject has had no problem; null while it has one.</summary>
    public long? EndedAt { get; set; }

    /// <summary>The commit with which the problem ended. Valid only with <see cref="EndedAt"/>.</summary>
    public Commit? EndedIn { get; set; }

    public bool HasUnsent => _unsent.Count > 0;

    /// <summary>
    /// Adds a problem unless its reason is known. The message can differ in every attempt, and a server's rejection
    /// alternates between a failure and a block.
    /// </summary>
    public void Add(Problem problem, Commit? commit)
    {
        // A retry that misses its deadline has no new cause.
        var isRepeated = problem.Reason == ReportedProgress.DeadlineReason && _sent.Count > 0;
        if (isRepeated || _sent.Contains(problem.Reason))
            return;
        // The message is the newest one, but the commit is the one with which the problem began.
        var first = _unsent.TryGetValue(problem.Reason, out var known) ? known.Commit : commit;
        _unsent[problem.Reason] = (first, [problem]);
    }

    /// <summary>Replaces the errors of an earlier rejected commit.</summary>
    public void Add(Revision rejected)
    {
        var sha = rejected.Commit.Sha;
        if (_sent.Contains(sha) || _unsent.ContainsKey(sha))
            return;
        _sent.Clear();
        _unsent.Clear();
        _unsent[sha] = (rejected.Commit, [.. Problem.Of(rejected)]);
    }

    public void DiscardUnsent() => _unsent.Clear();

    /// <summary>Returns the problems that were not notified yet, and records that they are now.</summary>
    public List<(Commit? Commit, Problem Problem)> TakeUnsent()
    {
        var taken = _unsent
            .Values.SelectMany(entry => entry.Problems.Select(problem => (entry.Commit, Problem: problem)))
            .ToList();
        NotifiedReason = taken.Count > 0 ? taken[0].Problem.Reason : NotifiedReason;
        _sent.UnionWith(_unsent.Keys);
        _unsent.Clear();
        return taken;
    }
}
