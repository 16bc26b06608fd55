using GitOpsKafka.Reconciler.Git.Fetching;
using GitOpsKafka.Reconciler.Git.History;
using LibGit2Sharp;
using GitRefs = GitOpsKafka.Core.Planning.Commits.GitRefs;

namespace GitOpsKafka.Reconciler.Git;

/// <summary>
/// Records the last branch from which a commit became active. Only its name distinguishes a switch of the default
/// branch from a force push. Not thread-safe.
/// </summary>
internal sealed class ActiveBranch(GitSourceOptions options, RevisionSequence sequence)
{
    private string? _accepted;

    // The next source of the same repository can get this copy, so the key names the source.
    private string ConfigKey => $"gitopskafka.{options.Namespace}/{options.Name}.branch";

    public void Accept(Repository repository, RemoteTip tip)
    {
        if (!GitRefs.IsBranchOrHead(tip.Name))
            return;
        if (ReadStored(repository) != tip.Name)
            repository.Config.Set(ConfigKey, tip.Name);
        _accepted = tip.Name;
    }

    /// <summary>Returns whether the source tracks HEAD, and HEAD is not known to be on the active branch.</summary>
    public bool MayHaveSwitched(Repository repository, RemoteTip tip) =>
        options is { Branch: null or GitRefs.Head, FollowsCheckout: false }
        && GitRefs.IsBranchOrHead(tip.Name)
        && tip.Name != Find(repository);

    /// <returns>Null if the branch is unknown.</returns>
    public string? Find(Repository repository)
    {
        // Some sources start without a status: for example, "gitopskafka run" deletes it on exit.
        var name = _accepted
            ?? (sequence.LastReportedSha is null ? ReadStored(repository) : sequence.LastReportedBranch);
        // A server does not have to name the branch of HEAD, which then looks detached before and after a switch.
        return name == GitRefs.Head ? null : name;
    }

    private string? ReadStored(Repository repository) => repository.Config.Get<string>(ConfigKey)?.Value;
}
