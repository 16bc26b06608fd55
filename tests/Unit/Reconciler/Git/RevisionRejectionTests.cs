using GitOpsKafka.Tests.Support.Git;

namespace GitOpsKafka.Tests.Unit.Reconciler.Git;

public sealed class RevisionRejectionTests : IDisposable
{
    private readonly OriginRepository _origin = new();

    [Fact]
    public async Task Symbolic_link_is_an_error_that_names_the_file()
    {
        _origin.Commit("main", ("orders.yaml", "orders"));
        _origin.CommitLink("main", "topics/users.yaml", "/etc/passwd");
        using var fixture = new GitSourceFixture(_origin.Path);

        var revision = await fixture.ReadAsync();

        Assert.False(revision.IsValid);
        Assert.StartsWith("topics/users.yaml: is a symbolic link", Assert.Single(revision.Errors).ToString());
        Assert.DoesNotContain("topics/users.yaml", fixture.ParsedPaths);
    }

    [Fact]
    public async Task Submodule_is_ignored_with_a_warning()
    {
        _origin.Commit("main", ("orders.yaml", "orders"));
        _origin.CommitSubmodule("main", "shared");
        using var fixture = new GitSourceFixture(_origin.Path);

        var revision = await fixture.ReadAsync();

        Assert.True(revision.IsValid);
        Assert.StartsWith("shared: is a submodule and was ignored", Assert.Single(revision.Warnings).ToString());
    }

    [Fact]
    public async Task Oversized_file_is_rejected_without_being_parsed()
    {
        _origin.Commit("main", ("large.yaml", new string('x', 101)), ("small.yaml", new string('x', 100)));
        using var fixture = new GitSourceFixture(_origin.Path, options => options.MaxFileBytes = 100);

        var revision = await fixture.ReadAsync();

        Assert.StartsWith(
            "large.yaml: is 101 bytes, which exceeds the limit of 100",
            Assert.Single(revision.Errors).ToString()
        );
        Assert.Equal(["small.yaml"], fixture.ParsedPaths);
    }

    [Fact]
    public async Task All_errors_are_reported_together()
    {
        _origin.Commit("main", ("b.yaml", new string('x', 101)), ("c.yaml", new string('x', 102)));
        _origin.CommitLink("main", "a.yaml", "b.yaml");
        using var fixture = new GitSourceFixture(_origin.Path, options => options.MaxFileBytes = 100);

        var revision = await fixture.ReadAsync();

        Assert.Equal(
            ["a.yaml GIT-01", "b.yaml GIT-02", "c.yaml GIT-02"],
            revision.Errors.Select(error => $"{error.File} {error.RuleId}")
        );
    }

    [Fact]
    public async Task Too_many_files_are_rejected()
    {
        _origin.Commit("main", ("a.yaml", ""), ("streaming/b.yaml", ""), ("streaming/c.yaml", ""));
        using var fixture = new GitSourceFixture(_origin.Path, options => options.MaxFiles = 2);

        var revision = await fixture.ReadAsync();

        Assert.StartsWith(".: more than 2 manifest files", Assert.Single(revision.Errors).ToString());
    }

    [Fact]
    public async Task Files_that_exceed_the_total_size_limit_are_rejected()
    {
        _origin.Commit("main", ("a.yaml", new string('x', 60)), ("b.yaml", new string('x', 60)));
        using var fixture = new GitSourceFixture(_origin.Path, options => options.MaxTotalBytes = 100);

        var revision = await fixture.ReadAsync();

        Assert.Equal(
            ("b.yaml", "GIT-04"),
            Assert.Single(revision.Errors) is var error ? (error.File, error.RuleId) : default
        );
    }

    [Fact]
    public async Task Folders_that_exceed_the_nesting_limit_are_rejected()
    {
        _origin.Commit("main", (string.Concat(Enumerable.Repeat("d/", 70)) + "orders.yaml", "orders"));
        using var fixture = new GitSourceFixture(_origin.Path);

        var revision = await fixture.ReadAsync();

        Assert.Equal("GIT-06", Assert.Single(revision.Errors).RuleId);
    }

    [Fact]
    public async Task Revision_is_valid_again_after_the_error_is_fixed()
    {
        _origin.CommitLink("main", "orders.yaml", "elsewhere");
        using var fixture = new GitSourceFixture(_origin.Path);
        await fixture.ReadAsync();
        _origin.Commit("main", ("orders.yaml", "orders"));

        Assert.True((await fixture.ReadAsync()).IsValid);
        Assert.Equal(["orders.yaml=orders"], fixture.Files);
    }

    public void Dispose() => _origin.Dispose();
}
