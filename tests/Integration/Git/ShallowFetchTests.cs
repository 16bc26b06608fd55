using GitOpsKafka.Tests.Support.Git;
using LibGit2Sharp;
using Commit = LibGit2Sharp.Commit;

namespace GitOpsKafka.Tests.Integration.Git;

/// <summary>Tests repositories whose history is too long or too large to fetch, on real Git servers.</summary>
public sealed class ShallowFetchTests(GitServers servers) : IClassFixture<GitServers>
{
    private const int BlobBytes = 100_000;

    public static TheoryData<string> Transports { get; } = ["git", "https", "ssh"];

    [SkippableTheory]
    [MemberData(nameof(Transports))]
    public async Task History_above_the_fetch_limit_is_left_on_the_server(string transport)
    {
        var repository = await servers.CreateRepositoryAsync();
        using var origin = new OriginRepository(repository.Path);
        CommitLargeHistory(origin, 12);
        using var source = servers.Track(repository, transport, options => options.MaxFetchBytes = 3 * BlobBytes);
        var first = await source.ReadAsync();
        var before = PackBytes(source);
        origin.Commit("main", ("orders.yaml", "more orders"));

        var second = await source.ReadAsync();

        Assert.Equal(["orders.yaml=more orders"], source.Files);
        Assert.True(second.Commit.Sequence > first.Commit.Sequence);
        Assert.InRange(PackBytes(source) - before, 1, 2000);
        await AssertCloneIntactAsync(source);
    }

    [SkippableTheory]
    [MemberData(nameof(Transports))]
    [Trait("Category", "Soak")]
    public async Task Shallow_clone_tracks_merges_resets_and_rewrites(string transport)
    {
        var repository = await servers.CreateRepositoryAsync();
        using var origin = new OriginRepository(repository.Path);
        var commits = CommitLargeHistory(origin, 20);
        using var source = servers.Track(repository, transport, options =>
        {
            options.FetchDepth = 3;
            options.MaxFetchBytes = 8 * BlobBytes;
        });
        var sequence = 0L;
        async Task ExpectAsync(string sha)
        {
            var commit = (await source.ReadAsync()).Commit;
            Assert.Equal(sha, commit.Sha);
            Assert.True(commit.Sequence > sequence);
            sequence = commit.Sequence;
            await AssertCloneIntactAsync(source);
        }

        await ExpectAsync(commits[^1]);
        await ExpectAsync(Merge(repository, commits[12]));
        foreach (var older in new[] { commits[^1], commits[5] })
        {
            origin.Reset("main", older);
            await ExpectAsync(older);
        }

        origin.DeleteBranch("main");
        await ExpectAsync(origin.Commit("main", ("orders.yaml", "rewritten")));
    }

    /// <summary>
    /// An earlier release numbered commits by counting them, and such a change may still be on the topic.
    /// </summary>
    [SkippableFact]
    public async Task Sequence_does_not_decrease_when_a_full_clone_is_replaced_by_a_shallow_one()
    {
        var repository = await servers.CreateRepositoryAsync();
        using var origin = new OriginRepository(repository.Path);
        var sequences = new List<long>();
        foreach (var depth in new[] { 0, 2, 2 })
        {
            foreach (var change in Enumerable.Range(1, 10))
                origin.Commit("main", ("orders.yaml", $"orders {change}"));
            using var restarted = servers.Track(repository, "git", options => options.FetchDepth = depth);
            sequences.Add((await restarted.ReadAsync()).Commit.Sequence);
        }

        Assert.Equal(10, sequences[0]);
        Assert.InRange(sequences[1], 21, sequences[2] - 1);
    }

    [SkippableFact]
    public async Task Full_clone_keeps_its_history_and_a_shallow_clone_can_be_unshallowed()
    {
        var repository = await servers.CreateRepositoryAsync();
        using var origin = new OriginRepository(repository.Path);
        using var cache = new TemporaryFolder();
        var isShallow = new List<bool>();
        foreach (var depth in new[] { 2, 0, 2 })
        {
            foreach (var change in Enumerable.Range(1, 5))
                origin.Commit("main", ("orders.yaml", $"orders {change}"));
            using var restarted = servers.Track(repository, "https", options =>
                (options.FetchDepth, options.CacheDirectory) = (depth, cache.Path)
            );
            await restarted.ReadAsync();
            isShallow.Add(Directory.EnumerateFiles(cache.Path, "shallow", SearchOption.AllDirectories).Any());
        }

        Assert.Equal([true, false, false], isShallow);
    }

    [SkippableFact]
    public async Task Valid_head_stays_active_behind_an_invalid_tip_in_a_shallow_clone()
    {
        var repository = await servers.CreateRepositoryAsync();
        using var origin = new OriginRepository(repository.Path);
        var valid = CommitLargeHistory(origin, 5)[^1];
        using var source = servers.Track(repository, "git", options =>
            (options.FetchDepth, options.MaxFileBytes) = (3, 1000)
        );
        await source.ReadAsync();
        origin.Commit("main", ("large.yaml", new string('#', 2000)));

        Assert.Equal(valid, (await source.ReadAsync()).LastValid?.Commit.Sha);
    }

    [SkippableTheory]
    [MemberData(nameof(Transports))]
    [InlineData("file")]
    public async Task Repository_that_is_itself_a_shallow_clone_is_read(string transport)
    {
        var repository = await servers.CreateRepositoryAsync();
        using var origin = new OriginRepository(repository.Path);
        var commits = CommitLargeHistory(origin, 3);
        await File.WriteAllTextAsync(Path.Combine(repository.Path, "shallow"), commits[1] + "\n");
        File.Delete(Path.Combine(repository.Path, "objects", commits[0][..2], commits[0][2..]));
        using var source = servers.Track(repository, transport);
        await source.ReadAsync();
        var sha = origin.Commit("main", ("orders.yaml", "more orders"));

        Assert.Equal(sha, (await source.ReadAsync()).Commit.Sha);
        await AssertCloneIntactAsync(source);
    }

    [SkippableFact]
    public async Task Error_line_of_git_daemon_is_reported()
    {
        var repository = await servers.CreateRepositoryAsync();
        using var source = new GitSourceFixture(repository.GitUrl + ".missing");

        var failure = await source.AssertReadFailsAsync();

        Assert.Equal("RepositoryNotFound", failure.Reason);
        Assert.Contains("access denied or repository not exported", failure.Message);
    }

    /// <summary>The pack is larger than what the SSH client may buffer in memory.</summary>
    [SkippableTheory]
    [Trait("Category", "Soak")]
    [MemberData(nameof(Transports))]
    public async Task Large_commit_is_streamed_to_disk(string transport)
    {
        var repository = await servers.CreateRepositoryAsync();
        using var origin = new OriginRepository(repository.Path);
        await File.AppendAllTextAsync(
            Path.Combine(repository.Path, "config"),
            "[core]\ncompression = 0\n[pack]\nwindow = 0\n"
        );
        foreach (var number in Enumerable.Range(1, 20))
            origin.Commit(
                "main",
                ("orders.yaml", "orders"),
                ($"model-{number}.bin", new string('x', 10 << 20) + number)
            );
        using var source = servers.Track(repository, transport);

        await source.ReadAsync();

        Assert.Equal(["orders.yaml=orders"], source.Files);
        Assert.True(PackBytes(source) > 200 << 20);
    }

    /// <summary>Each commit replaces a file that compresses to about <see cref="BlobBytes"/>.</summary>
    private static List<string> CommitLargeHistory(OriginRepository origin, int count)
    {
        var random = new Random(1);
        var bytes = new byte[BlobBytes];
        return
        [
            .. Enumerable
                .Range(1, count)
                .Select(change =>
                {
                    random.NextBytes(bytes);
                    return origin.Commit(
                        "main",
                        ("orders.yaml", $"orders {change}"),
                        ("model.bin", Convert.ToBase64String(bytes))
                    );
                }),
        ];
    }

    private static string Merge(GitRepository repository, string forkPoint)
    {
        using var git = new Repository(repository.Path);
        var tip = git.Branches["main"].Tip;
        var fork = git.Lookup<Commit>(forkPoint);
        var side = git.ObjectDatabase.CreateCommit(tip.Author, tip.Author, "Old branch", fork.Tree, [fork], false);
        var merge = git.ObjectDatabase.CreateCommit(tip.Author, tip.Author, "Merge", tip.Tree, [tip, side], false);
        git.Refs.UpdateTarget("refs/heads/main", merge.Sha);
        return merge.Sha;
    }

    private static long PackBytes(GitSourceFixture source) =>
        new DirectoryInfo(source.CacheDirectory)
            .EnumerateFiles("*.pack", SearchOption.AllDirectories)
            .Sum(file => file.Length);

    /// <summary>
    /// Asserts that Git finds no missing object in the clone, and that the source never had to rebuild it.
    /// </summary>
    private static async Task AssertCloneIntactAsync(GitSourceFixture source)
    {
        var clone = Directory.GetDirectories(source.CacheDirectory, "*.git").Single();
        var check = await ToolRun.RunAsync("git", ["--git-dir", clone, "fsck", "--connectivity-only"], default);
        Assert.True(check.ExitCode == 0, check.Output + check.Error);
        Assert.DoesNotContain(source.Log.Lines, line => line.StartsWith("Warning 1001", StringComparison.Ordinal));
    }
}
