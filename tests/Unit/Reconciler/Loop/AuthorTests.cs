using GitOpsKafka.Queries.Audit;
using GitOpsKafka.Reconciler.Git;
using GitOpsKafka.Reconciler.Loop;
using GitOpsKafka.Tests.Support.Git;
using GitOpsKafka.Tests.Unit.Core.Planning;

namespace GitOpsKafka.Tests.Unit.Reconciler.Loop;

/// <summary>Tests which commit of a real repository is named as the cause when several arrive together.</summary>
public sealed class AuthorTests : IDisposable
{
    private const string File = "shop/topics.yaml";

    private static readonly string Orders = Topic("orders", days: 7);
    private static readonly string ShorterOrders = Topic("orders", days: 1);
    private static readonly string Carts = Topic("carts", days: 7);

    private readonly CommitOrigins _origins = new();
    private readonly OriginRepository _origin = new();
    private readonly GitDesiredSource _source;

    public AuthorTests()
    {
        _origin.Commit("main", (File, Orders + Carts));
        _source = _origin.CreateSource();
    }

    public void Dispose()
    {
        _source.Dispose();
        _origin.Dispose();
    }

    [Theory]
    [InlineData("comment", false)]
    [InlineData("comment", true)]
    [InlineData("other topic", false)]
    [InlineData("move", false)]
    public async Task Later_commit_that_leaves_the_resource_unchanged_is_not_its_cause(string later, bool isRestarted)
    {
        if (!isRestarted)
            await ReadAsync();
        var edit = CommitAs("Alice", "main", (File, ShorterOrders + Carts));
        (string, string?)[] files = later switch
        {
            "comment" => [(File, $"{ShorterOrders}# Agreed with the team.\n{Carts}")],
            "other topic" => [(File, ShorterOrders + Topic("carts", days: 9))],
            _ => [(File, null), ("store/all.yaml", Carts + ShorterOrders)],
        };
        CommitAs("Bob", "main", files);

        var cause = _origins.FindLastChange(Find(await ReadAsync(), "orders"));

        Assert.Equal((edit, "Alice"), (cause!.Sha, EventText.Author(cause)));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Deletion_names_the_commit_that_removed_the_manifest(bool isRestarted)
    {
        var first = await _source.ReadAsync(CancellationToken.None);
        if (!isRestarted)
            _origins.Update(first, new World().Observed);
        CommitAs("Alice", "main", (File, ShorterOrders + Carts));
        var removal = CommitAs("Bob", "main", (File, ShorterOrders));
        CommitAs("Carol", "main", (File, Orders));
        var head = await ReadAsync();

        var carts = Find(first, "carts");
        var cause = new Cause.FromCommit(head.Commit);
        var deletion = new Change(
            "c1",
            carts.Key,
            ChangeOperation.Delete,
            cause,
            null,
            carts.Manifest.Json,
            [],
            [],
            null
        );

        Assert.Equal(removal, _origins.Find(deletion, live: null)?.Sha);
    }

    [Fact]
    public async Task Merge_names_the_author_of_the_edit_and_the_person_who_merged_it()
    {
        await ReadAsync();
        _origin.Fork("feature", from: "main");
        var edit = CommitAs("Alice", "feature", (File, ShorterOrders + Carts));
        CommitAs("Bob", "feature", (File, ShorterOrders + Topic("carts", days: 9)));
        CommitAs("Carol", "main", ("README.md", "Topics"));
        _origin.Author = "Maria";
        var merge = _origin.Merge("main", "feature");
        var head = await ReadAsync();

        var origin = _origins.FindLastChange(Find(head, "orders"));

        var cause = CauseData.Of(new Cause.FromCommit(head.Commit) { ChangedIn = origin });
        Assert.Equal(
            $"commit {EventText.ShortId(edit)} by Alice, merged by Maria in {merge[..8]}",
            EventText.DescribeCause(cause)
        );
        Assert.Equal("Bob, merged by Maria", EventText.Author(_origins.FindLastChange(Find(head, "carts"))!));
    }

    [Fact]
    public async Task Commits_of_one_push_record_their_order()
    {
        await ReadAsync();
        CommitAs("Alice", "main", (File, ShorterOrders + Carts));
        CommitAs("Bob", "main", (File, ShorterOrders + Topic("carts", days: 9)));
        var head = await ReadAsync();

        Assert.Equal(1, _origins.FindLastChange(Find(head, "orders"))?.NewerCommits);
        Assert.Equal(0, _origins.FindLastChange(Find(head, "carts"))?.NewerCommits);
    }

    [Fact]
    public async Task Rendered_resource_is_not_changed_by_an_edit_of_another_manifest_in_its_folder()
    {
        var edit = CommitAs("Alice", "main", (File, ShorterOrders + Carts));
        CommitAs("Bob", "main", (File, ShorterOrders + Topic("carts", days: 9)));

        var rendered = Find(await ReadAsync(), "orders") with { Location = "shop/kustomization.yaml:1" };

        Assert.Equal(edit, _origins.FindLastChange(rendered)?.Sha);
    }

    private static DesiredResource Find(Revision revision, string name) =>
        revision.Resources.Values.Single(desired => desired.Key.Name == name);

    private static string Topic(string name, int days) =>
        $$"""
            ---
            apiVersion: gitopskafka.io/v1alpha1
            kind: KafkaTopic
            metadata: {name: {{name}}, namespace: streaming}
            spec: {clusterRef: {name: main}, partitions: 1, config: {retention.ms: {{days * 86_400_000}} } }

            """;

    private string CommitAs(string author, string branch, params (string Path, string? Content)[] files)
    {
        _origin.Author = author;
        return _origin.Commit(branch, files);
    }

    private async Task<Revision> ReadAsync()
    {
        var revision = await _source.ReadAsync(CancellationToken.None);
        Assert.Empty(revision.Errors);
        _origins.Update(revision, new World().Observed);
        return revision;
    }
}
