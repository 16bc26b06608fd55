using GitOpsKafka.Adapters.Kafka;
using GitOpsKafka.Adapters.Kafka.Admin;
using GitOpsKafka.Contracts;
using GitOpsKafka.Kafka;
using GitOpsKafka.Kafka.Protocol;
using GitOpsKafka.Tests.Unit.Adapters.Kafka.Protocol;

namespace GitOpsKafka.Tests.Unit.Adapters.Kafka;

public sealed class KafkaPlacementTests
{
    /// <summary>
    /// The controller rejects the whole request if it would change the leader of more than 10,000 partitions.
    /// </summary>
    [Fact]
    public async Task Large_leader_election_is_split_into_requests_that_the_controller_accepts()
    {
        await using var broker = new ScriptedBroker(1, (key, _) =>
            key == 18 ? "00000000 0000 02 002b 0002 0002 00 00000000 00" : "00000000 00 00000000 0000 01 00"
        );
        var security = new KafkaEndpoint("").CreateSecurity(TimeProvider.System);
        var (calls, timeout) = (new BrokerCalls(security, TimeSpan.FromSeconds(10)), TimeSpan.FromSeconds(10));
        var placement = new KafkaPlacement(
            new KafkaMetadata("127.0.0.1:1", calls),
            calls,
            _ => Task.FromResult(new KafkaView("c", 1, [broker.View])),
            timeout
        );

        Assert.Empty(
            await placement.ElectPreferredLeadersAsync(
                [.. Enumerable.Range(0, 4_500).Select(number => new PartitionId("orders.v1", number))],
                default
            )
        );

        Assert.Equal(
            [(43, 2), (43, 2), (43, 2)],
            broker.Requests.Select(request => ((int)request.Key, (int)request.Version))
        );
    }
}
