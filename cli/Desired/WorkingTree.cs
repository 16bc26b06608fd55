using GitOpsKafka.Clients.Git;
using GitOpsKafka.Core.Kinds;
using LibGit2Sharp;
using Commit = GitOpsKafka.Core.Planning.Commits.Commit;

namespace GitOpsKafka.Cli.Desired;

/// <summary>
/// Describes a folder as if it were committed, with the origin and commit details that Git has for it.
/// </summary>
internal static class WorkingTree
{
    private const string SourceNamespace = "gitopskafka";

    private static readonly string UncommittedSha = new('0', 40);

    /// <param name="folder">A full path, which does not have to exist.</param>
    /// <param name="source">
    /// The name of the GitSource, prefixed with <c>NAMESPACE/</c> if it is a resource in the cluster. Null derives the
    /// name from the remote <c>origin</c>, or else from the folder.
    /// </param>
    public static Commit CommitOf(string folder, string? source)
    {
        using var repository = OpenRepository(folder);
        return repository is null
            ? Describe(source, folder, branch: "", commit: null)
            : CommitOf(repository, repository.Head.Tip, source);
    }

    /// <param name="commit">Null if the repository has no commits.</param>
    public static Commit CommitOf(Repository repository, LibGit2Sharp.Commit? commit, string? source)
    {
        var url = GitUrl.Strip(
            repository.Network.Remotes["origin"]?.Url ?? repository.Info.WorkingDirectory ?? repository.Info.Path
        );
        return Describe(source, url, repository.Head.FriendlyName, commit);
    }

    /// <summary>
    /// Returns the path of a folder relative to the root of its repository. The path is empty for the root, and for a
    /// folder outside any repository.
    /// </summary>
    public static string RelativePathOf(string folder)
    {
        using var repository = OpenRepository(folder);
        return
            repository?.Info.WorkingDirectory is { } root
            && Path.GetRelativePath(root, folder) is not "." and var relativePath
            ? relativePath
            : "";
    }

    /// <summary>
    /// Returns null if the folder is not in a readable repository. The folder can still be planned in that case.
    /// </summary>
    public static Repository? OpenRepository(string folder)
    {
        try
        {
            return Repository.Discover(folder) is { } path ? new Repository(path) : null;
        }
        catch (LibGit2SharpException)
        {
            return null;
        }
    }

    private static Commit Describe(string? source, string location, string branch, LibGit2Sharp.Commit? commit)
    {
        var key = KeyOf(source ?? NameOf(location));
        var author = commit is null ? "" : $"{commit.Author.Name} <{commit.Author.Email}>";
        var time = commit?.Committer.When ?? DateTimeOffset.UnixEpoch;
        return new(key, location, branch, commit?.Sha ?? UncommittedSha, author, author, "working tree", time, 0);
    }

    private static ResourceKey KeyOf(string source)
    {
        var kind = ResourceKinds.All.First(candidate => candidate.Category == KindCategory.Source).Name;
        return source.Split('/') is [var @namespace, var name]
            ? ResourceKey.Of(kind, @namespace, name)
            : ResourceKey.Of(kind, SourceNamespace, source);
    }

    private static string NameOf(string location) => GitUrl.Parse(location.Replace(':', '/')).Name;
}
