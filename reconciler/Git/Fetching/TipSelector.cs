using GitOpsKafka.Clients.Git;
using GitOpsKafka.Core.Kinds.Sources;

namespace GitOpsKafka.Reconciler.Git.Fetching;

/// <summary>Selects what a source tracks, with the precedence of Flux: commit, range, tag, branch. Immutable.</summary>
/// <param name="options">Validated options.</param>
internal sealed class TipSelector(GitSourceOptions options, GitUrl url)
{
    private readonly TagRange? _range = options.Semver is null ? null : TagRange.TryParse(options.Semver);

    /// <summary>Returns whether the source may need a tag. Any tag can lead to a pinned commit.</summary>
    public bool NeedsTag(string tag) => options.Commit is not null || (_range?.Contains(tag) ?? (tag == options.Tag));

    /// <exception cref="DesiredSourceException">The repository has no such branch or tag.</exception>
    public RemoteTip Select(RemoteRefs refs)
    {
        // A tracked tag of the pinned commit is preferred, because it may have the only signature.
        if (options.Commit is { } sha)
            return FindTag(refs, refs.Tags.Where(tag => refs.TargetOf(tag) == sha)) ?? new RemoteTip(sha, sha);
        if (_range is not null || options.Tag is not null)
            return FindTag(refs, refs.Tags) ?? throw TagNotFound();
        if (options.Branch != GitRefs.Head || refs.Branches.ContainsKey(GitRefs.Head))
            return refs.GetTip(options.Branch, url.Text);
        // A detached HEAD is tracked only on request, because a rebase in a local repository also detaches it.
        return refs.Head is null && refs.All.TryGetValue(GitRefs.Head, out var detached)
            ? new RemoteTip(GitRefs.Head, detached)
            : refs.GetTip(branch: null, url.Text);
    }

    private RemoteTip? FindTag(RemoteRefs refs, IEnumerable<string> tags)
    {
        var found = _range is null ? tags.FirstOrDefault(tag => tag == options.Tag) : _range.FindHighest(tags);
        return found is null ? null : new RemoteTip(GitRefs.TagPrefix + found, refs.All[GitRefs.TagPrefix + found]);
    }

    private DesiredSourceException TagNotFound() =>
        new(
            GitReason.TagNotFound,
            _range is null
                ? $"{url.Text}: there is no tag \"{options.Tag}\": push it, or correct Tag"
                : $"{url.Text}: no tag is in the range \"{options.Semver}\": "
                    + "push a tag of the form v1.2.3 or 1.2.3, or correct Semver"
        );
}
