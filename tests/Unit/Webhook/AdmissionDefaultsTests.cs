using System.Buffers;
using System.Text;
using System.Text.Json.Nodes;
using GitOpsKafka.Tests.Support.Admission;
using GitOpsKafka.Webhook.Admission;

namespace GitOpsKafka.Tests.Unit.Webhook;

public sealed class AdmissionDefaultsTests
{
    private const string Settings = """{"default.replication.factor":3,"min.insync.replicas":2}""";

    [Theory]
    [InlineData(
        "",
        """[{"op":"add","path":"/spec/config","value":{"default.replication.factor":3,"min.insync.replicas":2}}]"""
    )]
    [InlineData(
        ""","config":{}""",
        """[{"op":"add","path":"/spec/config/default.replication.factor","value":3},{"op":"add","path":"/spec/config/min.insync.replicas","value":2}]"""
    )]
    [InlineData(
        ""","config":{"min.insync.replicas":"1"}""",
        """[{"op":"add","path":"/spec/config/default.replication.factor","value":3}]"""
    )]
    [InlineData(
        ""","config":{"default.replication.factor":3}""",
        """[{"op":"add","path":"/spec/config/min.insync.replicas","value":2}]"""
    )]
    [InlineData(""","config":{"default.replication.factor":"2"}""", null)]
    [InlineData($$""","config":{{Settings}}""", null)]
    public void Cluster_with_three_brokers_gets_replication_defaults_for_unset_keys(string config, string? patch) =>
        Assert.Equal(patch, GetPatch(Reviews.Create(Cluster(config), "KafkaCluster"))?.ToJsonString());

    [Fact]
    public void Defaulting_is_idempotent_and_its_result_passes_validation()
    {
        var cluster = JsonNode.Parse(Cluster(""))!;

        foreach (var operation in GetPatch(Reviews.Create(cluster.ToJsonString(), "KafkaCluster"))!)
            cluster["spec"]!["config"] = operation!["value"]!.DeepClone();

        var review = Reviews.Create(cluster.ToJsonString(), "KafkaCluster");
        Assert.Null(GetPatch(review));
        Assert.True(Reviews.Submit(review).IsAllowed());
        Assert.DoesNotContain(Reviews.Submit(review).Warnings(), warning =>
            warning.EndsWith("[KC-016]", StringComparison.Ordinal)
        );
    }

    [Fact]
    public void Small_clusters_topics_updates_and_Git_managed_resources_get_no_defaults()
    {
        var cluster = Cluster("");

        Assert.Null(
            GetPatch(
                Reviews.Create(
                    cluster.Replace("\"brokers\":{\"replicas\":3", "\"brokers\":{\"replicas\":2"),
                    "KafkaCluster"
                )
            )
        );
        Assert.Null(GetPatch(Reviews.Create(Reviews.Orders)));
        Assert.Null(GetPatch(Reviews.Update(cluster, cluster, "KafkaCluster")));
        Assert.Null(
            GetPatch(
                Reviews.Create(
                    cluster.Replace(
                        "\"name\":\"prod\"",
                        "\"name\":\"prod\",\"labels\":{\"gitopskafka.io/source\":\"platform\"}"
                    ),
                    "KafkaCluster"
                )
            )
        );
    }

    [Fact]
    public void Malformed_object_is_left_to_the_validating_webhook() =>
        Assert.Null(GetPatch(Reviews.Create("""{"spec":{"brokers":"three"}}""", "KafkaCluster")));

    /// <summary>Returns a KafkaCluster with three brokers as JSON.</summary>
    /// <param name="config">The <c>config</c> property including its leading comma, or an empty string.</param>
    private static string Cluster(string config) =>
        $$$"""
            {"apiVersion":"gitopskafka.io/v1alpha1","kind":"KafkaCluster","metadata":{"name":"prod","namespace":"streaming"},
             "spec":{"version":"4.2.1","controllers":{"replicas":3,"storage":{"volumes":[{"id":0,"size":"10Gi"}]}},
                     "internalTls":false,"authorization":{"type":"none"},
                     "listeners":[{"name":"plain","port":9092,"tls":false,"authentication":{"type":"none"}}],
                     "brokers":{"replicas":3,"storage":{"volumes":[{"id":0,"size":"100Gi"}]}}{{{config}}}}}
            """;

    private static JsonArray? GetPatch(string review)
    {
        var response = AdmissionReviewer.ReviewForDefaults(new ReadOnlySequence<byte>(Encoding.UTF8.GetBytes(review)));
        Assert.True(response.IsAllowed());
        return response.ResponseJson().TryGetProperty("patch", out var patch)
            ? JsonNode.Parse(patch.GetBytesFromBase64())!.AsArray()
            : null;
    }
}
