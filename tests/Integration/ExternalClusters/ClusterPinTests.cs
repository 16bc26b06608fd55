using GitOpsKafka.Clients.Kafka;
using GitOpsKafka.Clients.Kafka.Admin;

namespace GitOpsKafka.Tests.Integration.ExternalClusters;

[Trait("Category", "Soak")]
public sealed class ClusterPinTests
{
    [SkippableFact]
    public async Task Nothing_is_written_to_a_bootstrap_server_of_another_cluster()
    {
        Skip.If(TestDependencies.Current.KafkaSkipReason is not null, TestDependencies.Current.KafkaSkipReason);
        await using var ours = await KafkaBroker.StartNewAsync(default);
        await using var other = await KafkaBroker.StartNewAsync(default);
        using var oursAdmin = Connect(ours.BootstrapServers, pin: null);
        using var otherAdmin = Connect(other.BootstrapServers, pin: null);
        var pin = new ClusterPin("legacy", (await oursAdmin.DescribeClusterAsync(default)).ClusterId);

        using (var moved = Connect(other.BootstrapServers, pin))
        {
            var quota = new QuotaEntity { User = new QuotaName("anna") };
            var failure = await Assert.ThrowsAsync<ServerApiException>(() =>
                moved.SetQuotaAsync(quota, new QuotaLimits { ProducerByteRate = 1 }, default)
            );
            Assert.Equal(ExternalReasons.ClusterIdMismatch, failure.Reason);
        }

        var reasons = new HashSet<string?>();
        foreach (var (attempt, (first, second)) in new[] { (ours, other), (other, ours) }.Index())
        {
            using var mixed = Connect($"{first.BootstrapServers},{second.BootstrapServers}", pin);
            var failure = await Record.ExceptionAsync(() =>
                mixed.CreateTopicAsync($"orders-{attempt}", 1, 1, new Dictionary<string, string>(), default)
            );
            reasons.Add(failure is null ? null : Assert.IsType<ServerApiException>(failure).Reason);
        }

        Assert.Equal([null, ExternalReasons.ClusterIdMismatch], reasons.Order(StringComparer.Ordinal));
        Assert.Empty((await otherAdmin.ListTopicsAsync(default)).Topics);
        Assert.Empty(await otherAdmin.DescribeQuotasAsync(default));
    }

    [SkippableFact]
    public async Task Canary_uses_only_brokers_of_the_pinned_cluster()
    {
        Skip.If(TestDependencies.Current.KafkaSkipReason is not null, TestDependencies.Current.KafkaSkipReason);
        await using var broker = await KafkaBroker.StartNewAsync(default);
        using var admin = Connect(broker.BootstrapServers, pin: null);
        var id = (await admin.DescribeClusterAsync(default)).ClusterId;

        var failure = await Assert.ThrowsAsync<ServerApiException>(() => DescribeAsync("another-cluster"));

        Assert.Equal(ExternalReasons.ClusterIdMismatch, failure.Reason);
        Assert.Equal(id, await DescribeAsync(id));

        async Task<string?> DescribeAsync(string pinnedId)
        {
            var endpoint = EndpointOf(broker.BootstrapServers, new ClusterPin("legacy", pinnedId));
            using var canary = new CanaryClient(_ => Task.FromResult(endpoint), TimeSpan.Zero, TimeProvider.System);
            await canary.RefreshEndpointAsync(default);
            return (await canary.DescribeAsync(broker: null, default)).ClusterId;
        }
    }

    private static KafkaAdmin Connect(string bootstrap, ClusterPin? pin) =>
        new(EndpointOf(bootstrap, pin), TimeSpan.FromSeconds(30), forwarder: null);

    private static KafkaEndpoint EndpointOf(string bootstrap, ClusterPin? pin) =>
        KafkaEndpoint.Of(new ResolvedConnection(bootstrap, Tls: null)) with
        {
            Pin = pin,
        };
}
