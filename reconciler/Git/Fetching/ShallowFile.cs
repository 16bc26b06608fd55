using GitOpsKafka.Reconciler.Git.Protocol;

namespace GitOpsKafka.Reconciler.Git.Fetching;

/// <summary>
/// The file <c>shallow</c> of a repository, which lists the commits whose parents are missing. libgit2 reads it when
/// it opens the repository. See https://git-scm.com/docs/shallow.
/// </summary>
internal static class ShallowFile
{
    public static string[] Read(string gitDirectory)
    {
        var path = PathIn(gitDirectory);
        return File.Exists(path) ? [.. File.ReadLines(path).Where(RefAdvertisement.IsSha)] : [];
    }

    /// <summary>Replaces the file atomically, or deletes it when the history is complete.</summary>
    public static void Write(string gitDirectory, IReadOnlyCollection<string> commits)
    {
        var path = PathIn(gitDirectory);
        if (commits.Count == 0)
        {
            File.Delete(path);
            return;
        }

        File.WriteAllText(
            path + ".new",
            string.Concat(commits.Order(StringComparer.Ordinal).Select(sha => sha + "\n"))
        );
        File.Move(path + ".new", path, overwrite: true);
    }

    private static string PathIn(string gitDirectory) => Path.Combine(gitDirectory, "shallow");
}
