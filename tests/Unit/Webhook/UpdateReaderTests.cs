using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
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
    private static readonly KafkaCluster Stored = Whole(Before);

    [Theory]
    [InlineData(Brokers, "\"brokers\":{\"replicas\":30,")]
    [InlineData(Brokers, "\"brokers\":{\"replicas\":3,\"jvm\":{\"heap\":\"2Gi\"},")]
    [InlineData(Brokers, "\"brokers\" : { \"replicas\" : 3 , ")]
    [InlineData(",\"storage\":{\"volumes\":[{\"id\":0,\"size\":\"100Gi\"}]}", "")]
    [InlineData("\"100Gi\"", "\"200Gi\"")]
    [InlineData("\"min.insync.replicas\":2", "\"min.insync.replicas\":1")]
    [InlineData("\"name\":\"prod\"", "\"labels\":{\"team\":\"orders\"},\"managedFields\":[{}],\"name\":\"prod\"")]
    public void It_reads_what_reading_all_gives(string was, string now)
    {
        var after = Edited(was, now);

        Assert.Equal(JsonSerializer.Serialize(Whole(after), ResourceJson.Options), JsonSerializer.Serialize(Read(after), ResourceJson.Options));
    }

    [Fact]
    public void What_did_not_change_is_shared()
    {
        var read = Read(Edited(Brokers, "\"brokers\":{\"replicas\":4,"))!;

        Assert.Same(Stored.Metadata, read.Metadata);
        Assert.Same(Stored.Spec.Config, read.Spec.Config);
        Assert.Same(Stored.Spec.Brokers.Storage, read.Spec.Brokers.Storage);
        Assert.Equal((3, 4), (Stored.Spec.Brokers.Replicas, read.Spec.Brokers.Replicas));
    }

    [Theory]
    [InlineData(Brokers, "\"brokers\":{\"replicas\":0,")]
    [InlineData(Brokers, "\"brokers\":{\"replicas\":\"3\",")]
    [InlineData(Brokers, "\"brokers\":{\"replicas\":3,\"replika\":3,")]
    [InlineData(Brokers, "\"brokers\":{\"replicas\":3,\"jvm\":null,")]
    [InlineData("\"version\":\"4.2.1\",", "")]
    [InlineData("\"name\":\"prod\"", "\"name\":null")]
    public void It_gives_up_at_a_fault(string was, string now) => Assert.Null(Read(Edited(was, now)));

    private static string Edited(string was, string now)
    {
        Assert.Contains(was, Before, StringComparison.Ordinal);
        return Before.Replace(was, now, StringComparison.Ordinal);
    }

    private static KafkaCluster Whole(string json) => ResourceJson.Read<KafkaCluster>(JsonElement.Parse(json));

    private static KafkaCluster? Read(string after)
    {
        var json = new JsonStepper(Encoding.UTF8.GetBytes($"{{\"object\":{after}}}"));
        json.EnterObject();
        json.ReadName();
        return (KafkaCluster?)UpdateReader.Read(ref json, Kind, new StoredResource(KubeObject.Of(Kind.Type, JsonElement.Parse(Before)), Stored));
    }
}
