using GitOpsKafka.Reconciler.Git.History;

namespace GitOpsKafka.Tests.Support.Histories;

/// <summary>The content of one push. Immutable.</summary>
/// <param name="CommitCount">The number of commits in the first-parent history.</param>
internal sealed record Push(string Message, ImmutableSortedDictionary<string, string> Files, int CommitCount)
{
    public string Author { get; init; } = "Ada <ada@example.com>";

    /// <summary>Whether the commit does not descend from the previous head.</summary>
    public bool IsForced { get; init; }
}

/// <summary>An in-memory branch whose commits are read with the real parser and rules.</summary>
internal sealed class InMemoryRepository(TimeProvider clock)
{
    public const string Url = "https://git.example.com/platform.git";

    private readonly List<Push> _pushes = [];
    private readonly List<PastCommit> _commits = [];
    private readonly Dictionary<string, Revision> _revisions = new(StringComparer.Ordinal);

    public static ResourceKey Source { get; } = ResourceKey.Of("GitSource", "gitopskafka", "platform");

    public bool IsUnreachable { get; set; }

    /// <summary>In a full installation, the time between reading the head and the end of a fetch.</summary>
    public TimeSpan Latency { get; set; }

    public string Head => ShaOf(_pushes.Count);

    public int CommitCount => _pushes[^1].CommitCount;

    /// <summary>The files of the last push.</summary>
    public ImmutableSortedDictionary<string, string> Files => _pushes[^1].Files;

    public void Push(Push push)
    {
        var before = _pushes.Count == 0 ? push.Files.Clear() : Files;
        var changed = before.Except(push.Files).Concat(push.Files.Except(before)).Select(file => file.Key);
        _pushes.Add(push);
        var commit = new Commit(
            Source,
            Url,
            "main",
            Head,
            push.Author,
            push.Author,
            push.Message,
            clock.GetUtcNow(),
            0
        );
        _commits.Add(new PastCommit(commit, [.. changed]));
    }

    public Task TransferAsync(CancellationToken cancellationToken) => Task.Delay(Latency, clock, cancellationToken);

    public Push PushOf(string sha) => _pushes[(int)PushNumberOf(sha) - 1];

    /// <summary>Returns a commit and its ancestors, newest first.</summary>
    public ImmutableArray<PastCommit> HistoryOf(string sha) => [.. _commits.Take((int)PushNumberOf(sha)).Reverse()];

    /// <summary>Returns the revision of a commit as it was pushed. Its sequence number is 0.</summary>
    public Revision RevisionOf(string sha)
    {
        if (!_revisions.TryGetValue(sha, out var revision))
            _revisions[sha] = revision = Read(sha);
        return revision;
    }

    /// <summary>
    /// Returns the number of the push that added the commit, or 0 for null. It gives the true order of commits,
    /// regardless of the sequence numbers that the reconciler assigns.
    /// </summary>
    public static long PushNumberOf(string? sha) => sha is null ? 0 : Convert.ToInt64(sha[..8], 16);

    private static string ShaOf(int number) => $"{number:x8}{new string('0', 32)}";

    private Revision Read(string sha)
    {
        var history = HistoryOf(sha);
        var files = PushOf(sha)
            .Files.Select(file =>
                ManifestParser.Parse(file.Key, Encoding.UTF8.GetBytes(file.Value), ManifestLimits.Default)
            );
        return RevisionReader.Read(history[0].Commit, files) with { History = history };
    }
}

/// <summary>
/// The branch as one incarnation of the reconciler reads it. The product's own code assigns the sequence numbers.
/// </summary>
internal sealed class RepositorySource(InMemoryRepository repository, RevisionSequence sequence) : IDesiredSource
{
    private Revision? _lastRevision;
    private Revision? _lastUsable;

    public ResourceKey Key => InMemoryRepository.Source;

    public Task<Revision> ReadAsync(CancellationToken cancellationToken)
    {
        if (repository.IsUnreachable)
            return Task.FromException<Revision>(
                new DesiredSourceException("Unreachable", "the repository did not respond")
            );
        if (_lastRevision?.Commit.Sha != repository.Head)
        {
            var revision = repository.RevisionOf(repository.Head);
            _lastRevision = revision with
            {
                Commit = revision.Commit with { Sequence = sequence.Next(repository.Head, repository.CommitCount) },
                LastValid = revision.IsValid ? null : _lastUsable,
            };
            _lastUsable = _lastRevision.IsValid ? _lastRevision : _lastUsable;
        }

        return Task.FromResult(_lastRevision!);
    }
}
