using GitOpsKafka.Platform.Kinds.Clusters.Quotas;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Observation;

namespace GitOpsKafka.Tests.Simulation.Operations;

public sealed class QuotaTests
{
    private const string Brokers = "brokers: {replicas: 3}";

    private static readonly QuotaEntity DefaultUser = new() { User = QuotaName.Default };
    private static readonly QuotaEntity Foreign = new() { ClientId = new QuotaName("manual") };
    private static readonly QuotaLimits Manual = new() { RequestPercentage = 5 };

    [Fact]
    public void Declared_quotas_are_restored_and_removed_and_others_are_left_alone() =>
        OperatedCluster.Run(
            $"{Brokers}, quotas: [{{user: <default>, producerByteRate: 1Mi}}, "
                + $"{{ip: 10.0.0.7, connectionCreationRate: 3}}]",
            async cluster =>
            {
                var pods = cluster.UidsOf(ResourceType.Pods);
                await cluster.Admin.SetQuotaAsync(DefaultUser, Manual, default);
                await cluster.Admin.SetQuotaAsync(Foreign, Manual, default);
                await cluster.WaitAsync(2);

                var quotas = await cluster.Admin.DescribeQuotasAsync(default);
                Assert.Equal(3, quotas.Count);
                Assert.Equal(new QuotaLimits { ProducerByteRate = 1 << 20 }, quotas[DefaultUser]);

                cluster.Platform.Kill("worker");
                await cluster.ApplyAsync(Brokers);
                await cluster.WaitAsync(1);

                Assert.Equal(Foreign, Assert.Single(await cluster.Admin.DescribeQuotasAsync(default)).Key);
                Assert.Null(cluster.Live.Annotation(ManagedQuotas.Annotation));
                Assert.Equal(pods, cluster.UidsOf(ResourceType.Pods));
            }
        );
}
