using GitOpsKafka.Reconciler.Git;
using GitOpsKafka.Reconciler.Git.History;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace GitOpsKafka.Tests.Support.Git;

/// <summary>
/// Wraps a Git source whose parser keeps the text of each file, and records what the source parses and logs.
/// </summary>
internal sealed class GitSourceFixture : IDisposable
{
    private readonly TemporaryFolder _cache = new();
    private readonly Dictionary<ManifestFile, string> _texts = [];

    public GitSourceFixture(
        string url,
        Action<GitSourceOptions>? configure = null,
        long minSequence = 0,
        string? lastUsedCommit = null,
        string? reportedCommit = null
    )
    {
        var options = new GitSourceOptions { Url = url, CacheDirectory = _cache.Path };
        configure?.Invoke(options);
        Sequence = new RevisionSequence { LastReportedSha = reportedCommit };
        Sequence.RaiseTo(minSequence, lastUsedCommit);
        Source = new GitDesiredSource(
            Options.Create(options),
            new ManifestReading(Assemble) { Parse = Parse },
            Sequence,
            TimeProvider.System,
            Log
        );
    }

    public GitDesiredSource Source { get; }

    public RevisionSequence Sequence { get; }

    public MemoryLog<GitDesiredSource> Log { get; } = new();

    /// <summary>The paths of the parsed files across all reads, in parsing order.</summary>
    public List<string> ParsedPaths { get; } = [];

    /// <summary>The files of the latest revision, each as <c>path=content</c>.</summary>
    public IReadOnlyList<string> Files { get; private set; } = [];

    public string CacheDirectory => _cache.Path;

    public Task<Revision> ReadAsync() => Source.ReadAsync(CancellationToken.None);

    public Task<DesiredSourceException> AssertReadFailsAsync() => Assert.ThrowsAsync<DesiredSourceException>(ReadAsync);

    public void Dispose()
    {
        Source.Dispose();
        _cache.Dispose();
    }

    private ManifestFile Parse(string file, ReadOnlyMemory<byte> content, ManifestLimits limits)
    {
        ParsedPaths.Add(file);
        var empty = ManifestParser.Parse(file, ReadOnlyMemory<byte>.Empty, limits);
        _texts[empty] = $"{file}={Encoding.UTF8.GetString(content.Span)}";
        return empty;
    }

    private Revision Assemble(Commit commit, IReadOnlyList<ManifestFile> files)
    {
        Files = [.. files.Select(file => _texts[file])];
        return new Revision(
            commit,
            ImmutableSortedDictionary<ResourceKey, DesiredResource>.Empty,
            ImmutableArray<ManifestError>.Empty,
            ImmutableArray<ManifestError>.Empty
        );
    }
}
