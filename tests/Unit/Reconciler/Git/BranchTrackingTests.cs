using GitOpsKafka.Tests.Support.Git;

namespace GitOpsKafka.Tests.Unit.Reconciler.Git;

public sealed class BranchTrackingTests : IDisposable
{
    private readonly OriginRepository _origin = new();

    [Fact]
    public async Task Source_reads_the_default_branch_and_describes_the_commit()
    {
        var sha = _origin.Commit("main", ("topics/orders.yaml", "orders"), ("README.md", "read me"));
        using var fixture = new GitSourceFixture(_origin.Path);

        var commit = (await fixture.ReadAsync()).Commit;

        Assert.Equal("GitSource/gitopskafka/platform", commit.Source.ToString());
        Assert.Equal((sha, "main", _origin.Path), (commit.Sha, commit.Branch, commit.Repository));
        Assert.Equal(
            ("Ada Lovelace <ada@example.com>", "Merge Bot <bot@example.com>"),
            (commit.Author, commit.Committer)
        );
        Assert.Equal("Change 1 of the platform\n\nBecause of the orders.", commit.Message);
        Assert.Equal((new DateTimeOffset(2026, 3, 1, 8, 0, 0, TimeSpan.Zero), 1L), (commit.Time, commit.Sequence));
        Assert.Equal(["topics/orders.yaml=orders"], fixture.Files);
    }

    /// <summary>
    /// Every event for the commit includes the author, and brokers reject events larger than a megabyte.
    /// </summary>
    [Fact]
    public async Task Oversized_commit_author_is_truncated()
    {
        _origin.Author = new string('a', 1_000_000);
        _origin.Commit("main", ("orders.yaml", "orders"));
        using var fixture = new GitSourceFixture(_origin.Path);

        var commit = (await fixture.ReadAsync()).Commit;

        Assert.Equal((256, "Merge Bot <bot@example.com>"), (commit.Author.Length, commit.Committer));
    }

    [Fact]
    public async Task Source_returns_the_same_revision_while_the_commit_is_unchanged()
    {
        _origin.Commit("main", ("orders.yaml", "orders"));
        using var fixture = new GitSourceFixture(_origin.Path);

        Assert.Same(await fixture.ReadAsync(), await fixture.ReadAsync());
    }

    [Fact]
    public async Task Source_detects_a_new_commit_and_parses_only_the_changed_files()
    {
        _origin.Commit("main", ("orders.yaml", "orders"), ("users.yaml", "users"));
        using var fixture = new GitSourceFixture(_origin.Path);
        await fixture.ReadAsync();
        var sha = _origin.Commit("main", ("orders.yaml", "more orders"));

        var revision = await fixture.ReadAsync();

        Assert.Equal((sha, 2L), (revision.Commit.Sha, revision.Commit.Sequence));
        Assert.Equal(["orders.yaml=more orders", "users.yaml=users"], fixture.Files);
        Assert.Equal(["orders.yaml", "users.yaml", "orders.yaml"], fixture.ParsedPaths);
    }

    [Fact]
    public async Task Deleted_file_is_removed_from_the_revision()
    {
        _origin.Commit("main", ("orders.yaml", "orders"), ("users.yaml", "users"));
        using var fixture = new GitSourceFixture(_origin.Path);
        await fixture.ReadAsync();
        _origin.Commit("main", ("users.yaml", null));

        await fixture.ReadAsync();

        Assert.Equal(["orders.yaml=orders"], fixture.Files);
    }

    [Fact]
    public async Task Source_tracks_only_the_configured_branch()
    {
        _origin.Commit("main", ("orders.yaml", "main"));
        _origin.Commit("production/eu", ("orders.yaml", "production"));
        using var fixture = new GitSourceFixture(_origin.Path, options => options.Branch = "production/eu");
        var first = await fixture.ReadAsync();
        _origin.Commit("main", ("orders.yaml", "newer main"));

        Assert.Same(first, await fixture.ReadAsync());
        Assert.Equal(["orders.yaml=production"], fixture.Files);
    }

    [Fact]
    public async Task Source_reads_only_manifests_under_the_path()
    {
        _origin.Commit(
            "main",
            ("streaming/orders.yaml", "1"),
            ("streaming/eu/users.yml", "2"),
            ("streaming/SHOUTED.YAML", "3"),
            ("streaming/notes.txt", "no"),
            ("streaming/.hidden.yaml", "no"),
            ("streaming/.github/workflow.yaml", "no"),
            ("billing/orders.yaml", "no")
        );
        using var fixture = new GitSourceFixture(_origin.Path, options => options.Path = "./streaming/");

        await fixture.ReadAsync();

        Assert.Equal(
            ["streaming/SHOUTED.YAML=3", "streaming/eu/users.yml=2", "streaming/orders.yaml=1"],
            fixture.Files
        );
    }

    [Fact]
    public async Task Folder_without_manifests_is_a_valid_revision()
    {
        _origin.Commit("main", ("streaming/README.md", "soon"));
        using var fixture = new GitSourceFixture(_origin.Path, options => options.Path = "streaming");

        Assert.True((await fixture.ReadAsync()).IsValid);
        Assert.Empty(fixture.Files);
    }

    [Fact]
    public async Task Force_pushed_branch_is_tracked_with_a_higher_sequence_number()
    {
        foreach (var count in Enumerable.Range(1, 5))
            _origin.Commit("main", ("orders.yaml", $"version {count}"));
        using var fixture = new GitSourceFixture(_origin.Path);
        var before = await fixture.ReadAsync();
        _origin.DeleteBranch("main");
        _origin.Commit("main", ("orders.yaml", "rewritten"));

        var after = await fixture.ReadAsync();

        Assert.Equal((5L, 6L), (before.Commit.Sequence, after.Commit.Sequence));
        Assert.Equal(["orders.yaml=rewritten"], fixture.Files);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Only_the_demo_follows_a_checkout_of_an_unrelated_branch(bool isDemo)
    {
        _origin.Commit("draft", ("users.yaml", "users"));
        _origin.Commit("main", ("orders.yaml", "orders"));
        using var fixture = new GitSourceFixture(_origin.Path, options => options.FollowsCheckout = isDemo);
        await fixture.ReadAsync();

        _origin.PointHeadTo("draft");

        Assert.Equal(isDemo, (await fixture.ReadAsync()).IsValid);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Unknown_branch_without_the_live_commit_must_keep_the_live_resources(bool keepsResources)
    {
        _origin.Commit("main", ("orders.yaml", "orders"));
        using var fixture = new GitSourceFixture(_origin.Path, minSequence: 2, lastUsedCommit: new string('b', 40));
        fixture.Sequence.KeepsLiveResources = _ => keepsResources;

        Assert.Equal(keepsResources, (await fixture.ReadAsync()).IsValid);
    }

    [Fact]
    public async Task Every_branch_reset_increments_the_sequence_number()
    {
        var first = _origin.Commit("main", ("orders.yaml", "1"));
        var second = _origin.Commit("main", ("orders.yaml", "2"));
        using var fixture = new GitSourceFixture(_origin.Path);
        var sequences = new List<long>();
        foreach (var sha in new[] { second, first, second })
        {
            _origin.Reset("main", sha);
            sequences.Add((await fixture.ReadAsync()).Commit.Sequence);
        }

        Assert.Equal([2L, 3L, 4L], sequences);
    }

    [Fact]
    public async Task Sequence_starts_at_the_highest_number_recorded_in_the_cluster()
    {
        _origin.Commit("main", ("orders.yaml", "1"));
        using var fixture = new GitSourceFixture(_origin.Path, minSequence: 40);
        var first = await fixture.ReadAsync();
        _origin.Commit("main", ("orders.yaml", "2"));

        var second = await fixture.ReadAsync();

        Assert.Equal((40L, 41L), (first.Commit.Sequence, second.Commit.Sequence));
    }

    [Fact]
    public async Task Valid_commit_in_the_middle_of_a_rejected_push_is_not_used()
    {
        _origin.Commit("main", ("orders.yaml", "1"));
        using var fixture = new GitSourceFixture(_origin.Path);
        var first = await fixture.ReadAsync();
        _origin.Commit("main", ("orders.yaml", "2"));
        _origin.CommitLink("main", "passwords.yaml", "/etc/passwd");

        var head = await fixture.ReadAsync();

        Assert.False(head.IsValid);
        Assert.Same(first, head.LastValid);
        Assert.Null(first.LastValid);
        _origin.CommitLink("main", "more.yaml", "/etc/passwd");
        Assert.Same(first, (await fixture.ReadAsync()).LastValid);
    }

    /// <summary>The numbers select a valid commit (0 to 2), the invalid head (3) or an unknown commit (4).</summary>
    [Theory]
    [InlineData(0, null, 0)]
    [InlineData(null, 1, 1)]
    [InlineData(0, 1, 1)]
    [InlineData(1, 0, 1)]
    [InlineData(1, 4, 1)]
    [InlineData(null, null, null)]
    [InlineData(3, 1, null)]
    [InlineData(4, 1, null)]
    public async Task Fallback_after_a_restart_is_the_commit_that_was_active(int? used, int? reported, int? expected)
    {
        string[] commits =
        [
            _origin.Commit("main", ("orders.yaml", "1")),
            _origin.Commit("main", ("orders.yaml", "2")),
            _origin.Commit("main", ("orders.yaml", "3")),
            _origin.CommitLink("main", "passwords.yaml", "/etc/passwd"),
            new string('b', 40),
        ];
        using var fixture = new GitSourceFixture(
            _origin.Path,
            options => options.Branch = "main",
            2,
            ShaOf(used),
            ShaOf(reported)
        );

        Assert.Equal(ShaOf(expected), (await fixture.ReadAsync()).LastValid?.Commit.Sha);

        string? ShaOf(int? index) => index is { } value ? commits[value] : null;
    }

    [Fact]
    public async Task Second_source_for_the_same_repository_has_its_own_clone()
    {
        _origin.Commit("main", ("orders.yaml", "orders"));
        using var first = new GitSourceFixture(_origin.Path);
        using var second = new GitSourceFixture(_origin.Path, options => options.CacheDirectory = first.CacheDirectory);

        await first.ReadAsync();
        await second.ReadAsync();

        Assert.Equal(2, Directory.GetDirectories(first.CacheDirectory, "*.git").Length);
    }

    [Theory]
    [InlineData(true, 1)]
    [InlineData(false, 0)]
    public async Task Clone_survives_disposal_only_if_it_is_kept_for_the_next_start(bool keepsClone, int expectedClones)
    {
        _origin.Commit("main", ("orders.yaml", "orders"));
        using var fixture = new GitSourceFixture(_origin.Path);
        await fixture.ReadAsync();

        fixture.Source.KeepsCopy = keepsClone;
        fixture.Source.Dispose();

        Assert.Equal(expectedClones, Directory.GetDirectories(fixture.CacheDirectory, "*.git").Length);
    }

    [Fact]
    public async Task Source_reads_a_file_url()
    {
        _origin.Commit("main", ("orders.yaml", "orders"));
        using var fixture = new GitSourceFixture("file://" + _origin.Path);

        await fixture.ReadAsync();

        Assert.Equal(["orders.yaml=orders"], fixture.Files);
    }

    public void Dispose() => _origin.Dispose();
}
