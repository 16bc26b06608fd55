using System.Net;
using System.Net.Sockets;
using GitOpsKafka.Tests.Support.Git;
using Microsoft.Extensions.Options;

namespace GitOpsKafka.Tests.Unit.Reconciler.Git;

public sealed class GitFailureTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();
    private readonly OriginRepository _origin;

    public GitFailureTests() => _origin = new OriginRepository(_folder.Folder("platform.git"));

    [Fact]
    public async Task Missing_branch_error_lists_the_existing_branches()
    {
        _origin.Commit("main", ("orders.yaml", "orders"));
        using var fixture = new GitSourceFixture(_origin.Path, options => options.Branch = "production");

        var failure = await fixture.AssertReadFailsAsync();

        Assert.Equal("BranchNotFound", failure.Reason);
        Assert.EndsWith("there is no branch \"production\": push it, or set Branch to one of main", failure.Message);
    }

    [Fact]
    public async Task Deleted_branch_is_an_error_instead_of_an_empty_revision()
    {
        _origin.Commit("main", ("orders.yaml", "orders"));
        _origin.Commit("production", ("orders.yaml", "orders"));
        using var fixture = new GitSourceFixture(_origin.Path, options => options.Branch = "production");
        await fixture.ReadAsync();
        _origin.DeleteBranch("production");

        Assert.Equal("BranchNotFound", (await fixture.AssertReadFailsAsync()).Reason);
    }

    [Fact]
    public async Task Head_that_points_to_a_missing_branch_is_reported()
    {
        _origin.Commit("main", ("orders.yaml", "orders"));
        _origin.PointHeadTo("trunk");
        using var fixture = new GitSourceFixture(_origin.Path);

        Assert.Equal("BranchNotFound", (await fixture.AssertReadFailsAsync()).Reason);
    }

    [Fact]
    public async Task Repository_without_commits_is_reported()
    {
        using var fixture = new GitSourceFixture(_origin.Path);

        var failure = await fixture.AssertReadFailsAsync();

        Assert.Equal("RepositoryEmpty", failure.Reason);
        Assert.Contains("the repository has no commits", failure.Message);
    }

    [Theory]
    [InlineData("streaming")]
    [InlineData("orders.yaml")]
    public async Task Missing_folder_is_reported(string path)
    {
        var sha = _origin.Commit("main", ("orders.yaml", "orders"));
        using var fixture = new GitSourceFixture(_origin.Path, options => options.Path = path);

        var failure = await fixture.AssertReadFailsAsync();

        Assert.Equal(sha, failure.Commit?.Sha);
        Assert.Equal("PathNotFound", failure.Reason);
        Assert.Contains($"\"{path}\"", failure.Message);
    }

    [Fact]
    public async Task Missing_repository_is_reported()
    {
        using var fixture = new GitSourceFixture(Path.Combine(_folder.Path, "nowhere.git"));

        Assert.Equal("RepositoryNotFound", (await fixture.AssertReadFailsAsync()).Reason);
    }

    [Theory]
    [InlineData("git")]
    [InlineData("http")]
    [InlineData("https")]
    public async Task Closed_port_is_reported_as_unreachable(string scheme)
    {
        using var fixture = new GitSourceFixture($"{scheme}://127.0.0.1:{FindClosedPort()}/platform.git");

        var failure = await fixture.AssertReadFailsAsync();

        Assert.Equal("Unreachable", failure.Reason);
        Assert.Contains("check host, port", failure.Message);
    }

    [Theory]
    [InlineData("git")]
    [InlineData("http")]
    public async Task Unresponsive_server_times_out(string scheme)
    {
        using var unresponsive = new TcpListener(IPAddress.Loopback, 0);
        unresponsive.Start();
        using var fixture = new GitSourceFixture($"{scheme}://{unresponsive.LocalEndpoint}/platform.git", options =>
            options.Timeout = TimeSpan.FromSeconds(0.2)
        );

        Assert.Equal("Timeout", (await fixture.AssertReadFailsAsync()).Reason);
    }

    [Fact]
    public async Task Cancellation_is_not_reported_as_a_timeout()
    {
        using var cancellation = new CancellationTokenSource();
        await cancellation.CancelAsync();
        using var fixture = new GitSourceFixture(_origin.Path);

        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => fixture.Source.ReadAsync(cancellation.Token));
    }

    [Theory]
    [InlineData("HEAD", "garbage")]
    [InlineData("config", "[[[")]
    [InlineData("refs/remotes/origin/main", "0123456789012345678901234567890123456789\n")]
    [InlineData("objects/pack", null)]
    public async Task Corrupt_clone_is_recreated(string part, string? content)
    {
        _origin.Commit("main", ("orders.yaml", "1"));
        using var fixture = new GitSourceFixture(_origin.Path);
        await fixture.ReadAsync();
        Damage(Path.Combine(Directory.GetDirectories(fixture.CacheDirectory, "*.git").Single(), part), content);
        _origin.Commit("main", ("orders.yaml", "2"));

        await fixture.ReadAsync();

        Assert.Equal(["orders.yaml=2"], fixture.Files);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Clone_is_recreated_if_its_objects_were_deleted_or_corrupted_between_runs(bool isDeleted)
    {
        _origin.Commit("main", ("orders.yaml", "1"));
        using var cache = new TemporaryFolder();
        using (var previous = new GitSourceFixture(_origin.Path, options => options.CacheDirectory = cache.Path))
            await previous.ReadAsync();
        var clone = Directory.GetDirectories(cache.Path, "*.git").Single();
        foreach (var pack in Directory.GetFiles(Path.Combine(clone, "objects", "pack")))
        {
            File.SetAttributes(pack, FileAttributes.Normal);
            if (isDeleted)
                File.Delete(pack);
            else if (pack.EndsWith(".pack", StringComparison.Ordinal))
                File.WriteAllBytes(
                    pack,
                    [.. File.ReadAllBytes(pack).Select((value, index) => index < 12 ? value : (byte)0)]
                );
        }

        using var fixture = new GitSourceFixture(_origin.Path, options =>
            options.CacheDirectory = Path.GetDirectoryName(clone)!
        );
        await fixture.ReadAsync();

        Assert.Equal(["orders.yaml=1"], fixture.Files);
        Assert.Equal([clone], Directory.GetDirectories(cache.Path, "*.git"));
    }

    [Fact]
    public async Task Recreating_the_clone_logs_a_warning()
    {
        _origin.Commit("main", ("orders.yaml", "1"));
        using var fixture = new GitSourceFixture(_origin.Path);
        await fixture.ReadAsync();
        Damage(Path.Combine(Directory.GetDirectories(fixture.CacheDirectory, "*.git").Single(), "config"), "[[[");
        _origin.Commit("main", ("orders.yaml", "2"));

        await fixture.ReadAsync();

        Assert.Contains(fixture.Log.Lines, line => line.StartsWith("Warning 1041", StringComparison.Ordinal));
    }

    [Fact]
    public async Task Clone_with_too_many_packs_is_recreated()
    {
        _origin.Commit("main", ("orders.yaml", "1"));
        using var fixture = new GitSourceFixture(_origin.Path);
        await fixture.ReadAsync();
        var packs = Path.Combine(Directory.GetDirectories(fixture.CacheDirectory, "*.git").Single(), "objects", "pack");
        foreach (var number in Enumerable.Range(1, 200))
            File.WriteAllText(Path.Combine(packs, $"pack-{number:x40}.pack"), "");
        _origin.Commit("main", ("orders.yaml", "2"));

        await fixture.ReadAsync();

        Assert.Single(Directory.GetFiles(packs, "*.pack"));
    }

    [Fact]
    public async Task Unwritable_cache_directory_is_reported()
    {
        _origin.Commit("main", ("orders.yaml", "orders"));
        using var fixture = new GitSourceFixture(_origin.Path, options =>
            options.CacheDirectory = _folder.File("occupied", "")
        );

        var failure = await fixture.AssertReadFailsAsync();

        Assert.Equal("CacheUnusable", failure.Reason);
        Assert.EndsWith("free space on its volume, or set CacheDirectory to a writable folder", failure.Message);
    }

    [Fact]
    public async Task Fetch_stops_at_the_size_limit()
    {
        _origin.Commit(
            "main",
            (
                "large.bin",
                Convert.ToHexString(
                    new Random(1).GetItems<byte>([.. Enumerable.Range(0, 256).Select(value => (byte)value)], 200_000)
                )
            )
        );
        using var server = await GitServer.StartAsync(_folder.Path);
        using var fixture = new GitSourceFixture(server.Url("platform.git"), options => options.MaxFetchBytes = 1000);

        Assert.Equal("RepositoryTooLarge", (await fixture.AssertReadFailsAsync()).Reason);
    }

    [Fact]
    public void Constructor_rejects_a_url_with_credentials_without_revealing_them() =>
        Assert.DoesNotContain(
            "s3cret",
            Assert
                .Throws<OptionsValidationException>(() =>
                    new GitSourceFixture("https://reader:s3cret@git.example.com/platform.git")
                )
                .ToString()
        );

    public void Dispose()
    {
        _origin.Dispose();
        _folder.Dispose();
    }

    private static void Damage(string path, string? content)
    {
        if (content is not null)
            File.WriteAllText(path, content);
        else
            Directory.Delete(path, recursive: true);
    }

    private static int FindClosedPort()
    {
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        return ((IPEndPoint)listener.LocalEndpoint).Port;
    }
}
