using GitOpsKafka.Clients.Git;
using LibGit2Sharp;

namespace GitOpsKafka.Reconciler.Git;

/// <summary>
/// Translates libgit2 failures to reasons and remedies. Most failures have only a message, so they are matched against
/// the texts of libgit2 1.8 (https://github.com/libgit2/libgit2/tree/v1.8.4/src/libgit2/transports).
/// </summary>
internal static class GitFailure
{
    private const string OtherOwner = "is not owned by current user";

    private static readonly (string Text, string Reason, string Remedy)[] KnownFailures =
    [
        // libgit2 reports this for a path that is not a folder. Options validation has already rejected other
        // protocols.
        ("unsupported URL protocol", GitReason.RepositoryNotFound, "check that the folder exists and is readable"),
        ("failed to resolve path", GitReason.RepositoryNotFound, "check that the folder exists and is readable"),
        ("could not find repository", GitReason.RepositoryNotFound, "check that the folder is a Git repository"),
        (OtherOwner, GitReason.RepositoryUnreadable, "add the folder to safe.directory in the Git configuration"),
    ];

    /// <summary>
    /// Returns whether the tracked repository caused the failure, so that a new local copy would not help.
    /// </summary>
    public static bool IsRemote(LibGit2SharpException failure) => Find(failure) is not null;

    /// <summary>Returns whether libgit2 rejected a repository because it belongs to another user.</summary>
    public static bool IsOtherOwner(LibGit2SharpException failure) =>
        failure.Message.Contains(OtherOwner, StringComparison.OrdinalIgnoreCase);

    public static DesiredSourceException TooLarge(GitUrl url, long maxBytes) =>
        new(
            GitReason.RepositoryTooLarge,
            $"{url.Text}: the fetch exceeded {maxBytes} bytes, which is MaxFetchBytes or a quarter of the free disk "
                + "space: raise MaxFetchBytes, expand the volume of CacheDirectory, or move large files "
                + "out of the branch"
        );

    public static DesiredSourceException CommitNotFound(GitUrl url, string sha) =>
        new(GitReason.CommitNotFound, $"{url.Text}: there is no commit {sha}: push it, or correct Commit");

    public static DesiredSourceException Translate(LibGit2SharpException failure, GitUrl url)
    {
        var (_, reason, remedy) = Find(failure)
            ?? ("", GitReason.RepositoryUnreadable, "check the integrity of the repository with git fsck");
        // The message of libgit2 is safe to show, because a validated URL contains no credentials.
        return new DesiredSourceException(
            reason,
            $"{url.Text}: {failure.Message.Trim().TrimEnd('.')}: {remedy}",
            failure
        );
    }

    private static (string Text, string Reason, string Remedy)? Find(LibGit2SharpException failure)
    {
        foreach (var known in KnownFailures)
        {
            if (failure.Message.Contains(known.Text, StringComparison.OrdinalIgnoreCase))
                return known;
        }

        return null;
    }
}
