using GitOpsKafka.Tests.Unit.Simulation.Nodes;
using static GitOpsKafka.Tests.Unit.Simulation.Kubernetes.Manifests;

namespace GitOpsKafka.Tests.Unit.Simulation.Kafka;

public sealed class QuotaTests
{
    private static readonly QuotaEntity Anna = new() { User = new("anna") };
    private static readonly QuotaEntity AnyAddress = new() { Ip = QuotaName.Default };

    private readonly SimulatedPlatform _platform = new();

    [Fact]
    public void Quotas_persist_until_they_are_removed_or_the_cluster_is_deleted() =>
        Run(async () =>
        {
            var cluster = await _platform.ApplyAsync(OrdersCluster("""{"version": "4.2.1"}"""));
            await _platform.Orders.SetQuotaAsync(Anna, new QuotaLimits { ProducerByteRate = 1000 }, default);
            await _platform.Orders.SetQuotaAsync(Anna, new QuotaLimits { ConsumerByteRate = 2000 }, default);
            await _platform.Orders.SetQuotaAsync(AnyAddress, new QuotaLimits { ConnectionCreationRate = 5 }, default);
            Assert.Equal(2, (await _platform.Orders.DescribeQuotasAsync(default)).Count);

            await _platform.Orders.SetQuotaAsync(AnyAddress, QuotaLimits.None, default);
            Assert.Equal(
                [KeyValuePair.Create(Anna, new QuotaLimits { ConsumerByteRate = 2000 })],
                await _platform.Orders.DescribeQuotasAsync(default)
            );

            await _platform.Api.DeleteAsync(cluster.Key, null, default);
            Assert.Empty(await _platform.Orders.DescribeQuotasAsync(default));
        });

    [Fact]
    public void Invalid_quotas_are_rejected() =>
        Run(async () =>
        {
            await AssertRejectedAsync(new QuotaEntity(), QuotaLimits.None);
            await AssertRejectedAsync(Anna with { Ip = QuotaName.Default }, QuotaLimits.None);
            await AssertRejectedAsync(Anna, new QuotaLimits { ConnectionCreationRate = 5 });
            await AssertRejectedAsync(AnyAddress, new QuotaLimits { ProducerByteRate = 1000 });
            await AssertRejectedAsync(Anna, new QuotaLimits { RequestPercentage = 0 });
        });

    private void Run(Func<Task> program) =>
        _platform.Run(async () =>
        {
            await _platform.ApplyAsync(Brokers());
            await _platform.WaitAsync(15);
            await program();
        });

    private async Task AssertRejectedAsync(QuotaEntity entity, QuotaLimits limits) =>
        Assert.True(
            (
                await Assert.ThrowsAsync<ServerApiException>(() =>
                    _platform.Orders.SetQuotaAsync(entity, limits, default)
                )
            ).IsRejection
        );
}
