using GitOpsKafka.Reconciler.Git;
using GitOpsKafka.Tests.Support.Git;
using GitOpsKafka.Tests.Unit.Cli;
using GitOpsKafka.Tests.Unit.Core.Manifests;

namespace GitOpsKafka.Tests.Unit.Reconciler.Git;

/// <summary>Reads commits with the reconciler's real parser.</summary>
public sealed class ManifestLimitTests : IDisposable
{
    private readonly MemoryLog<GitDesiredSource> _log = new();
    private readonly OriginRepository _origin = new();

    public void Dispose() => _origin.Dispose();

    [Fact]
    public async Task Skipped_documents_are_counted_in_the_log()
    {
        var commit = _origin.Commit(
            "main",
            ("orders.yaml", ValidateCommandTests.ValidTopic),
            ("values.yaml", "a: 1\n---\nb: 2\n")
        );

        Assert.Single((await ReadAsync()).Resources);
        Assert.Contains(_log.Lines, line => line.Contains($"skipped 2 documents of other tools in commit {commit}"));
    }

    [Fact]
    public async Task Reading_stops_at_the_file_that_exceeds_the_alias_limit()
    {
        var files = Enumerable
            .Range(100, 200)
            .Select(number => ($"{number}.yaml", (string?)AliasLimitTests.DocumentWithAliases));
        _origin.Commit("main", [.. files]);

        var error = Assert.Single((await ReadAsync()).Errors);

        Assert.Equal(("121.yaml", "YAML-17"), (error.File, error.RuleId));
        Assert.Contains(_log.Lines, line => line.Contains(" 22 not cached"));
    }

    [Fact]
    public async Task File_above_the_default_size_is_read_when_the_limits_are_raised()
    {
        _origin.Commit("main", ("orders.yaml", ValidateCommandTests.ValidTopic + "---\n#" + new string('x', 32 << 20)));

        Assert.Single((await ReadAsync(maxBytes: 40 << 20)).Resources);
    }

    private async Task<Revision> ReadAsync(long maxBytes = 1 << 20)
    {
        using var source = _origin.CreateSource(
            options => options.MaxFileBytes = options.MaxTotalBytes = maxBytes,
            _log
        );
        return await source.ReadAsync(CancellationToken.None);
    }
}
