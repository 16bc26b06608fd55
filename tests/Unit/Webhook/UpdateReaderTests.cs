using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using GitOpsKafka.Platform.Kinds.Clusters;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Platform.Rules;
using GitOpsKafka.Webhook.Admission;

namespace GitOpsKafka.Tests.Unit.Webhook;

public sealed class UpdateReaderTests
{
    private const string Brokers = "\"brokers\":{\"replicas\":3,";

    private static readonly ResourceKind Kind = ResourceKinds.Get(KafkaCluster.KindName);
    private static readonly string Before = JsonNode.Parse(Reviews.Prod)!.ToJsonString();
    private static readonly KafkaCluster Live = ParseFully(Before);

    [Theory]
    [InlineData(Brokers, "\"brokers\":{\"replicas\":30,")]
    [InlineData(Brokers, "\"brokers\":{\"replicas\":3,\"jvm\":{\"heap\":\"2Gi\"},")]
    [InlineData(Brokers, "\"brokers\" : { \"replicas\" : 3 , ")]
    [InlineData(",\"storage\":{\"volumes\":[{\"id\":0,\"size\":\"100Gi\"}]}", "")]
    [InlineData("\"100Gi\"", "\"200Gi\"")]
    [InlineData("\"min.insync.replicas\":2", "\"min.insync.replicas\":1")]
    [InlineData("\"name\":\"prod\"", "\"labels\":{\"team\":\"orders\"},\"managedFields\":[{}],\"name\":\"prod\"")]
    public void Incremental_parse_matches_a_full_parse(string oldText, string newText)
    {
        var after = Edited(oldText, newText);

        Assert.Equal(
            JsonSerializer.Serialize(ParseFully(after), ResourceJson.Options),
            JsonSerializer.Serialize(Read(after), ResourceJson.Options)
        );
    }

    [Fact]
    public void Unchanged_parts_are_shared_with_the_live_resource()
    {
        var read = Read(Edited(Brokers, "\"brokers\":{\"replicas\":4,"))!;

        Assert.Same(Live.Metadata, read.Metadata);
        Assert.Same(Live.Spec.Config, read.Spec.Config);
        Assert.Same(Live.Spec.Brokers.Storage, read.Spec.Brokers.Storage);
        Assert.Equal((3, 4), (Live.Spec.Brokers.Replicas, read.Spec.Brokers.Replicas));
    }

    [Theory]
    [InlineData(Brokers, "\"brokers\":{\"replicas\":0,")]
    [InlineData(Brokers, "\"brokers\":{\"replicas\":\"3\",")]
    [InlineData(Brokers, "\"brokers\":{\"replicas\":3,\"replika\":3,")]
    [InlineData(Brokers, "\"brokers\":{\"replicas\":3,\"jvm\":null,")]
    [InlineData("\"version\":\"4.2.1\",", "")]
    [InlineData("\"name\":\"prod\"", "\"name\":null")]
    public void Invalid_object_returns_null(string oldText, string newText) =>
        Assert.Null(Read(Edited(oldText, newText)));

    private static string Edited(string oldText, string newText)
    {
        Assert.Contains(oldText, Before, StringComparison.Ordinal);
        return Before.Replace(oldText, newText, StringComparison.Ordinal);
    }

    private static KafkaCluster ParseFully(string json) => ResourceJson.Read<KafkaCluster>(JsonElement.Parse(json));

    private static KafkaCluster? Read(string after)
    {
        var json = new JsonCursor(Encoding.UTF8.GetBytes($"{{\"object\":{after}}}"));
        json.EnterObject();
        json.ReadName();
        return (KafkaCluster?)
            UpdateReader.Read(
                ref json,
                Kind,
                new CachedResource(KubeObject.Of(Kind.Type, JsonElement.Parse(Before)), Live)
            );
    }
}
