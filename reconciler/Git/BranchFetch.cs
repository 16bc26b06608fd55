using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Reconciler.Git.Protocol;
using LibGit2Sharp;

namespace GitOpsKafka.Reconciler.Git;

/// <summary>
/// Fetches one branch into the local copy. The first fetch from a server is shallow, and later ones transfer only
/// new objects. Blocks, and ends soon after the token is canceled.
/// </summary>
/// <param name="server">Null for a repository on this machine, which libgit2 copies with its whole history.</param>
internal sealed class BranchFetch(GitUrl url, UploadPackClient? server, CancellationToken cancellationToken)
{
    private const string Origin = "origin";

    // Ancestors are offered too, so that the server finds a common commit after a force push.
    private const int MaxHaves = 32;

    /// <param name="depth">How many commits of history are needed; 0 for all.</param>
    /// <returns>The commit at the tip, which may be newer than the one that was advertised.</returns>
    /// <exception cref="DesiredSourceException">The server or the connection failed.</exception>
    /// <exception cref="LibGit2SharpException">The local copy is damaged.</exception>
    public string Run(LocalCopy copy, BranchTip tip, int depth, long maxBytes)
    {
        using var repository = copy.Open();
        var reference = $"refs/remotes/{Origin}/{tip.Branch}";
        if (repository.Refs[reference]?.TargetIdentifier == tip.Sha && repository.Lookup<Commit>(tip.Sha) is not null)
            return tip.Sha;
        if (server is null)
        {
            CopyLocal(repository, $"+refs/heads/{tip.Branch}:{reference}", maxBytes);
            return repository.Refs[reference]?.TargetIdentifier
                ?? throw new DesiredSourceException(
                    GitReason.BranchNotFound,
                    $"{url.Text}: branch \"{tip.Branch}\" was deleted: push it, or set Branch"
                );
        }

        // The pack is indexed after the download: SSH has no flow control, and a slow indexer would look like a stall.
        using var pack = copy.CreateDownloadFile();
        var shallow = server.Fetch(NewRequest(repository, server.List(), tip.Sha, depth), pack, maxBytes);
        PackIndexer.Add(copy.Directory, pack, cancellationToken);
        ShallowFile.Write(copy.Directory, shallow);
        // The reference moves last, so an interrupted fetch is repeated.
        repository.Refs.Add(reference, new ObjectId(tip.Sha), allowOverwrite: true);
        return tip.Sha;
    }

    private static FetchRequest NewRequest(Repository copy, RefAdvertisement advertisement, string want, int depth)
    {
        var haves = copy
            .Refs.FromGlob($"refs/remotes/{Origin}/*")
            .ToList()
            .SelectMany(reference => FirstParents(copy, reference.TargetIdentifier))
            .ToList();
        var shallow = ShallowFile.Read(copy.Info.Path);
        if (!advertisement.Capabilities.Contains("shallow"))
            return new FetchRequest(want, shallow.Length == 0 ? haves : [], [], Depth: null);
        // A complete copy stays complete. A shallow copy always needs a depth: without one, the merge of an old branch
        // would bring the whole history.
        var isComplete = shallow.Length == 0 && (haves.Count > 0 || depth == 0);
        if (isComplete && !advertisement.IsShallow)
            return new FetchRequest(want, haves, [], Depth: null);
        return new FetchRequest(want, haves, shallow, depth == 0 ? int.MaxValue : depth);
    }

    private static IEnumerable<string> FirstParents(Repository copy, string sha)
    {
        var tip = copy.Lookup<Commit>(sha) ?? throw new NotFoundException($"commit {sha} is missing");
        var filter = new CommitFilter
        {
            IncludeReachableFrom = tip,
            FirstParentOnly = true,
            SortBy = CommitSortStrategies.None,
        };
        return copy.Commits.QueryBy(filter).Take(MaxHaves).Select(commit => commit.Sha);
    }

    private void CopyLocal(Repository copy, string refspec, long maxBytes)
    {
        var isTooLarge = false;
        var options = new FetchOptions
        {
            TagFetchMode = TagFetchMode.None,
            OnProgress = _ => !cancellationToken.IsCancellationRequested,
            OnTransferProgress = progress =>
            {
                isTooLarge |= progress.ReceivedBytes > maxBytes;
                return !isTooLarge && !cancellationToken.IsCancellationRequested;
            },
        };
        try
        {
            // LibGit2Sharp 0.32 fetches only from a named remote.
            if (copy.Network.Remotes[Origin] is null)
                copy.Network.Remotes.Add(Origin, url.Text);
            Commands.Fetch(copy, Origin, [refspec], options, logMessage: null);
        }
        catch (LibGit2SharpException) when (cancellationToken.IsCancellationRequested)
        {
            throw new OperationCanceledException(cancellationToken);
        }
        catch (LibGit2SharpException) when (isTooLarge)
        {
            throw GitFailure.TooLarge(url, maxBytes);
        }
        catch (LibGit2SharpException failure) when (GitFailure.IsRemote(failure))
        {
            throw GitFailure.Translate(failure, url);
        }

        // libgit2 does not carry over the boundary of a shallow clone, such as the checkout of a CI job.
        var isFileUrl = url.Text.Contains("://", StringComparison.Ordinal);
        using var origin = new Repository(isFileUrl ? new Uri(url.Text).LocalPath : url.Text);
        ShallowFile.Write(copy.Info.Path, ShallowFile.Read(origin.Info.Path));
    }
}
