using GitOpsKafka.Tests.Support.Git;

namespace GitOpsKafka.Tests.Unit.Reconciler.Git;

public sealed class CommitHistoryTests : IDisposable
{
    private readonly OriginRepository _origin = new();

    public void Dispose() => _origin.Dispose();

    [Fact]
    public async Task Revision_lists_its_ancestors_with_the_paths_that_they_changed()
    {
        var first = _origin.Commit("main", ("shop/topics/orders.yaml", "1"), ("shop/user.yaml", "1"));
        using var fixture = new GitSourceFixture(_origin.Path);
        await fixture.ReadAsync();
        _origin.Author = "Bob";
        var second = _origin.Commit("main", ("bank/ledger.yaml", "1"));
        var third = _origin.Commit("main", ("shop/topics/orders.yaml", "2"), ("shop/user.yaml", null));

        var history = (await fixture.ReadAsync()).History;

        Assert.Equal([third, second, first], history.Select(past => past.Commit.Sha));
        Assert.StartsWith("Bob", history[1].Commit.Author, StringComparison.Ordinal);
        Assert.Equal([true, false, true], history.Select(past => past.ChangesFile("shop/topics/orders.yaml")));
        Assert.Equal([true, false, true], history.Select(past => past.ChangesFile("shop/user.yaml")));
        Assert.Equal([false, true, false], history.Select(past => past.ChangesFolder("bank")));
        Assert.Equal([true, false, true], history.Select(past => past.ChangesFolder("shop/topics")));
        Assert.False(history[0].ChangesFile("shop/topics/payments.yaml"));
    }

    [Fact]
    public async Task Commit_that_removes_a_folder_does_not_change_a_file_that_was_removed_earlier()
    {
        _origin.Commit("main", ("shop/orders.yaml", "1"), ("shop/users/app.yaml", "1"), ("ledger.yaml", "1"));
        using var fixture = new GitSourceFixture(_origin.Path);
        await fixture.ReadAsync();
        _origin.Commit("main", ("shop/orders.yaml", null));
        _origin.Commit("main", ("shop/users/app.yaml", null));

        var history = (await fixture.ReadAsync()).History;

        Assert.Equal([false, true, true], history.Select(past => past.ChangesFile("shop/orders.yaml")));
        Assert.Equal([true, false, true], history.Select(past => past.ChangesFile("shop/users/app.yaml")));
        Assert.Equal([true, false, true], history.Select(past => past.ChangesFolder("shop/users")));
    }

    [Fact]
    public async Task Commit_that_adds_a_folder_again_does_not_remove_its_earlier_files()
    {
        _origin.Commit("main", ("shop/orders.yaml", "1"), ("ledger.yaml", "1"));
        using var fixture = new GitSourceFixture(_origin.Path);
        await fixture.ReadAsync();
        _origin.Commit("main", ("shop/orders.yaml", null));
        _origin.Commit("main", ("shop/payments.yaml", "1"));

        var history = (await fixture.ReadAsync()).History;

        Assert.Equal(
            [false, true],
            history
                .Take(2)
                .Select(past => past.WithoutAddedParentsOf("shop/orders.yaml").ChangesFile("shop/orders.yaml"))
        );
    }

    [Fact]
    public async Task History_omits_the_commits_that_a_force_push_removed()
    {
        var first = _origin.Commit("main", ("orders.yaml", "1"));
        _origin.Commit("main", ("orders.yaml", "2"));
        using var fixture = new GitSourceFixture(_origin.Path);
        await fixture.ReadAsync();
        _origin.Reset("main", first);
        var rewritten = _origin.Commit("main", ("payments.yaml", "1"));

        Assert.Equal([rewritten, first], (await fixture.ReadAsync()).History.Select(past => past.Commit.Sha));
    }
}
