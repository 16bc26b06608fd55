using System.Text.Json.Nodes;
using GitOpsKafka.Platform.Kinds.Topics;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Tests.Integration.Fixtures;
using Xunit.Abstractions;

namespace GitOpsKafka.Tests.Integration.Admission;

/// <summary>Tests which writes reach the webhook.</summary>
[Collection(AdmissionCollection.Name)]
public sealed class ReviewTests(AdmissionApiServer server, ITestOutputHelper output)
{
    private const int WriteCount = 20;

    /// <summary>No rule reads owner references, finalizers and similar metadata.</summary>
    [SkippableFact]
    public async Task Writes_that_no_rule_needs_are_not_sent()
    {
        Skip.If(server.SkipReason is not null, server.SkipReason);
        await server.Api.ApplyAsync(Topic(), new ApplyOptions("author"), default);
        var before = await server.Webhook.GetReviewCountAsync();

        for (var write = 0; write < WriteCount; write++)
            await server.Api.ApplyAsync(
                Topic("finalizers", new JsonArray($"example.com/{write}")),
                new ApplyOptions("controller"),
                default
            );
        await server.Api.ApplyAsync(
            Topic("labels", new JsonObject { ["team"] = "payments" }),
            new ApplyOptions("author"),
            default
        );

        var expected = before + 1;
        await Eventually.TrueAsync(
            async () => await server.Webhook.GetReviewCountAsync() >= expected,
            "the last write to be counted"
        );
        // If the API server's cache lags behind its last write, it retries the next write and calls the webhook again.
        Assert.InRange(await server.Webhook.GetReviewCountAsync(), expected, expected + (WriteCount / 4));
        output.WriteLine($"{expected - before} admission requests for {WriteCount + 1} writes");
    }

    /// <summary>Returns a KafkaTopic.</summary>
    /// <param name="field">A metadata field to set. With <c>finalizers</c>, the spec is omitted.</param>
    private static KubeObject Topic(string? field = null, JsonNode? value = null)
    {
        var json = new JsonObject
        {
            ["apiVersion"] = ResourceKinds.ApiVersion,
            ["kind"] = KafkaTopic.KindName,
            ["metadata"] = new JsonObject { ["name"] = "counted", ["namespace"] = "streaming" },
        };
        if (field is not "finalizers")
            json["spec"] = new JsonObject
            {
                ["clusterRef"] = new JsonObject { ["name"] = "orders" },
                ["partitions"] = 3,
                ["replicationFactor"] = 1,
            };
        if (field is not null)
            json["metadata"]![field] = value;
        return KubeObject.Of(ResourceKinds.Topics, json);
    }
}
