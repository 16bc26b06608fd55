using GitOpsKafka.Core.Kinds.Sources;

namespace GitOpsKafka.Tests.Integration.Git;

/// <summary>A new default branch may not move a source back. A second fixture is a restart with a lost cache.</summary>
public sealed class DefaultBranchTests(GitServers servers) : IClassFixture<GitServers>
{
    private const string PointHead = "git symbolic-ref HEAD refs/heads/other";
    private const string SwitchBack = $"git branch other main~2 && {PointHead}";
    private const string ForcePush = "git branch backup main && git update-ref refs/heads/main main~2";

    [SkippableTheory]
    [InlineData(SwitchBack, false)]
    [InlineData($"{SwitchBack} && git branch -D main", false)]
    [InlineData($"git branch other $(git commit-tree -m Fork -p main~2 main:) && {PointHead}", false)]
    [InlineData("git update-ref --no-deref HEAD main~2", false)]
    [InlineData($"git branch other $(git commit-tree -m Merge -p main~2 -p main main:) && {PointHead}", true)]
    [InlineData($"git branch -m main other && {PointHead}", true)]
    [InlineData(ForcePush, true)]
    public async Task Head_switches_only_forward_even_after_a_restart(string move, bool isAccepted)
    {
        var git = await TaggedRepository.CreateAsync(servers);
        using var source = servers.Track(git.Remote, "git", options => options.Branch = "HEAD");
        using var restarted = servers.Track(git.Remote, "git", options => options.Branch = "HEAD");
        var active = await source.ReadAsync();
        restarted.Sequence.Restore(StatusOf(active) with { Conditions = [] });

        await git.RunAsync(move);
        var next = await source.ReadAsync();

        AssertResult(isAccepted, next);
        AssertResult(isAccepted, await restarted.ReadAsync());
        Assert.Same(isAccepted ? null : active, next.LastValid);
    }

    [SkippableTheory]
    [InlineData("git")]
    [InlineData("https")]
    [InlineData("file")]
    public async Task Commit_stays_active_through_repeated_restarts(string transport)
    {
        var git = await TaggedRepository.CreateAsync(servers);
        await git.RunAsync(SwitchBack);
        var status = new GitSourceStatus { Commit = git.Commits[3], Branch = "main" };

        for (var restart = 0; restart < 2; restart++)
        {
            using var source = servers.Track(git.Remote, transport);
            source.Sequence.Restore(status);
            var rejected = await source.ReadAsync();
            status = StatusOf(rejected, status);

            AssertResult(isAccepted: false, rejected);
            Assert.Equal(git.Commits[3], rejected.LastValid?.Commit.Sha);
            Assert.Equal("main", status.Branch);
        }
    }

    [SkippableFact]
    public async Task Renamed_branch_is_accepted_beyond_the_fetch_depth()
    {
        var git = await TaggedRepository.CreateAsync(servers);
        using var source = servers.Track(git.Remote, "git", options => options.FetchDepth = 1);
        source.Sequence.Restore(new GitSourceStatus { Commit = git.Commits[1], Branch = "master" });
        source.Sequence.RaiseTo(1, git.Commits[0]);

        Assert.Empty((await source.ReadAsync()).Errors);
    }

    /// <summary>Git advertises a detached HEAD as a server without the symref capability advertises any HEAD.</summary>
    [SkippableFact]
    public async Task Head_without_a_branch_name_cannot_move_back()
    {
        var git = await TaggedRepository.CreateAsync(servers);
        await git.RunAsync("git update-ref --no-deref HEAD main~1");
        using var source = servers.Track(git.Remote, "git", options => options.Branch = "HEAD");
        await source.ReadAsync();

        await git.RunAsync("git update-ref --no-deref HEAD main");
        AssertResult(isAccepted: true, await source.ReadAsync());
        await git.RunAsync("git update-ref --no-deref HEAD main~2");
        AssertResult(isAccepted: false, await source.ReadAsync());
    }

    [SkippableFact]
    public async Task Outdated_status_does_not_move_the_live_resources_back()
    {
        var git = await TaggedRepository.CreateAsync(servers);
        await git.RunAsync(SwitchBack);
        using var source = servers.Track(git.Remote, "git");
        source.Sequence.Restore(new GitSourceStatus { Commit = git.Commits[1], Branch = "main" });
        source.Sequence.RaiseTo(4, git.Commits[3]);

        var rejected = await source.ReadAsync();

        AssertResult(isAccepted: false, rejected);
        Assert.Null(rejected.LastValid);
    }

    [SkippableTheory]
    [InlineData(SwitchBack, false, false)]
    [InlineData($"{SwitchBack} && git branch -D main", true, false)]
    [InlineData(ForcePush, true, true)]
    [InlineData($"{SwitchBack} && git branch -D main", false, false)]
    [InlineData("git update-ref refs/heads/main $(git commit-tree -m Next -p main main:)", false, true)]
    public async Task Switch_is_detected_without_a_status(string move, bool keepsCache, bool isAccepted)
    {
        var git = await TaggedRepository.CreateAsync(servers);
        using var source = servers.Track(git.Remote, "git");
        var active = (await source.ReadAsync()).Commit;
        source.Source.Dispose();
        using var restarted = servers.Track(git.Remote, "git", options =>
        {
            if (keepsCache)
                options.CacheDirectory = source.CacheDirectory;
        });
        restarted.Sequence.RaiseTo(active.Sequence, active.Sha);

        await git.RunAsync(move);

        AssertResult(isAccepted, await restarted.ReadAsync());
    }

    [SkippableTheory]
    [InlineData("git symbolic-ref HEAD refs/heads/main")]
    [InlineData("git update-ref refs/heads/other $(git commit-tree -m Merge -p other -p main main:)")]
    public async Task Each_remedy_in_the_message_ends_the_rejection(string remedy)
    {
        var git = await TaggedRepository.CreateAsync(servers);
        using var source = servers.Track(git.Remote, "git");
        using var edited = servers.Track(git.Remote, "git", options => options.Branch = "other");
        edited.Sequence.Restore(StatusOf(await source.ReadAsync()));
        await git.RunAsync(SwitchBack);

        var error = Assert.Single((await source.ReadAsync()).Errors).ToString();

        Assert.Contains("merge that commit into it, or make main the default branch", error, StringComparison.Ordinal);
        Assert.Contains("set spec.branch or Git:Branch to other", error, StringComparison.Ordinal);
        Assert.Empty((await edited.ReadAsync()).Errors);
        await git.RunAsync(remedy);
        Assert.Empty((await source.ReadAsync()).Errors);
    }

    private static void AssertResult(bool isAccepted, Revision revision)
    {
        string[] expected = isAccepted ? [] : ["GIT-10"];
        Assert.Equal(expected, revision.Errors.Select(error => error.RuleId));
    }

    private static GitSourceStatus StatusOf(Revision latest, GitSourceStatus? previous = null)
    {
        var report = new SourceReport { Latest = latest, Active = latest.IsValid ? latest : latest.LastValid };
        return SourceStatus.Next(previous, 1, report, DateTimeOffset.UnixEpoch)!;
    }
}
