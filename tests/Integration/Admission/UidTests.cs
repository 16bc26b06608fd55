using GitOpsKafka.Core.Kinds.Topics;

namespace GitOpsKafka.Tests.Integration.Admission;

/// <summary>Tests that a write for one object does not affect a later object with the same name.</summary>
[Collection(AdmissionCollection.Name)]
public sealed class UidTests(AdmissionApiServer server, ITestOutputHelper output)
{
    private static readonly ApplyOptions Author = new("author");

    private static readonly KubeObject Topic = KubeObject.Of(
        ResourceKinds.Topics,
        JsonElement.Parse(
            """
            {"apiVersion":"gitopskafka.io/v1alpha1","kind":"KafkaTopic","metadata":{"name":"returned","namespace":"streaming"},
             "spec":{"clusterRef":{"name":"nowhere"},"partitions":3,"replicationFactor":1}}
            """
        )
    );

    [SkippableFact]
    public async Task Partial_apply_to_a_deleted_or_recreated_object_is_a_conflict()
    {
        Skip.If(server.SkipReason is not null, server.SkipReason);
        var first = await server.Api.ApplyAsync(Topic, Author, default);
        var part = first.ToApplyPatch(
            "metadata",
            new JsonObject { ["labels"] = new JsonObject { ["team"] = "payments" } }
        );
        Assert.True(await server.Api.DeleteAsync(first.Key, first.Uid, default));

        await AssertConflictAsync(() => server.Api.ApplyAsync(part, Author, default));
        var second = await server.Api.ApplyAsync(Topic, Author, default);
        await AssertConflictAsync(() => server.Api.ApplyAsync(part, Author, default));
        await AssertConflictAsync(() =>
            server.Api.RemoveFinalizerAsync(first, MetadataKeys.TeardownFinalizer, default)
        );

        Assert.Equal(second.ResourceVersion, (await server.Api.GetAsync(first.Key, default))?.ResourceVersion);
    }

    private async Task AssertConflictAsync(Func<Task> write)
    {
        var rejection = await Assert.ThrowsAsync<KubernetesApiException>(write);
        output.WriteLine(rejection.Message);
        Assert.True(rejection.IsConflict, $"{rejection.Status}: {rejection.Message}");
    }
}
