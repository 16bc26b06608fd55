using GitOpsKafka.Core.Kinds.Sources;
using GitOpsKafka.Reconciler.Git.Fetching;
using LibGit2Sharp;
using Commit = LibGit2Sharp.Commit;
using GitRefs = GitOpsKafka.Core.Planning.Commits.GitRefs;
using Revision = GitOpsKafka.Core.Planning.Commits.Revision;

namespace GitOpsKafka.Reconciler.Git.History;

/// <summary>
/// Rejects a tag or a new default branch that is not known to move a source forward. Blocking only deletions would not
/// be enough, because an older commit can also shorten a retention. Not thread-safe.
/// </summary>
internal sealed class RollbackGuard(GitSourceOptions options, RevisionSequence sequence)
{
    private const string ActiveReference = "refs/gitopskafka/active";

    private readonly ActiveBranch _branch = new(options, sequence);
    private ActiveCommit? _accepted;

    private ActiveCommit? Active => _accepted ?? sequence.ActiveAtStart;

    /// <summary>Records that the tip has become the active commit.</summary>
    public void Accept(Repository repository, RemoteTip tip)
    {
        var commit = tip.Peel(repository);
        if (tip.Tag is not null)
            repository.Refs.Add(ActiveReference, new ObjectId(tip.Sha), allowOverwrite: true);
        _branch.Accept(repository, tip);
        _accepted = new ActiveCommit(commit.Sha, tip.Tag, commit.Committer.When);
    }

    /// <summary>Returns the active commit if the tip does not descend from it, as after a force push.</summary>
    public string? FindReplaced(Repository repository, RemoteTip tip)
    {
        var commit = tip.Peel(repository);
        if (options.Commit is not null || Active is not { } active || Contains(repository, commit, active.Sha))
            return null;
        // A new shallow copy can end before the active commit.
        var isUnknown = repository.Info.IsShallow && FindActiveCommit(repository) is null;
        return isUnknown && !(commit.Committer.When < active.Time) ? null : active.Sha;
    }

    /// <returns>Null if the tip may become active.</returns>
    public ManifestError? Check(Repository repository, RemoteTip tip)
    {
        if (options.Commit is not null || Active is not { } active)
            return null;
        if (tip.Tag is not { } tag)
            return CheckHead(repository, tip, active);
        var commit = tip.Peel(repository);
        if (commit.Sha == active.Sha || IsAllowed(repository, commit, tag, active))
            return null;
        // Restoring the tag is not suggested: if a release was withdrawn, that would release its pending deletions.
        var problem = IsLowerVersion(tag, active)
            ? $"is a lower version than the last active tag {active.Tag}: push a higher version in the range"
            : $"does not have the last active commit {active.Sha} in its fetched history: tag a commit that has it";
        return GitRule.At(
            ".",
            GitRule.MovedBack,
            $"tag {tag} {problem}; to undo a release, tag a revert, or set spec.commit or Git:Commit to {commit.Sha}"
        );
    }

    /// <summary>
    /// Returns whether a source that starts without a known branch may ignore the history. The commit of its live
    /// resources can have been amended long ago, and a revision that keeps all of them unchanged moves nothing back.
    /// </summary>
    public bool IsHarmlessStart(Repository repository, RemoteTip tip, Revision revision) =>
        _accepted is null
        && tip.Tag is null
        && _branch.Find(repository) is null
        && sequence.KeepsLiveResources?.Invoke(revision) == true;

    /// <summary>Returns whether the tip may be rejected only because the local copy is shallow.</summary>
    public bool NeedsHistory(Repository repository, RemoteTip tip)
    {
        if (!repository.Info.IsShallow || Active is not { } active || Check(repository, tip) is null)
            return false;
        // For a tip that has moved back, the search would download the whole history and find nothing.
        var isOlder = IsLowerVersion(tip.Tag, active) || tip.Peel(repository).Committer.When < active.Time;
        return !isOlder;
    }

    /// <summary>Returns the commit that was active at the start, if it is needed in place of a rejected tip.</summary>
    /// <returns>Null if the commit is not needed or is already in the local copy.</returns>
    public RemoteTip? FindMissing(Repository repository, RemoteTip tip)
    {
        if (_accepted is not null || Active is not { Sha: var sha } || !GitRefs.IsSha(sha))
            return null;
        return FindActiveCommit(repository) is null && Check(repository, tip) is not null
            ? new RemoteTip(sha, sha)
            : null;
    }

    /// <summary>Returns the last active tip, with its tag object if the copy still has it.</summary>
    /// <returns>Null if the commit is unknown or is not in the local copy.</returns>
    public RemoteTip? FindActive(Repository repository)
    {
        if (FindActiveCommit(repository) is not { Sha: var sha } commit)
            return null;
        // The commit of an outdated status would revert the changes since.
        if (Active?.LiveSha is { } live && !Contains(repository, commit, live))
            return null;
        if (Active?.Tag is not { } tag)
            return new RemoteTip(sha, sha);
        var stored = new RemoteTip(GitRefs.TagPrefix + tag, repository.Refs[ActiveReference]?.TargetIdentifier ?? sha);
        return stored.Peel(repository).Sha == sha ? stored : stored with { Sha = sha };
    }

    private static bool IsLowerVersion(string? tag, ActiveCommit active) => TagRange.Compare(tag, active.Tag) < 0;

    private static bool Contains(Repository repository, Commit tip, string sha)
    {
        var filter = new CommitFilter { IncludeReachableFrom = tip, SortBy = CommitSortStrategies.None };
        return repository.Commits.QueryBy(filter).Any(ancestor => ancestor.Sha == sha);
    }

    private ManifestError? CheckHead(Repository repository, RemoteTip tip, ActiveCommit active)
    {
        if (!_branch.MayHaveSwitched(repository, tip))
            return null;
        var commit = tip.Peel(repository);
        string?[] required = [active.Sha, active.LiveSha];
        if (Array.Find(required, sha => sha is not null && !Contains(repository, commit, sha)) is not { } missing)
            return null;
        var subject = tip.IsBranch ? $"the default branch {tip.Name}" : "HEAD, for which the server names no branch,";
        var previous = _branch.Find(repository) ?? "the previous branch";
        var setting = tip.IsBranch
            ? $"spec.branch or Git:Branch to {tip.Name}"
            : $"spec.branch or Git:Branch to a branch, or spec.commit or Git:Commit to {commit.Sha}";
        return GitRule.At(
            ".",
            GitRule.MovedBack,
            $"{subject} does not have the last active commit {missing} in its fetched history: "
                + $"merge that commit into it, or make {previous} the default branch; "
                + $"to switch anyway and delete the resources that {tip.Name} lacks, set {setting}"
        );
    }

    private bool IsAllowed(Repository repository, Commit commit, string tag, ActiveCommit active)
    {
        // Without a range, only an edit of the source can select another tag.
        if (options.Semver is null && active.Tag is not null && active.Tag != tag)
            return true;
        // A higher version and a later date prove nothing, because a commit on an outdated branch can have both.
        return !IsLowerVersion(tag, active) && Contains(repository, commit, active.Sha);
    }

    private Commit? FindActiveCommit(Repository repository) =>
        Active is { Sha: var sha } && GitRefs.IsSha(sha) ? repository.Lookup<Commit>(sha) : null;
}
