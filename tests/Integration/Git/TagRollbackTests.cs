using GitOpsKafka.Core.Kinds.Sources;

namespace GitOpsKafka.Tests.Integration.Git;

/// <summary>Only an edit of the source may move it back. A second fixture is a restart with a lost cache.</summary>
public sealed class TagRollbackTests(GitServers servers) : IClassFixture<GitServers>
{
    private const string Releases = "git tag v1.0.0 main~3 && git tag -m Release v1.1.0 main~1";
    private const string NewerFork =
        "$(GIT_COMMITTER_DATE=2026-04-01T00:00:00Z git commit-tree -m Fix -p main~3 main:)";

    [SkippableTheory]
    [InlineData("git tag -d v1.1.0", false)]
    [InlineData("git tag -f v1.1.0 main~2", false)]
    [InlineData("git tag v1.2.0 main~2", false)]
    [InlineData("git tag -d v1.1.0 && git tag v1.0.1 main", false)]
    [InlineData($"git tag -f v1.1.0 {NewerFork}", false)]
    [InlineData($"git tag v1.1.1 {NewerFork}", false)]
    [InlineData($"git tag v1.2.0 {NewerFork}", false)]
    [InlineData($"git tag v1.2.0 $(git commit-tree -m Merge -p {NewerFork} -p main~1 main:)", true)]
    [InlineData("git tag v1.1.1 main", true)]
    [InlineData("git tag -f v1.1.0 main", true)]
    [InlineData("git tag -f v1.1.0 $(git commit-tree -m Merge -p main~3 -p main main:)", true)]
    public async Task Range_moves_only_forward_with_or_without_a_restart(string move, bool isAccepted)
    {
        var git = await TaggedRepository.CreateAsync(servers);
        await git.RunAsync(Releases);
        using var source = servers.Track(git.Remote, "git", options => options.Semver = "1.x");
        using var restarted = servers.Track(git.Remote, "git", options => options.Semver = "1.x");
        var active = await source.ReadAsync();
        restarted.Sequence.Restore(StatusOf(active));

        await git.RunAsync(move);
        var next = await source.ReadAsync();
        var afterRestart = await restarted.ReadAsync();

        string[] expected = isAccepted ? [] : ["GIT-10"];
        Assert.Equal(expected, next.Errors.Select(error => error.RuleId));
        Assert.Equal(expected, afterRestart.Errors.Select(error => error.RuleId));
        Assert.Equal(isAccepted ? null : active.Commit.Sha, afterRestart.LastValid?.Commit.Sha);
        Assert.Same(isAccepted ? null : active, next.LastValid);
    }

    [SkippableTheory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Live_resources_stand_in_for_an_outdated_or_lost_status(bool hasStatus)
    {
        var git = await TaggedRepository.CreateAsync(servers);
        await git.RunAsync(Releases);
        using var source = servers.Track(git.Remote, "git", options => options.Semver = "1.x");
        using var restarted = servers.Track(git.Remote, "git", options => options.Semver = "1.x");
        var reported = await source.ReadAsync();

        restarted.Sequence.RaiseTo(reported.Commit.Sequence + 1, git.Commits[3]);
        restarted.Sequence.Restore(hasStatus ? StatusOf(reported) : null);

        Assert.Equal("GIT-10", Assert.Single((await restarted.ReadAsync()).Errors).RuleId);
    }

    [SkippableFact]
    public async Task Another_tag_name_rolls_back_with_a_higher_sequence_number()
    {
        var git = await TaggedRepository.CreateAsync(servers);
        await git.RunAsync(Releases);
        using var source = servers.Track(git.Remote, "git", options => options.Tag = "v1.1.0");
        using var edited = servers.Track(git.Remote, "git", options => options.Tag = "v1.0.0");
        var active = await source.ReadAsync();
        edited.Sequence.Restore(StatusOf(active));

        var rollback = await edited.ReadAsync();

        Assert.Empty(rollback.Errors);
        Assert.True(rollback.Commit.Sequence > active.Commit.Sequence);
    }

    [SkippableTheory]
    [InlineData("git tag -d v1.1.0")]
    [InlineData("git tag -f v1.1.0 main~3")]
    public async Task Withdrawn_release_is_rejected_with_the_ways_to_undo_it(string withdrawal)
    {
        var git = await TaggedRepository.CreateAsync(servers);
        await git.RunAsync(Releases);
        using var source = servers.Track(git.Remote, "git", options => options.Semver = "1.x");
        await source.ReadAsync();

        await git.RunAsync(withdrawal);
        var error = Assert.Single((await source.ReadAsync()).Errors).ToString();

        var remedy = $"tag a revert, or set spec.commit or Git:Commit to {git.Commits[0]}";
        Assert.Contains(remedy, error, StringComparison.Ordinal);
        Assert.DoesNotContain("restore", error, StringComparison.Ordinal);
    }

    private static GitSourceStatus? StatusOf(Revision active) =>
        SourceStatus.Next(null, 1, new SourceReport { Latest = active, Active = active }, DateTimeOffset.UnixEpoch);
}
