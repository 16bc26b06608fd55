using GitOpsKafka.Clients.Git;
using GitOpsKafka.Reconciler.Git.History;
using GitOpsKafka.Reconciler.Git.Protocol;
using LibGit2Sharp;
using Commit = LibGit2Sharp.Commit;
using GitRefs = GitOpsKafka.Core.Planning.Commits.GitRefs;

namespace GitOpsKafka.Reconciler.Git.Fetching;

/// <summary>
/// Fetches one tip into the local copy. The first fetch from a server is shallow, and later ones transfer only
/// new objects. Blocks, and ends soon after the token is canceled.
/// </summary>
/// <param name="server">Null for a repository on this machine, which libgit2 copies with its whole history.</param>
internal sealed class TipFetch(GitUrl url, UploadPackClient? server, CancellationToken cancellationToken)
{
    private const string Origin = "origin";

    // Holds the commit of a tip that is not a branch, so that the next fetch offers it to the server.
    private const string DetachedReference = $"refs/remotes/{Origin}/HEAD";

    // Ancestors are offered too, so that the server finds a common commit after a force push.
    private const int MaxHaves = 32;

    /// <param name="depth">How many commits of history are needed; 0 for all.</param>
    /// <returns>The object at the tip, which may be newer than the one that was advertised.</returns>
    /// <exception cref="DesiredSourceException">The server or the connection failed.</exception>
    /// <exception cref="LibGit2SharpException">The local copy is damaged.</exception>
    public string Run(LocalCopy copy, RemoteTip tip, int depth, long maxBytes)
    {
        if (tip.IsBranch)
            return FetchBranch(copy, tip, depth, maxBytes);
        if (!Contains(copy, tip.Sha))
            FetchDetached(copy, tip, depth, maxBytes);
        using var repository = copy.Open();
        repository.Refs.Add(DetachedReference, tip.Peel(repository).Id, allowOverwrite: true);
        return tip.Sha;
    }

    /// <summary>Fetches more history of a tip. The copy of a repository on this machine already has all.</summary>
    public void Deepen(LocalCopy copy, RemoteTip tip, int depth, long maxBytes)
    {
        if (server is not null)
            Download(copy, [tip.Sha], depth, maxBytes);
    }

    private static bool Contains(LocalCopy copy, params string[] objects)
    {
        using var repository = copy.Open();
        return Array.TrueForAll(objects, sha => repository.ObjectDatabase.Contains(new ObjectId(sha)));
    }

    private string FetchBranch(LocalCopy copy, RemoteTip tip, int depth, long maxBytes)
    {
        using var repository = copy.Open();
        var reference = $"refs/remotes/{Origin}/{tip.Name}";
        if (repository.Refs[reference]?.TargetIdentifier == tip.Sha && repository.Lookup<Commit>(tip.Sha) is not null)
            return tip.Sha;
        if (server is null)
        {
            CopyLocal(repository, $"+refs/heads/{tip.Name}:{reference}", maxBytes);
            return repository.Refs[reference]?.TargetIdentifier
                ?? throw new DesiredSourceException(
                    GitReason.BranchNotFound,
                    $"{url.Text}: branch \"{tip.Name}\" was deleted: push it, or set Branch"
                );
        }

        Download(copy, [tip.Sha], depth, maxBytes);
        // The reference moves last, so an interrupted fetch is repeated.
        repository.Refs.Add(reference, new ObjectId(tip.Sha), allowOverwrite: true);
        return tip.Sha;
    }

    private void FetchDetached(LocalCopy copy, RemoteTip tip, int depth, long maxBytes)
    {
        var isPinned = tip.Name == tip.Sha;
        if (server is null)
        {
            using var repository = copy.Open();
            var refspec = isPinned ? "+refs/*:refs/gitopskafka/all/*" : $"+{tip.Name}:refs/gitopskafka/copied";
            CopyLocal(repository, refspec, maxBytes);
        }
        else if (isPinned)
        {
            FetchCommit(copy, tip.Sha, depth, maxBytes);
        }
        else
        {
            Download(copy, [tip.Sha], depth, maxBytes);
        }

        if (isPinned && !Contains(copy, tip.Sha))
            throw GitFailure.CommitNotFound(url, tip.Sha);
    }

    /// <summary>By default, Git serves only the objects that it advertises, so their history is searched.</summary>
    private void FetchCommit(LocalCopy copy, string sha, int depth, long maxBytes)
    {
        var (refs, capabilities, _) = server!.List();
        string[] tips = [.. refs.Branches.Values.Union(refs.Tags.Select(tag => refs.All[GitRefs.TagPrefix + tag]))];
        if (capabilities.Contains("allow-reachable-sha1-in-want") || tips.Contains(sha, StringComparer.Ordinal))
        {
            try
            {
                Download(copy, [sha], depth, maxBytes);
                return;
            }
            catch (DesiredSourceException failure)
                when (failure.Message.Contains("not our ref", StringComparison.Ordinal))
            {
                throw GitFailure.CommitNotFound(url, sha);
            }
        }

        foreach (var step in FetchDepth.StepsFrom(depth))
        {
            var isComplete = ShallowFile.Read(copy.Directory).Length == 0 && Contains(copy, tips);
            if (tips.Length == 0 || isComplete || Contains(copy, sha))
                return;
            Download(copy, tips, step, maxBytes);
        }
    }

    private void Download(LocalCopy copy, string[] wants, int depth, long maxBytes)
    {
        using var repository = copy.Open();
        var request = NewRequest(repository, server!.List(), wants[0], depth) with { OtherWants = wants[1..] };
        // The pack is indexed after the download: SSH has no flow control, and a slow indexer would look like a stall.
        using var pack = copy.CreateDownloadFile();
        var shallow = server.Fetch(request, pack, maxBytes);
        PackIndexer.Add(copy.Directory, pack, cancellationToken);
        ShallowFile.Write(copy.Directory, shallow);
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
        return FirstParentCounter.Walk(copy, tip).Take(MaxHaves).Select(commit => commit.Sha);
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
