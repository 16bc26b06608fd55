using System.Text;
using System.Text.Json.Nodes;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.TestCluster;
using GitOpsKafka.Tests.Integration.Fixtures;
using Xunit.Abstractions;

namespace GitOpsKafka.Tests.Integration.Admission;

/// <summary>What reaches the webhook, and what becomes of it when it is too much.</summary>
public abstract class ReviewTests(JudgedServer server, bool isSparing, ITestOutputHelper output)
{
    private const int Writes = 20;

    /// <summary>Owners, finalizers and the like: no rule looks at them.</summary>
    [SkippableFact]
    public async Task Writes_that_no_rule_needs_are_sent_by_old_servers_alone()
    {
        Skip.If(server.WhySkipped is not null, server.WhySkipped);
        await server.Api.ApplyAsync(Topic(), new ApplyOptions("author"), default);
        var before = await server.Webhook.ReviewsAsync();

        for (var write = 0; write < Writes; write++)
            await server.Api.ApplyAsync(Topic("finalizers", new JsonArray($"example.com/{write}")), new ApplyOptions("controller"), default);
        await server.Api.ApplyAsync(Topic("labels", new JsonObject { ["team"] = "payments" }), new ApplyOptions("author"), default);

        var expected = before + 1 + (isSparing ? 0 : Writes);
        await Eventually.TrueAsync(async () => await server.Webhook.ReviewsAsync() >= expected, "the last write to be counted");
        // A server whose cache is behind its own last write does the next one again, and asks again.
        Assert.InRange(await server.Webhook.ReviewsAsync(), expected, expected + (Writes / 4));
        output.WriteLine($"{expected - before} reviews of {Writes + 1} writes");
    }

    [SkippableFact]
    public async Task Reviews_beyond_the_limit_are_refused_with_their_uid_and_not_kept()
    {
        Skip.If(server.WhySkipped is not null, server.WhySkipped);
        using var http = server.Authority.CreateHttpClient();
        var body = Encoding.UTF8.GetBytes($$$$"""{"kind":"AdmissionReview","apiVersion":"admission.k8s.io/v1","request":{"uid":"705ab4f5","object":{"spec":"{{{{new string('x', 8 << 20)}}}}"}}}""");
        await SendAsync(5);
        var before = server.Webhook.ResidentMiB;

        await SendAsync(40);

        output.WriteLine($"{before:0} MiB resident, and {server.Webhook.ResidentMiB:0} MiB after 40 reviews of 8 MiB");
        Assert.InRange(server.Webhook.ResidentMiB, 0, before + 64);

        async Task SendAsync(int times)
        {
            for (var time = 0; time < times; time++)
            {
                using var content = new ByteArrayContent(body) { Headers = { ContentType = new("application/json") } };
                using var answer = await http.PostAsync(server.Webhook.Url, content);
                var response = JsonNode.Parse(await answer.Content.ReadAsStringAsync())!["response"]!;
                Assert.Equal(("705ab4f5", false, 413), (response["uid"]!.GetValue<string>(), response["allowed"]!.GetValue<bool>(), response["status"]!["code"]!.GetValue<int>()));
            }
        }
    }

    /// <param name="field">Of the metadata, in place of the spec.</param>
    private static KubeObject Topic(string? field = null, JsonNode? value = null)
    {
        var json = new JsonObject
        {
            ["apiVersion"] = ResourceKinds.ApiVersion,
            ["kind"] = KafkaTopic.KindName,
            ["metadata"] = new JsonObject { ["name"] = "counted", ["namespace"] = "streaming" },
        };
        if (field is not "finalizers")
            json["spec"] = new JsonObject { ["clusterRef"] = new JsonObject { ["name"] = "orders" }, ["partitions"] = 3, ["replicationFactor"] = 1 };
        if (field is not null)
            json["metadata"]![field] = value;
        return KubeObject.Of(ResourceKinds.Topics, json);
    }
}

[Collection(OldJudgedCollection.Name)]
public sealed class OldServerReviewTests(OldJudgedServer server, ITestOutputHelper output) : ReviewTests(server, isSparing: false, output);

[Collection(ModernJudgedCollection.Name)]
public sealed class ModernServerReviewTests(ModernJudgedServer server, ITestOutputHelper output) : ReviewTests(server, isSparing: true, output);
