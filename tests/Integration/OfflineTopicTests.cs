using System.Collections.Immutable;
using GitOpsKafka.Adapters.Bus;
using GitOpsKafka.Adapters.Kafka.Admin;
using GitOpsKafka.Contracts;
using GitOpsKafka.TestCluster;
using Microsoft.Extensions.Logging.Abstractions;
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

        await brokers.Nodes[2].StopAsync(None);

        await Eventually.TrueAsync(
            () => HasEmptyIsrAsync(admin),
            "a partition without an in-sync replica",
            TimeSpan.FromMinutes(1)
        );
        Assert.Equal(3, (await admin.DescribeTopicsAsync(null, None))["single.v1"].Partitions.Length);
        await AssertProbeTimesOutAsync(brokers.Nodes[0].BootstrapServers, "single.v1");
    }

    /// <summary>A probe that hangs would keep a process from ever loading a renewed certificate.</summary>
    private static async Task AssertProbeTimesOutAsync(string bootstrap, string topic)
    {
        var options = new BusOptions
        {
            BootstrapServers = bootstrap,
            Topic = topic,
            RequestTimeout = TimeSpan.FromSeconds(2),
        };
        using var probe = new EventTopicProbe(Options.Create(options), NullLogger<EventTopicProbe>.Instance);
        using var limit = new CancellationTokenSource(TimeSpan.FromMinutes(1));
        var endpoint = new BusEndpoint(bootstrap, ImmutableDictionary<string, string>.Empty);
        await Eventually.TrueAsync(
            async () =>
            {
                // A broker that is slow or does not know of the failure yet gives another result.
                var failure = await Record.ExceptionAsync(() => probe.ReadTopicIdAsync(endpoint, limit.Token));
                return failure?.Message.Contains("no in-sync replica", StringComparison.Ordinal) == true;
            },
            "the probe of the event topic to time out"
        );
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
