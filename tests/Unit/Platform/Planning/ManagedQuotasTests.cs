using GitOpsKafka.Platform.Kinds.Clusters.Quotas;

namespace GitOpsKafka.Tests.Unit.Platform.Planning;

public sealed class ManagedQuotasTests
{
    [Theory]
    [InlineData("""[{"user": "billing"}]""", 0)]
    [InlineData("""[{"user": "billing", "clientId": "batch"}, {"ip": "192.0.2.1"}]""", 2)]
    public void Record_has_only_entities_that_a_cluster_can_declare(string annotation, int count)
    {
        var cluster = World.Cluster();
        var world = new World().Has(cluster, json =>
            json["metadata"]!["annotations"]![ManagedQuotas.Annotation] = annotation
        );

        Assert.Equal(count, ManagedQuotas.Of(world.GetLive(cluster.Key)).Count);
    }
}
