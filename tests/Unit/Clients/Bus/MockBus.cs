using Confluent.Kafka;
using GitOpsKafka.Clients.Bus;

namespace GitOpsKafka.Tests.Unit.Clients.Bus;

/// <summary>
/// An in-process Kafka cluster for the event topic in tests. librdkafka's mock brokers implement the
/// real wire protocol on loopback and keep all data in memory. Topics have four partitions. Admin requests cannot
/// create or describe them, so <see cref="BusOptions.CreateTopic"/> must be false. Thread-safe. Source:
/// https://github.com/confluentinc/librdkafka/blob/master/src/rdkafka_mock.h.
/// </summary>
public sealed class MockBus : IDisposable
{
    private static readonly TimeSpan StartTimeout = TimeSpan.FromSeconds(10);

    private readonly IAdminClient _host;

    private MockBus(IAdminClient host, string bootstrapServers) => (_host, BootstrapServers) = (host, bootstrapServers);

    /// <summary>The loopback addresses of the brokers. Other processes may also connect to them.</summary>
    public string BootstrapServers { get; }

    public static MockBus Start(int brokers = 1)
    {
        var host = new AdminClientBuilder([new("test.mock.num.brokers", $"{brokers}")])
            .SetLogHandler(static (_, _) => { })
            .Build();
        var metadata = host.GetMetadata(StartTimeout);
        return new MockBus(host, string.Join(",", metadata.Brokers.Select(broker => $"{broker.Host}:{broker.Port}")));
    }

    /// <summary>Creates the topic if it does not exist, and returns options that suit the mock brokers.</summary>
    public BusOptions CreateOptions(string topic, string spoolDirectory)
    {
        // A metadata request by name creates the topic. A consumer would not create it.
        _host.GetMetadata(topic, StartTimeout);
        return new BusOptions
        {
            BootstrapServers = BootstrapServers,
            Topic = topic,
            SpoolDirectory = spoolDirectory,
            CreateTopic = false,
            Kafka =
            {
                // A mock broker waits for the full fetch timeout, even if records arrive earlier.
                ["fetch.wait.max.ms"] = "20",
                // A mock broker gives a group that lost a member the session timeout minus one second to rejoin, and a
                // new group three seconds.
                ["session.timeout.ms"] = "4000",
                ["heartbeat.interval.ms"] = "500",
            },
        };
    }

    public void Dispose() => _host.Dispose();
}
