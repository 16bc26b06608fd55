using System.Diagnostics;
using GitOpsKafka.Clients.Tracing;
using GitOpsKafka.Reconciler.Files;
using GitOpsKafka.Reconciler.Git.Fetching;
using GitOpsKafka.Reconciler.Git.History;
using GitOpsKafka.Reconciler.Git.Signing;
using GitOpsKafka.Reconciler.Rendering;
using LibGit2Sharp;
using Commit = LibGit2Sharp.Commit;
using FollowedCommit = GitOpsKafka.Core.Planning.Commits.Commit;

namespace GitOpsKafka.Reconciler.Git;

/// <summary>Converts a commit in the local copy to a <see cref="Revision"/>. Not thread-safe.</summary>
internal sealed class CommitReader(
    ResourceKey source,
    string repositoryUrl,
    GitSourceOptions options,
    ManifestReading reading,
    RevisionSequence sequence,
    ILogger logger
)
{
    private const int MaxMessageLength = 4096;

    /// <summary>
    /// The maximum length of an author or committer. Git does not limit these fields, and every event of the commit
    /// contains both.
    /// </summary>
    private const int MaxPersonLength = 256;

    /// <summary>
    /// The maximum number of commits that are searched for the active commit when the newest one has errors.
    /// </summary>
    private const int MaxFallbackCommits = 100;

    private readonly SourceReader _files = new(options, reading);
    private readonly FolderCache _folders = new(2 * options.MaxFiles);
    private readonly IgnoredFiles _ignored = new(options);
    private readonly FirstParentCounter _commitCounter = new();
    private readonly HistoryReader _history = new();
    private readonly RemovalHistory _removals = new(options);
    private readonly RemovedRequests _requests = new(options);
    private Revision? _lastUsable;
    private string? _lastUsedSha;
    private Revision? _previous;
    private volatile bool _isRetryable;

    /// <summary>
    /// The keys that may sign commits; null if signatures are not verified. Setting the property causes the active
    /// commit to be verified again too.
    /// </summary>
    public CommitSigners? Signers
    {
        get;
        set
        {
            field = value;
            _lastUsable = null;
        }
    }

    /// <summary>
    /// Whether the last read failed to render for a temporary reason, such as a timeout or a missing tool. The same
    /// commit must then be read again.
    /// </summary>
    public bool IsRetryable => _isRetryable;

    /// <summary>Stops a running render when the source is closed.</summary>
    public CancellationToken ClosingToken { get; init; }

    public required RollbackGuard Guard { get; init; }

    public Revision Read(Repository repository, RemoteTip tip)
    {
        var isRetry = _isRetryable;
        _isRetryable = false;
        var revision = ReadHead(repository, tip);
        if (revision.IsValid)
        {
            revision = _requests.MarkReturned(revision, repository) with
            {
                Replaces = Guard.FindReplaced(repository, tip),
            };
            Guard.Accept(repository, tip);
        }

        _lastUsable = revision.IsValid ? revision : _lastUsable ?? ReadLastActive(repository, tip);
        _lastUsedSha = _lastUsable?.Commit.Sha ?? _lastUsedSha;
        _files.EvictUnusedRenders();
        if (!revision.IsValid)
            revision = revision with { LastValid = _lastUsable };
        // A retry with the same result returns the same object, so that the rejection is not reported again.
        if (!isRetry || !IsSameRejection(_previous, revision))
            _previous = revision;
        return _previous!;
    }

    /// <summary>Parses the plain files of a commit for a later read. It runs no tool and validates nothing.</summary>
    public void Parse(Repository repository, Commit commit) =>
        _files.Read([CommitEntry.Folder(repository, commit, options.Path, _folders)], isTrusted: false, ClosingToken);

    /// <summary>Adds the commit to a failure, so that the failure can be reported on that commit.</summary>
    private Revision ReadHead(Repository repository, RemoteTip tip)
    {
        try
        {
            return ReadCommit(repository, tip);
        }
        catch (DesiredSourceException failure)
        {
            throw new DesiredSourceException(failure.Reason, failure.Message, failure)
            {
                Commit = Describe(tip.Peel(repository), tip.Name, number: 0),
            };
        }
    }

    private static bool IsSameRejection(Revision? previous, Revision revision) =>
        previous is { IsValid: false }
        && previous.Commit == revision.Commit
        && previous.Errors.SequenceEqual(revision.Errors)
        && ReferenceEquals(previous.LastValid, revision.LastValid);

    /// <summary>
    /// Reads the commit that was active before a restart or a change of the signers. No other ancestor may take its
    /// place: a later one may be the middle of a push, which was never the head of the branch, and an earlier one would
    /// revert the changes since.
    /// </summary>
    /// <returns>Null if that commit is unknown, is unavailable or is no longer valid.</returns>
    private Revision? ReadLastActive(Repository repository, RemoteTip tip)
    {
        var isOnActiveBranch = tip.IsBranch && Guard.Check(repository, tip) is null;
        var active = isOnActiveBranch ? FindActiveAncestor(repository, tip) : Guard.FindActive(repository);
        if (active is null || active == tip)
            return null;
        return TryRead(repository, active) is { IsValid: true } revision ? revision : null;
    }

    /// <returns>Null if the last active commit is no first-parent ancestor of the branch.</returns>
    private RemoteTip? FindActiveAncestor(Repository repository, RemoteTip tip)
    {
        var history = FirstParentCounter.Walk(repository, tip.Peel(repository)).Take(MaxFallbackCommits).ToList();
        var lastUsedSha = _lastUsedSha ?? sequence.LastUsedSha;
        if (lastUsedSha is not null && !history.Exists(ancestor => ancestor.Sha == lastUsedSha))
            return null;
        // The live resources do not record a commit that only deleted some, and the status can be outdated.
        var reportedSha = _lastUsedSha is null ? sequence.LastReportedSha : null;
        var active = history.Find(ancestor => ancestor.Sha == lastUsedSha || ancestor.Sha == reportedSha);
        return active is null ? null : tip with { Sha = active.Sha };
    }

    /// <summary>Reads a commit. Returns null if the commit predates the source's folder.</summary>
    private Revision? TryRead(Repository repository, RemoteTip tip)
    {
        try
        {
            return ReadCommit(repository, tip);
        }
        catch (DesiredSourceException)
        {
            return null;
        }
    }

    private Revision ReadCommit(Repository repository, RemoteTip tip)
    {
        var started = Stopwatch.GetTimestamp();
        var commit = tip.Peel(repository);
        var folder = CommitEntry.Folder(repository, commit, options.Path, _folders);
        var unsigned = Signers?.FindProblem(repository, tip, options.Commit);
        var content = Render(folder, isTrusted: unsigned is null, commit.Sha);
        _isRetryable |= content.IsRetryable;
        List<ManifestError> errors = [.. content.Errors];
        if (unsigned is not null)
            errors.Add(GitRule.At(".", GitRule.Unsigned, unsigned));
        var tag = tip.Tag is null ? null : $"{tip.Tag} {tip.Sha}";
        var number = sequence.Next(commit.Sha, _commitCounter.Count(repository, commit), tag);
        var commitInfo = Describe(commit, tip.Name, number);
        using var span = Spans.StartChild("validate");
        var revision = LocateErrors(reading.Assemble(commitInfo, content.Files), content.Renders);
        if (Guard.Check(repository, tip) is { } rollback && !Guard.IsHarmlessStart(repository, tip, revision))
            errors.Add(rollback);
        revision = AddProblems(revision, errors, content.Warnings);
        span?.SetTag(SpanTags.Commit, commit.Sha)
            .SetTag("gitopskafka.resources", revision.Resources.Count)
            .SetTag("gitopskafka.errors", revision.Errors.Length);
        if (!revision.IsValid)
            span?.Fail(revision.Errors[0].RuleId);
        else
            revision = AddHistoryAndIgnored(revision, repository, commit, folder, content);
        logger.CommitRead(
            repositoryUrl,
            commitInfo.Sha,
            tip.Name,
            commitInfo.Sequence,
            content.Files.Count,
            content.Parsed,
            Stopwatch.GetElapsedTime(started).TotalMilliseconds
        );
        if (revision.Skipped > 0)
            logger.DocumentsSkipped(repositoryUrl, revision.Skipped, commitInfo.Sha);
        return revision;
    }

    private Revision AddHistoryAndIgnored(
        Revision revision,
        Repository repository,
        Commit commit,
        RepositoryEntry folder,
        SourceContent content
    )
    {
        var ignored = _ignored.Scan(content.Ignored, content.Renders, content.Files.SelectMany(file => file.Hidden));
        var edits = new EditReader(repository, folder.Path, options);
        var commits = _history.Read(
            repository,
            commit,
            past => Describe(past, revision.Commit.Branch, number: 0),
            edits
        );
        var history = new SourceHistory(repository, commits, folder.Root, [folder.Path])
        {
            Verify = past => Signers?.Verify(repository, past) != false,
        };
        if ((_lastUsedSha ?? sequence.LastUsedSha) is { } applied && content.Renders.Count > 0)
        {
            var reader = new RenderedEditReader(repository, options, (past, marker) =>
                history.Verify(past) ? _files.Render(marker, ClosingToken) : null
            );
            commits = reader.AddEdits(commits, applied, content.Renders.Select(render => render.Job));
        }

        return revision with
        {
            Ignored = _removals.AddEvidence(ignored, history, content.Renders, ClosingToken),
            History = commits,
        };
    }

    private SourceContent Render(RepositoryEntry folder, bool isTrusted, string sha)
    {
        using var span = Spans.StartChild("render");
        var content = _files.Read([folder], isTrusted, ClosingToken);
        span?.SetTag(SpanTags.Commit, sha).SetTag("gitopskafka.files", content.Files.Count);
        if (content.Errors is [var first, ..])
            span?.Fail(first.RuleId);
        return content;
    }

    private FollowedCommit Describe(Commit commit, string branch, long number) =>
        new(
            source,
            repositoryUrl,
            branch,
            commit.Sha,
            FormatPerson(commit.Author),
            FormatPerson(commit.Committer),
            Truncate(commit.Message, MaxMessageLength),
            commit.Committer.When,
            number
        );

    private static string FormatPerson(Signature signature) =>
        Truncate($"{signature.Name} <{signature.Email}>", MaxPersonLength);

    private static string Truncate(string value, int maxLength)
    {
        var text = value.TrimEnd();
        // Do not split a surrogate pair, because half of a pair cannot be encoded as UTF-8.
        return text.Length <= maxLength
            ? text
            : text[..(char.IsHighSurrogate(text[maxLength - 1]) ? maxLength - 1 : maxLength)];
    }

    private static Revision LocateErrors(Revision revision, IReadOnlyList<RenderedFolder> renders)
    {
        if (renders.Count == 0)
            return revision;
        return revision with { Errors = Locate(revision.Errors), Warnings = Locate(revision.Warnings) };

        ImmutableArray<ManifestError> Locate(ImmutableArray<ManifestError> errors) =>
            ManifestErrors.Merge([], [.. errors.Select(error => RenderedFolder.Locate(error, renders))]);
    }

    // A revision is accepted or rejected as a whole, so a repository error rejects it like any error in the YAML.
    private static Revision AddProblems(
        Revision revision,
        List<ManifestError> errors,
        IReadOnlyList<ManifestError> warnings
    ) =>
        revision with
        {
            Resources = errors.Count > 0 ? revision.Resources.Clear() : revision.Resources,
            Errors = ManifestErrors.Merge(revision.Errors, errors),
            Warnings = ManifestErrors.Merge(revision.Warnings, warnings),
        };
}
