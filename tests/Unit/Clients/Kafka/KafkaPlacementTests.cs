using GitOpsKafka.Clients.Kafka.Admin;
using GitOpsKafka.Tests.Unit.Clients.Kafka.Protocol;

namespace GitOpsKafka.Tests.Unit.Clients.Kafka;

public sealed class KafkaPlacementTests
{
    /// <summary>
    /// The controller rejects the whole request if it would change the leader of more than 10,000 partitions.
    /// </summary>
    [Fact]
    public async Task Large_leader_election_is_split_into_requests_that_the_controller_accepts()
    {
        const string Versions = "00000000 0000 03 0003 0008 0008 00 002b 0002 0002 00 00000000 00";
        const string Loopback = "0009 3132372e302e302e31";
        var port = 0;
        await using var broker = new ScriptedBroker(1, (key, _) => key switch
            {
                18 => Versions,
                // Metadata version 8: broker 1 at 127.0.0.1 is the controller of cluster "c", which has no topics.
                3 => $"00000000 00000000 00000001 00000001 {Loopback} {port:x8} ffff 0001 63 00000001 00000000",
                _ => "00000000 00 00000000 0000 01 00",
            });
        port = broker.View.Port;
        using var admin = new KafkaAdmin($"127.0.0.1:{port}", TimeSpan.FromSeconds(30));

        Assert.Empty(
            await admin.ElectPreferredLeadersAsync(
                [.. Enumerable.Range(0, 4_500).Select(number => new PartitionId("orders.v1", number))],
                default
            )
        );

        Assert.Equal(
            [(43, 2), (43, 2), (43, 2)],
            broker
                .Requests.Where(request => request.Key != 3)
                .Select(request => ((int)request.Key, (int)request.Version))
        );
    }
}
