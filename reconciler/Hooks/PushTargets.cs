using GitOpsKafka.Clients.Git;

namespace GitOpsKafka.Reconciler.Hooks;

/// <summary>
/// Selects the sources that a push may concern. An unnecessary poll is cheap and a missed push is not, so every source
/// that cannot be ruled out is selected.
/// </summary>
internal static class PushTargets
{
    /// <param name="commitOf">Returns the last commit that a source read; null if it has read none.</param>
    /// <returns>
    /// The sources that track a pushed ref of the repository. If no source has the repository's name, the sources
    /// of all repositories qualify, because a server can know a repository by other names.
    /// </returns>
    public static List<T> Find<T>(IEnumerable<T> sources, Func<T, Commit?> commitOf, PushEvent push)
    {
        bool TracksRef(T source) =>
            push.Refs.Count == 0
            || commitOf(source) is not { } commit
            || push.Refs.Any(pushed => MayMove(commit.Branch, pushed));

        bool TracksRepository(T source) =>
            commitOf(source) is { } commit
            && push.Repositories.Contains(GitUrl.Parse(commit.Repository).Name, StringComparer.Ordinal);

        var candidates = sources.Where(TracksRef).ToList();
        return candidates.Exists(TracksRepository)
            ? candidates.FindAll(source => commitOf(source) is null || TracksRepository(source))
            : candidates;
    }

    /// <summary>Any tag may be the next version in a range.</summary>
    private static bool MayMove(string tracked, string pushed) =>
        tracked == pushed
        || tracked == GitRefs.Head
        || (!GitRefs.IsBranch(tracked) && GitRefs.TagOf(pushed) is not null);
}
