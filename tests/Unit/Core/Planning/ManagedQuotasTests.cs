using GitOpsKafka.Core.Kinds.Clusters.Quotas;

namespace GitOpsKafka.Tests.Unit.Core.Planning;

public sealed class ManagedQuotasTests
{
    [Theory]
    [InlineData("""[{"user": "billing"}]""", 0)]
    [InlineData("""[{"user": "billing", "clientId": "batch"}, {"ip": "192.0.2.1"}]""", 2)]
    public void Record_has_only_entities_that_a_cluster_can_declare(string entries, int count)
    {
        var cluster = World.Cluster();
        var world = new World().Has(cluster, json => json["status"]![ManagedQuotas.Field] = JsonNode.Parse(entries));

        Assert.Equal(count, ManagedQuotas.Of(world.GetLive(cluster.Key)).Count);
    }

    [Theory]
    [InlineData("1048577", 1_048_577L)]
    [InlineData("999999999999999999", 1_000_000_000_000_000_000L)]
    public void Byte_rate_has_the_precision_of_the_protocol(string declared, long reported)
    {
        var quota = new ClientQuota { ProducerByteRate = new(declared) };

        Assert.Equal(reported, quota.ToLimits().ProducerByteRate);
    }
}
