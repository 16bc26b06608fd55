using GitOpsKafka.Cli.Commands;
using GitOpsKafka.Cli.Desired;
using LibGit2Sharp;

namespace GitOpsKafka.Cli.Offline;

/// <summary>
/// Finds and reads the commit that <c>plan --base</c> treats as applied. It starts at the merge base, because against
/// the tip, a branch would appear to revert every commit that it lacks. An instance reads one base.
/// </summary>
internal sealed class BaseReader(CliServices services, PlanRequest request)
{
    /// <summary>How many commits are tried in the search for a valid one.</summary>
    private const int MaxCommits = 20;

    private readonly List<string> _unchecked = [];

    /// <summary>Rejects the input and the flags that <c>--base</c> cannot honor.</summary>
    public static void CheckRequest(CliServices services, PlanRequest request)
    {
        if (
            request.WithKafka
            || request.TrustsRestoreStorage
            || request.TrustsConnectorConfig
            || request.KafkaBootstrap.Count > 0
            || request.Kubernetes is not { Kubeconfig: null, Context: null }
        )
        {
            throw new CommandException(
                "--base contacts no server, so it cannot be used with --with-kafka, --kafka-bootstrap, --kubeconfig, "
                    + "--context or a --trust flag; omit --base for a live plan"
            );
        }

        if (request.Paths.Any(path => path == ManifestFiles.StandardInput || File.Exists(services.FullPath(path))))
        {
            throw new CommandException(
                "--base cannot be used with a file or standard input (-); pass the directory that the source tracks"
            );
        }
    }

    /// <param name="planned">The manifests that will be compared with the base.</param>
    /// <param name="isPlannedValid">Whether those manifests are valid without a tolerated violation.</param>
    /// <exception cref="CommandException">The base does not exist, is unrelated, or has no valid commit.</exception>
    public PlanBase Read(ManifestInput planned, bool isPlannedValid, CancellationToken cancellationToken)
    {
        try
        {
            var settings = new ReadSettings(request.Namespace, request.Helm);
            using var files = CommittedFiles.Open(services, settings, request.Paths, request.Base!, "--base");
            if (files.Outside is { } outside)
            {
                throw new CommandException(
                    $"--base {request.Base}: {outside} is outside the repository or behind a symbolic link; "
                        + "pass the real paths of directories in one repository"
                );
            }

            var common = ReadMergeBase(files, cancellationToken);
            var (revision, hasViolations) = FindValid(files, common, isPlannedValid, cancellationToken);
            foreach (var path in files.Missing)
            {
                _unchecked.Add(
                    $"commit {revision.Commit.ShortSha} has no directory {path}, so its resources count as new; "
                        + "if the directory was moved, pass one that contains both locations"
                );
            }

            var state = Assume(revision, planned, hasViolations, cancellationToken);
            return new PlanBase($"commit {revision.Commit.ShortSha} of {request.Base}", revision, state, _unchecked)
            {
                Previous = FindPrevious(files, planned, cancellationToken),
                History = ReadHistory(files, revision, planned, cancellationToken),
            };
        }
        catch (LibGit2SharpException failure)
        {
            throw new CommandException(
                $"--base {request.Base}: {failure.Message}; use a clone that is neither shallow nor partial",
                failure
            );
        }
    }

    private ManifestInput ReadMergeBase(CommittedFiles files, CancellationToken cancellationToken)
    {
        var tipSha = files.Sha;
        var tip = files.ReadExisting(cancellationToken);
        if (!files.TryMoveToMergeBase(request.Revision))
        {
            throw new CommandException(
                $"--base {request.Base}: it has no common ancestor with {request.Revision ?? "HEAD"}; "
                    + (files.IsShallow ? CommittedFiles.ShallowRemedy : "pass the target branch of the change")
            );
        }

        if (files.Sha == tipSha)
            return tip;
        var common = files.ReadExisting(cancellationToken);
        if (!HashesOf(tip).SetEquals(HashesOf(common)))
        {
            _unchecked.Add(
                $"{request.Base} has newer changes of the manifests, which can alter the result; "
                    + "merge it into this branch, and plan again"
            );
        }

        return common;
    }

    /// <summary>
    /// The reconciler rejects a commit that has errors, and keeps the last valid one active. A violation that the
    /// parent commit has too is either live and tolerated, or has caused the rejection of both. For manifests that fix
    /// the violation, the plan assumes the rejection, because the fix would then release every change in between.
    /// </summary>
    private (Revision Revision, bool HasViolations) FindValid(
        CommittedFiles files,
        ManifestInput input,
        bool isPlannedValid,
        CancellationToken cancellationToken
    )
    {
        string? rejection = null;
        Revision? tolerated = null;
        List<string> toleratedNotices = [];
        for (var count = 0; count < MaxCommits; count++)
        {
            var commit = files.Commit(request.Source);
            var strict = DesiredRevision.Of(input, commit);
            if (strict.IsValid)
            {
                _unchecked.AddRange(DescribeSkipped(rejection));
                return (strict, false);
            }

            var hasParent = files.TryMoveToParent();
            var earlier = hasParent ? files.ReadExisting(cancellationToken) : input;
            if (tolerated is null)
            {
                var lenient = DesiredRevision.Of(input, commit, live: DesiredRevision.AsApplied(earlier.Files));
                var error = input.Locate((lenient.IsValid ? strict : lenient).Errors[0]);
                if (lenient.IsValid)
                {
                    tolerated = lenient;
                    toleratedNotices.AddRange(DescribeSkipped(rejection));
                    toleratedNotices.Add(
                        $"commit {commit.ShortSha} has {Print.Count(strict.Errors.Length, "rule violation")} that the "
                            + $"reconciler accepts only in live resources, such as {error}"
                    );
                }

                rejection ??= $"commit {commit.ShortSha} has errors ({error})";
            }

            // Against a commit from before the first manifest, every resource would be new and have no risk.
            if (!hasParent || (tolerated is not null && (!isPlannedValid || HashesOf(earlier).Count == 0)))
                break;
            input = earlier;
        }

        if (tolerated is null)
        {
            var remedy = files.IsShallow
                ? CommittedFiles.ShallowRemedy
                : "pass the commit that the reconciler last applied";
            throw new CommandException(
                $"--base {request.Base}: {rejection}, and no valid commit was found before it; {remedy}"
            );
        }

        _unchecked.AddRange(toleratedNotices);
        files.MoveTo(tolerated.Commit.Sha);
        return (tolerated, true);
    }

    private Revision? FindPrevious(CommittedFiles files, ManifestInput planned, CancellationToken cancellationToken)
    {
        var hashes = HashesOf(files.ReadExisting(cancellationToken));
        if (hashes.SetEquals(HashesOf(planned)))
            return null;
        for (var count = 0; count < MaxCommits && files.TryMoveToParent(); count++)
        {
            var input = files.ReadExisting(cancellationToken);
            if (hashes.SetEquals(HashesOf(input)))
                continue;
            var previous = DesiredRevision.Of(input, files.Commit(request.Source));
            return previous.IsValid ? previous : null;
        }

        return null;
    }

    private BaseHistory ReadHistory(
        CommittedFiles files,
        Revision applied,
        ManifestInput planned,
        CancellationToken cancellationToken
    )
    {
        files.MoveTo(applied.Commit.Sha);
        if (files.Missing.Any())
            return BaseHistory.Unread;
        var input = files.ReadExisting(cancellationToken);
        // The age of a file is known only relative to the base, so it says nothing about an older commit.
        var ignored = files
            .FindIgnored(applied, input, cancellationToken)
            .RemoveAll(manifest => manifest.AcceptsEvidence);
        if (ignored.IsEmpty && HashesOf(planned).SetEquals(HashesOf(input)))
            return BaseHistory.Unread;
        return BaseHistory.Read(files, request.Source, cancellationToken) with { Ignored = ignored };
    }

    private static string[] DescribeSkipped(string? rejection) =>
        rejection is null ? [] : [$"{rejection}, so the plan assumes that the last valid commit before it is active"];

    private ObservedState Assume(
        Revision revision,
        ManifestInput planned,
        bool hasViolations,
        CancellationToken cancellationToken
    )
    {
        try
        {
            return AssumedState.Of(revision, HashesOf(planned), services.Time, cancellationToken);
        }
        catch (Exception failure)
            when (failure is KubernetesApiException || (hasViolations && failure is not OperationCanceledException))
        {
            // The renderers rely on the rules, so they can fail in any way for a resource that violates one.
            throw new CommandException(
                $"--base {request.Base}: commit {revision.Commit.ShortSha} cannot have been applied "
                    + $"({failure.Message}); pass the commit that the reconciler last applied",
                failure
            );
        }
    }

    private static HashSet<string> HashesOf(ManifestInput input) =>
        [.. input.Files.SelectMany(file => file.Resources).Select(desired => desired.Hash)];
}
