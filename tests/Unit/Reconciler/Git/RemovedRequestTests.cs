using GitOpsKafka.Reconciler;
using GitOpsKafka.Reconciler.Git;
using GitOpsKafka.Reconciler.Git.History;
using GitOpsKafka.Tests.Support.Git;
using Microsoft.Extensions.Options;

namespace GitOpsKafka.Tests.Unit.Reconciler.Git;

public sealed class RemovedRequestTests
{
    [Theory]
    [InlineData("billing", "INC-47", false, true)]
    [InlineData("billing", "INC-47", true, true)]
    [InlineData("billing", "INC-4", false, false)]
    [InlineData("shipping", "INC-47", false, false)]
    public async Task Reset_that_was_removed_before_the_start_is_recognized(
        string group,
        string id,
        bool isCommentedOut,
        bool hasReturned
    )
    {
        using var folder = new TemporaryFolder();
        using var origin = new OriginRepository(folder.Folder("platform.git"));
        var old = Group("billing", "INC-47");
        var remainder = isCommentedOut ? old.Replace("offsetReset", "# offsetReset", StringComparison.Ordinal) : null;
        origin.Commit("main", ("groups/app.yaml", old), ("audit.yaml", Group("audit", "first")));
        origin.Commit("main", ("groups/app.yaml", remainder));
        using var source = SourceOf(origin, folder);
        Assert.Empty((await source.ReadAsync(default)).Errors);

        origin.Commit("main", ("groups/app.yaml", Group(group, id)));
        var revision = await source.ReadAsync(default);

        Assert.Empty(revision.Errors);
        Assert.Equal(hasReturned ? group : null, revision.ReturnedRequests.SingleOrDefault()?.Name);
    }

    [Fact]
    public async Task Head_that_does_not_descend_from_the_active_commit_names_that_commit()
    {
        using var folder = new TemporaryFolder();
        using var origin = new OriginRepository(folder.Folder("platform.git"));
        origin.Commit("main", ("carts.yaml", Group("carts", "first")));
        using var source = SourceOf(origin, folder);
        var older = (await source.ReadAsync(default)).Commit.Sha;
        origin.Commit("main", ("refunds.yaml", Group("refunds", "first")));
        var newer = await source.ReadAsync(default);

        using var repository = new LibGit2Sharp.Repository(origin.Path);
        repository.Refs.UpdateTarget("refs/heads/main", older);

        Assert.Null(newer.Replaces);
        Assert.Equal(newer.Commit.Sha, (await source.ReadAsync(default)).Replaces);
    }

    private static GitDesiredSource SourceOf(OriginRepository origin, TemporaryFolder folder) =>
        new(
            Options.Create(new GitSourceOptions { Url = origin.Path, CacheDirectory = folder.Folder("cache") }),
            ReconcilerServices.CreateReading(),
            new RevisionSequence(),
            TimeProvider.System,
            new MemoryLog<GitDesiredSource>()
        );

    private static string Group(string name, string id) =>
        $$"""
            apiVersion: gitopskafka.io/v1alpha1
            kind: KafkaGroup
            metadata: {name: {{name}}, namespace: streaming}
            spec:
              clusterRef: {name: main}
              offsetReset: {id: {{id}}, until: '2099-12-31', topics: [{name: orders, to: earliest}]}
            """;
}
