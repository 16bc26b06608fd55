namespace GitOpsKafka.Reconciler.Feedback;

/// <summary>
/// Decides which statuses the commits of one source get. A commit goes from pending to failure to success and never
/// back, so retries and later outages do not change its status. Not thread-safe.
/// </summary>
/// <param name="inheritedSha">The commit that was active before this tracker started; null if it is unknown.</param>
internal sealed class CommitStatusTracker(string? inheritedSha, Action<CommitStatus> send)
{
    /// <summary>The maximum number of failures of one commit. GitHub limits a commit to 1,000 statuses.</summary>
    private const int MaxFailures = 20;

    private CommitStatus? _last;
    private Problem? _lastProblem;
    private int _failures;
    private string? _rejectedSha;
    private string? _unreadableSha;

    /// <param name="latest">The newest revision; null until the repository has been read.</param>
    /// <param name="progress">The progress of the active revision; null if none has been planned.</param>
    /// <param name="readError">Why the last poll failed; null if it succeeded.</param>
    public void Update(Revision? latest, RevisionProgress? progress, DesiredSourceException? readError = null)
    {
        if (progress is not null)
            UpdateActive(progress);
        UpdateRejected(latest);
        UpdateUnreadable(readError);
    }

    private void UpdateUnreadable(DesiredSourceException? readError)
    {
        if (readError is not { Commit: { } commit } || commit.Sha == _unreadableSha)
            return;
        _unreadableSha = commit.Sha;
        var description = Problem.Of(commit.Source, readError).Describe();
        // An earlier process may have applied this commit with another path.
        send(
            new CommitStatus(commit.Sha, commit.Branch, CommitState.Failure, description)
            {
                IsInherited = _last is null,
            }
        );
    }

    private void UpdateRejected(Revision? latest)
    {
        if (latest is not { IsValid: false, Commit: var commit })
        {
            _rejectedSha = null;
            return;
        }

        if (commit.Sha == _rejectedSha)
            return;
        _rejectedSha = commit.Sha;
        var description = Problem.Of(latest).First().Describe();
        var rejection = new CommitStatus(commit.Sha, commit.Branch, CommitState.Failure, description)
        {
            OtherProblems = latest.Errors.Length - 1,
        };
        // The active commit is rejected when its signer is no longer allowed.
        if (_last?.Sha == commit.Sha)
            _last = rejection;
        send(rejection);
    }

    private void UpdateActive(RevisionProgress progress)
    {
        var commit = progress.Commit;
        if (_last?.Sha != commit.Sha)
            Start(progress);
        if (_last!.State == CommitState.Success)
            return;
        if (progress.Unfinished.Count == 0)
            Send(
                _last with
                {
                    State = CommitState.Success,
                    Description = WithFindings(DescribeSuccess(progress), progress),
                    OtherProblems = 0,
                }
            );
        else if (progress.Problems is [var first, ..] && _failures < MaxFailures && !IsStillReported(progress))
        {
            _failures++;
            _lastProblem = first;
            var others = progress.Problems.Count - 1;
            var denials = RuleIdsOf(progress.Violations.GetValueOrDefault(first.Resource, []), Severity.Deny);
            Send(
                _last with
                {
                    State = CommitState.Failure,
                    Description = first.Describe(denials),
                    OtherProblems = others,
                }
            );
        }
    }

    private static string DescribeSuccess(RevisionProgress progress)
    {
        List<string> remaining = [];
        if (progress.Unapplied.Count is > 0 and var differing)
            remaining.Add($"Nothing was applied to {Print.Count(differing, "differing resource")} in the mode Observe");
        if (progress.Scheduled.Count is > 0 and var deletions)
            remaining.Add($"{Print.Count(deletions, "deletion")} {(deletions == 1 ? "is" : "are")} scheduled");
        if (progress.Deferred > 0)
            remaining.Add($"{Print.Count(progress.Deferred, "change")} will follow the delay");
        return remaining.Count == 0 ? "All changes are applied" : string.Join(", and ", remaining);
    }

    private bool IsStillReported(RevisionProgress progress) =>
        _lastProblem is { } last
        && progress.Problems.Any(problem => problem.Resource == last.Resource && problem.Reason == last.Reason);

    private void Start(RevisionProgress progress)
    {
        var commit = progress.Commit;
        var isFirst = _last is null;
        var superseded = $"Superseded by commit {commit.ShortSha} before all changes were applied";
        if (_last is { State: CommitState.Pending })
            send(_last with { State = CommitState.Superseded, Description = superseded });
        if (isFirst && inheritedSha is not null && inheritedSha != commit.Sha)
            send(
                new CommitStatus(inheritedSha, commit.Branch, CommitState.Superseded, superseded) { IsInherited = true }
            );
        _lastProblem = null;
        _failures = 0;
        var pending = WithFindings("Waiting for the changes to be applied", progress);
        Send(new CommitStatus(commit.Sha, commit.Branch, CommitState.Pending, pending) { IsInherited = isFirst });
    }

    /// <summary>Appends text such as <c>(risk: data loss; warning: KT-26)</c>. Messages would not fit.</summary>
    private static string WithFindings(string description, RevisionProgress progress)
    {
        // An update that was applied has not been denied, for example because no webhook is installed.
        var unfinished = progress.Violations.Where(entry => progress.Unfinished.Contains(entry.Key));
        (string Label, string[] Items)[] findings =
        [
            ("denied", RuleIdsOf(unfinished.SelectMany(entry => entry.Value), Severity.Deny)),
            ("risk", [.. progress.Risks.Reverse().Select(Hazard.NameOf)]),
            ("warning", RuleIdsOf(progress.Violations.SelectMany(entry => entry.Value), Severity.Warn)),
        ];
        var parts = findings
            .Where(finding => finding.Items.Length > 0)
            .Select(finding => $"{finding.Label}: {string.Join(", ", finding.Items)}")
            .ToList();
        return parts.Count == 0 ? description : $"{description} ({string.Join("; ", parts)})";
    }

    private static string[] RuleIdsOf(IEnumerable<Violation> violations, Severity severity) =>
        [
            .. violations
                .Where(violation => violation.Severity == severity)
                .Select(violation => violation.RuleId)
                .Distinct(StringComparer.Ordinal)
                .Order(StringComparer.Ordinal),
        ];

    private void Send(CommitStatus status)
    {
        _last = status;
        send(status);
    }
}
