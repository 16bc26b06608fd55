using Confluent.Kafka;
using GitOpsKafka.Clients.Kafka.Protocol.Topics;
using static GitOpsKafka.Tests.Unit.Clients.Kafka.Protocol.Hex;

namespace GitOpsKafka.Tests.Unit.Clients.Kafka.Protocol;

/// <summary>Checks Metadata requests and responses byte by byte.</summary>
public sealed class MetadataMessageTests
{
    private const string Client = "000b 6769746f70736b61666b61"; // gitopskafka

    private const string ResponseHeader = "00000000 00 00000000"; // correlation id, throttle time

    [Fact]
    public void Request_names_the_topics_and_disables_auto_creation() =>
        AssertBytes(
            $"0000 0021 0003 0009 00000000 {Client} 00 03 02 61 00 02 62 00 00 00 00 00",
            MetadataMessage.Create(["a", "b"]).Write(9)
        );

    [Fact]
    public void Request_distinguishes_all_topics_from_no_topics()
    {
        AssertBytes($"0000 001b 0003 0009 00000000 {Client} 00 00 00 00 00 00", MetadataMessage.Create(null).Write(9));
        AssertBytes($"0000 001b 0003 0009 00000000 {Client} 00 01 00 00 00 00", MetadataMessage.Create([]).Write(9));
    }

    [Fact]
    public void Partition_without_a_leader_or_in_sync_replicas_is_read()
    {
        var response = Read(
            $"""
            {ResponseHeader} 03 00000002 02 68 00002384 02 72 00 00000001 02 67 00002384 00 00 02 63 ffffffff
              03 0000 02 61 00 02 0005 00000000 ffffffff 00000007 02 00000001 01 02 00000001 00 80000000 00
                 0003 02 62 00 01 80000000 00
              80000000 00
            """
        );

        Assert.Equal(("c", null), (response.Cluster.ClusterId, response.Cluster.ControllerId));
        Assert.Equal(
            [new BrokerView(1, "g", 9092, null), new BrokerView(2, "h", 9092, "r")],
            response.Cluster.Brokers.AsEnumerable()
        );
        Assert.Equal(["a", "b"], response.Topics.Select(topic => topic.Name));
        Assert.Equal([ErrorCode.NoError, ErrorCode.UnknownTopicOrPart], response.Topics.Select(topic => topic.Error));
        var partition = Assert.Single(response.Topics[0].Partitions);
        Assert.Null(partition.Leader);
        Assert.Equal([1], partition.Replicas.AsEnumerable());
        Assert.Empty(partition.InSyncReplicas);
    }

    [Theory]
    [InlineData($"{ResponseHeader} 01 02 63 ffffffff 01 80000000 00")] // no broker is live
    [InlineData($"{ResponseHeader} 03 00000002 02 68")]
    public void Response_that_is_truncated_or_lists_no_brokers_throws(string response) =>
        Assert.Throws<IOException>(() => Read(response));

    [Fact]
    public void Backup_rejects_a_recent_broker_whose_topics_have_no_ids()
    {
        var response = Bytes(
            $"""
            {ResponseHeader} 02 00000001 02 67 00002384 00 00 02 63 ffffffff
              02 0000 02 61 {Guid.Empty:N} 00 01 80000000 00 00
            """
        );

        var failure = Assert.Throws<ServerApiException>(() => MetadataMessage.WithTopicIds(null).Read(12, response));

        Assert.Contains("inter.broker.protocol.version", failure.Message, StringComparison.Ordinal);
        Assert.Single(MetadataMessage.ForLeaders(null).Read(12, response).Topics);
    }

    private static MetadataView Read(string response) => MetadataMessage.Create(null).Read(9, Bytes(response));
}
