using System.Diagnostics;
using Confluent.Kafka;
using GitOpsKafka.Clients.Bus;

namespace GitOpsKafka.Tests.Integration.Bus;

/// <summary>
/// Kills a real broker while events are published. Each cycle uses a new topic, so the kill and the restart both
/// coincide with first writes to partitions. GITOPSKAFKA_KILLS sets the number of cycles (default 200), and
/// GITOPSKAFKA_LOAD_THREADS the number of busy threads (default: one per CPU).
/// </summary>
[Trait("Category", "Soak")]
public sealed class BrokerKillSoakTests(ITestOutputHelper output)
{
    private const int Partitions = 12;
    private const int EventsPerPhase = 36;

    private static readonly Dictionary<string, string> BrokerSettings = new(StringComparer.Ordinal)
    {
        // A restarted broker can register only after the session of the killed process has expired.
        ["broker.session.timeout.ms"] = "2000",
        ["broker.heartbeat.interval.ms"] = "200",
        ["log.cleaner.enable"] = "false",
        ["log.index.size.max.bytes"] = "65536",
        ["log.segment.delete.delay.ms"] = "0",
        ["file.delete.delay.ms"] = "0",
        ["log.initial.task.delay.ms"] = "0",
        // Frequent snapshots keep the metadata log short that every restart replays.
        ["metadata.log.max.record.bytes.between.snapshots"] = "65536",
    };

    [SkippableFact]
    public async Task No_event_is_lost_when_the_broker_is_killed_during_publishing()
    {
        Skip.If(TestDependencies.Current.KafkaSkipReason is not null, TestDependencies.Current.KafkaSkipReason);
        var campaign = new Campaign("broker killed during publishing");
        await using var broker = await KafkaBroker.FormatNewAsync(CancellationToken.None, settings: BrokerSettings);
        await StartAsync(broker);
        using var load = new CpuLoad(Setting("GITOPSKAFKA_LOAD_THREADS", Environment.ProcessorCount));
        campaign.AddRow("kill", "events", "pending at kill", "duplicates", "ms", "load average");
        try
        {
            var kills = Setting("GITOPSKAFKA_KILLS", 200);
            for (var kill = 1; kill <= kills; kill++)
                await RunCycleAsync(broker, campaign, kill);
        }
        finally
        {
            output.WriteLine(campaign.ToString());
        }
    }

    private static async Task RunCycleAsync(KafkaBroker broker, Campaign campaign, int kill)
    {
        var started = Stopwatch.GetTimestamp();
        var options = new BusOptions
        {
            BootstrapServers = broker.BootstrapServers,
            Topic = $"events-{kill}",
            Partitions = Partitions,
            // The producer reconnects quickly, so its retries reach the broker while it still loads its partitions.
            Kafka = { ["reconnect.backoff.max.ms"] = "200" },
        };
        await using (var publisher = new TestPublisher(options))
        {
            await publisher.ConnectAsync();
            // The producer obtains its id before the kill. The other partitions stay empty.
            await publisher.PublishAsync("orders-0");
            await publisher.FlushAsync();

            await PublishAsync(publisher, campaign.Random, campaign.Random.Next(1, Partitions));
            var pendingAtKill = publisher.PendingCount;
            var killing = broker.KillAsync();
            await PublishAsync(publisher, campaign.Random, EventsPerPhase);
            await killing;
            await StartAsync(broker);
            await PublishAsync(publisher, campaign.Random, EventsPerPhase);

            var report = await publisher.AssertAllDeliveredAsync();
            var elapsedMs = (long)Stopwatch.GetElapsedTime(started).TotalMilliseconds;
            var loadAverage = (await File.ReadAllTextAsync("/proc/loadavg")).Split(' ')[0];
            campaign.AddRow(kill, publisher.Published, pendingAtKill, report.Findings.Length, elapsedMs, loadAverage);
        }

        var config = new AdminClientConfig { BootstrapServers = broker.BootstrapServers };
        using var admin = new AdminClientBuilder(config).Build();
        await admin.DeleteTopicsAsync([options.Topic]);
    }

    private static async Task PublishAsync(TestPublisher publisher, Random random, int count)
    {
        for (var i = 0; i < count; i++)
            await publisher.PublishAsync($"orders-{random.Next(2 * Partitions)}");
    }

    private static async Task StartAsync(KafkaBroker broker)
    {
        try
        {
            await broker.StartAsync(CancellationToken.None);
        }
        catch (ChildProcessException) when (broker.IsRunning)
        {
            // The start is slow under load. The wait for the publisher that follows has a longer timeout.
        }
    }

    private static int Setting(string name, int defaultValue) =>
        Environment.GetEnvironmentVariable(name) is { } text
            ? int.Parse(text, CultureInfo.InvariantCulture)
            : defaultValue;
}
