using GitOpsKafka.Core.Kinds.Sources;
using GitOpsKafka.Reconciler.Git;
using GitOpsKafka.Tests.Support.Git;
using GitOpsKafka.Tests.Unit.Reconciler.Git;

namespace GitOpsKafka.Tests.Unit.Reconciler.Sources;

/// <summary>Tests a reconciler as the Helm chart configures it: without its own repository, in some namespaces.</summary>
public sealed class ChartConfigurationTests
{
    [Fact]
    public async Task GitSources_are_tracked_and_reconciled_without_a_repository()
    {
        await using var fixture = new ReconcilerFixture(hasRepository: false, namespaces: "gitopskafka,payments");
        using var server = await GitServer.StartAsync(fixture.Folder.Path);
        using var repository = new OriginRepository(fixture.Folder.Folder("payments.git"));
        repository.Commit("main", ("topic.yaml", TopicIn("payments")));
        await fixture.StartAsync();

        await fixture.ApplySourceAsync("main", $$"""{"url":"{{server.Url("payments.git")}}"}""", "gitopskafka");

        await fixture.WaitForReasonAsync("main", "RevisionInForce");
        var request = await fixture.WaitForEventAsync<PlatformEvent.ChangeRequested>(requested =>
            requested.Resource.Kind == GitSource.KindName
        );
        Assert.Equal("GitSource/gitopskafka/kubectl", request.Cause.Commit.Source.ToString());
    }

    [Fact]
    public async Task Commit_with_a_resource_in_an_unwatched_namespace_is_rejected()
    {
        await using var fixture = new ReconcilerFixture(hasRepository: false, namespaces: "gitopskafka,payments");
        using var server = await GitServer.StartAsync(fixture.Folder.Path);
        using var repository = new OriginRepository(fixture.Folder.Folder("payments.git"));
        repository.Commit("main", ("topic.yaml", TopicIn("shipping")));
        await fixture.StartAsync();

        await fixture.ApplySourceAsync("main", $$"""{"url":"{{server.Url("payments.git")}}"}""", "gitopskafka");

        var status = await fixture.WaitForReasonAsync("main", "RevisionRejected");
        Assert.Contains(
            "watches only the namespaces gitopskafka, payments",
            status.Conditions[0].Message,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void Shared_limits_are_validated_and_a_URL_is_rejected()
    {
        var validator = new SharedGitOptionsValidator();

        var invalid = validator.Validate(null, new GitSourceOptions { Url = "/srv/platform.git", MaxFiles = 0 });

        Assert.True(validator.Validate(null, new GitSourceOptions()).Succeeded);
        Assert.Equal(["MaxFiles", "Url"], invalid.Failures!.Select(failure => failure.Split(':')[0]));
    }

    private static string TopicIn(string @namespace) => SampleRepository.Topic("invoices", 3, @namespace);
}
