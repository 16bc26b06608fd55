namespace GitOpsKafka.Tests.Integration.Git;

/// <summary>A source must select the same commit as git rev-parse, over every transport.</summary>
public sealed class TagTrackingTests(GitServers servers) : IClassFixture<GitServers>
{
    [SkippableTheory]
    [InlineData("https")]
    [SoakData("git")]
    [SoakData("ssh")]
    [SoakData("file")]
    public async Task Lightweight_annotated_and_nested_tags_move_forward_beyond_the_fetch_depth(string transport)
    {
        var git = await TaggedRepository.CreateAsync(servers, commits: 16);
        using var source = servers.Track(git.Remote, transport, options =>
        {
            options.Tag = "prod";
            options.FetchDepth = 1;
        });
        string[] moves =
        [
            "git branch prod main && git tag prod main~15",
            "git tag -f -m Release prod main~2",
            "git tag -m Inner inner main~1 && git tag -f -m Outer prod inner && git tag -d inner",
        ];

        foreach (var move in moves)
        {
            await git.RunAsync(move);
            var revision = await source.ReadAsync();

            Assert.Empty(revision.Errors);
            Assert.Equal(await git.RunAsync("git rev-parse refs/tags/prod^0"), revision.Commit.Sha);
            Assert.Same(revision, await source.ReadAsync());
        }

        await git.RunAsync($"git --git-dir '{source.CacheDirectory}'/*.git fsck --connectivity-only");
        Assert.DoesNotContain(source.Log.Lines, line => line.StartsWith("Warning", StringComparison.Ordinal));
    }

    [SkippableFact]
    public async Task Range_selects_the_highest_release_and_reports_each_new_tag()
    {
        var git = await TaggedRepository.CreateAsync(servers);
        await git.RunAsync("git tag v1.9.0 main~2 && git tag -m Release 1.10.0 main~1");
        await git.RunAsync("for tag in v1.11.0-rc.1 v1.12 v2.0.0 latest; do git tag $tag main; done");
        using var source = servers.Track(git.Remote, "git", options => options.Semver = "1.x");

        var first = (await source.ReadAsync()).Commit;
        await git.RunAsync("git tag v1.10.1+9 main~1 && git tag v1.10.1+10 main~1");
        var second = (await source.ReadAsync()).Commit;

        Assert.Equal(("refs/tags/1.10.0", git.Commits[2]), (first.Branch, first.Sha));
        Assert.Equal("refs/tags/v1.10.1+10", second.Branch);
        Assert.True(second.Sequence > first.Sequence);
    }

    [SkippableTheory]
    [InlineData("git", false)]
    [InlineData("git", true)]
    [InlineData("https", false)]
    [InlineData("https", true)]
    [InlineData("ssh", false)]
    [InlineData("file", false)]
    public async Task Pinned_commit_is_found_in_the_history(string transport, bool servesAnyCommit)
    {
        var git = await TaggedRepository.CreateAsync(servers);
        await git.RunAsync($"git tag -m Release v1 main && git config uploadpack.allowAnySHA1InWant {servesAnyCommit}");
        using var source = servers.Track(git.Remote, transport, options =>
        {
            options.Commit = git.Commits[1];
            options.FetchDepth = 1;
        });
        using var mistyped = servers.Track(git.Remote, transport, options => options.Commit = new string('a', 40));

        Assert.Equal(git.Commits[1], (await source.ReadAsync()).Commit.Sha);
        Assert.Equal(["orders.yaml=v1"], source.Files);
        Assert.Equal("CommitNotFound", (await mistyped.AssertReadFailsAsync()).Reason);
    }

    [SkippableTheory]
    [InlineData("git")]
    [InlineData("file")]
    public async Task Head_is_tracked_even_if_it_is_detached(string transport)
    {
        var git = await TaggedRepository.CreateAsync(servers);
        using var source = servers.Track(git.Remote, transport, options => options.Branch = "HEAD");
        Assert.Equal("main", (await source.ReadAsync()).Commit.Branch);

        await git.RunAsync("git update-ref --no-deref HEAD $(git commit-tree -m Next -p main main:)");

        Assert.Equal(await git.RunAsync("git rev-parse HEAD"), (await source.ReadAsync()).Commit.Sha);
    }

    [SkippableTheory]
    [InlineData("git tag -d prod")]
    [InlineData("git tag -f -m File prod main:orders.yaml")]
    public async Task Tag_without_a_commit_is_an_error_and_cannot_return_at_an_older_commit(string command)
    {
        var git = await TaggedRepository.CreateAsync(servers);
        await git.RunAsync("git tag prod main");
        using var source = servers.Track(git.Remote, "git", options => options.Tag = "prod");
        await source.ReadAsync();

        await git.RunAsync(command);
        Assert.Equal("TagNotFound", (await source.AssertReadFailsAsync()).Reason);

        await git.RunAsync("git tag -f prod main~1");
        Assert.Equal("GIT-10", Assert.Single((await source.ReadAsync()).Errors).RuleId);
    }
}
