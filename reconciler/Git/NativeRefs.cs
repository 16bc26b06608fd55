using GitOpsKafka.Clients.Git;
using GitOpsKafka.Reconciler.Git.Fetching;
using LibGit2Sharp;

namespace GitOpsKafka.Reconciler.Git;

/// <summary>Lists the references of a repository on this machine. Blocks.</summary>
internal static class NativeRefs
{
    /// <exception cref="DesiredSourceException">The repository cannot be reached or read.</exception>
    public static RemoteRefs List(GitUrl url)
    {
        try
        {
            Reference[] refs = [.. Repository.ListRemoteReferences(url.Text)];
            return new RemoteRefs(
                refs.OfType<DirectReference>()
                    .ToDictionary(reference => reference.CanonicalName, reference => reference.TargetIdentifier),
                HeadOf(refs)
            );
        }
        catch (LibGit2SharpException failure)
        {
            throw GitFailure.Translate(failure, url);
        }
        catch (InvalidOperationException failure)
        {
            // LibGit2Sharp 0.32 fails to list any references if a symbolic reference has no target.
            throw new DesiredSourceException(
                GitReason.BranchNotFound,
                $"{url.Text}: HEAD or another symbolic reference points to a branch that does not exist: "
                    + "fix it with git symbolic-ref",
                failure
            );
        }
    }

    private static string? HeadOf(Reference[] refs) =>
        refs.OfType<SymbolicReference>()
            .FirstOrDefault(reference => reference.CanonicalName == "HEAD")
            ?.TargetIdentifier;
}
