using GitOpsKafka.Clients.Bus;
using GitOpsKafka.Clients.Kafka.Admin;
using Microsoft.Extensions.Options;

namespace GitOpsKafka.Tests.Integration;

/// <summary>
/// Tests topics whose brokers are unavailable. Kafka 4.1 and later may report that such a partition has no in-sync
/// replica (KIP-966).
/// </summary>
public sealed class OfflineTopicTests
{
    private static readonly CancellationToken None = CancellationToken.None;

    [SkippableFact]
    [Trait("Category", "Soak")]
    public async Task Topic_without_an_in_sync_replica_is_still_described()
    {
        Skip.If(
            TestDependencies.Current.KafkaVersionSkipReason("4.3.1") is not null,
            TestDependencies.Current.KafkaVersionSkipReason("4.3.1")
        );
        await using var brokers = await KafkaBrokers.StartAsync(3, None, TestDependencies.Current.Kafka("4.3.1"));
        using var admin = new KafkaAdmin(brokers.BootstrapServers, TimeSpan.FromSeconds(15));
        await admin.CreateTopicAsync("single.v1", 3, 1, ImmutableDictionary<string, string>.Empty, None);
        var bus = new BusOptions { BootstrapServers = brokers.Nodes[0].BootstrapServers, Topic = "single.v1" };
        using var probe = new EventTopicProbe(Options.Create(bus));
        var endpoint = new BusEndpoint(bus.BootstrapServers, ImmutableDictionary<string, string>.Empty);
        var id = await probe.ReadTopicIdAsync(endpoint, None);

        await brokers.Nodes[2].StopAsync(None);

        await Eventually.TrueAsync(
            () => HasEmptyIsrAsync(admin),
            "a partition without an in-sync replica",
            TimeSpan.FromMinutes(1)
        );
        Assert.Equal(3, (await admin.DescribeTopicsAsync(null, None))["single.v1"].Partitions.Length);
        // A probe that hangs would keep a process from ever loading a renewed certificate.
        Assert.Equal(id, await probe.ReadTopicIdAsync(endpoint, None));
    }

    private static async Task<bool> HasEmptyIsrAsync(KafkaAdmin admin)
    {
        try
        {
            return (await admin.DescribeHealthAsync(hasQuorum: false, None)).Partitions.Any(partition =>
                partition.Partition.InSyncReplicas.IsEmpty
            );
        }
        catch (ServerApiException exception) when (!exception.IsRejection)
        {
            return false;
        }
    }
}
