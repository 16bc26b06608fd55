using GitOpsKafka.Tests.Support.Git;

namespace GitOpsKafka.Tests.Unit.Reconciler.Git;

public sealed class LocalCopyTests
{
    /// <summary>The second source reads first, and so takes the name of the copy that the first one had.</summary>
    [Fact]
    public async Task Sources_get_separate_copies_after_the_cache_directory_is_deleted()
    {
        using var folder = new TemporaryFolder();
        using var origin = new OriginRepository(folder.Folder("platform.git"));
        var cache = folder.Folder("cache");
        using var first = new GitSourceFixture(origin.Path, options => options.CacheDirectory = cache);
        using var second = new GitSourceFixture(origin.Path, options => options.CacheDirectory = cache);
        origin.Commit("main", ("orders.yaml", "partitions: 3"));
        await first.ReadAsync();
        await second.ReadAsync();

        Directory.Delete(cache, recursive: true);
        var head = origin.Commit("main", ("orders.yaml", "partitions: 6"));

        Assert.Equal(head, (await second.ReadAsync()).Commit.Sha);
        Assert.Equal(head, (await first.ReadAsync()).Commit.Sha);
        Assert.Equal(2, Directory.GetDirectories(cache).Length);
    }

    [Fact]
    public async Task Restart_parses_the_last_read_commit_in_advance_but_not_twice()
    {
        using var folder = new TemporaryFolder();
        using var origin = new OriginRepository(folder.Folder("platform.git"));
        var cache = folder.Folder("cache");
        origin.Commit("main", ("a.yaml", "1"), ("b.yaml", "1"));
        Assert.Equal(["a.yaml", "b.yaml"], await RunAsync(reads: true));
        origin.Commit("main", ("b.yaml", "2"));

        Assert.Equal(["a.yaml", "b.yaml", "b.yaml"], await RunAsync(reads: true));
        Assert.Equal(["a.yaml", "b.yaml"], await RunAsync(reads: false));
        Assert.Empty(await RunAsync(reads: false));

        async Task<List<string>> RunAsync(bool reads)
        {
            using var process = new GitSourceFixture(origin.Path, options => options.CacheDirectory = cache);
            await process.Source.PrepareAsync(default);
            if (reads)
                await process.ReadAsync();
            return process.ParsedPaths;
        }
    }
}
