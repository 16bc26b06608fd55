using Confluent.Kafka.Admin;
using GitOpsKafka.Clients.Kafka.Protocol.Configs;
using GitOpsKafka.Clients.Kafka.Protocol.Quorums;
using GitOpsKafka.Clients.Kafka.Protocol.Replicas;
using static GitOpsKafka.Tests.Unit.Clients.Kafka.Protocol.Hex;

namespace GitOpsKafka.Tests.Unit.Clients.Kafka.Protocol;

/// <summary>Checks requests and responses byte by byte against https://kafka.apache.org/protocol.</summary>
public sealed class MessageTests
{
    private const string RemoteDirectory = "0a 72656d6f74653a2f2f";
    private const string Client = "000b 6769746f70736b61666b61"; // gitopskafka

    private const string MetadataTopic = "13 5f5f636c75737465725f6d65746164617461"; // __cluster_metadata

    [Fact]
    public void Quorum_request_names_the_metadata_partition() =>
        AssertBytes(
            $"0000 0032 0037 0001 00000000 {Client} 00 02 {MetadataTopic} 02 00000000 00 00 00",
            QuorumMessage.Request.Write(1)
        );

    [Fact]
    public void Voter_lag_is_measured_with_the_clock_of_the_leader()
    {
        var response = QuorumMessage.Request.Read(
            1,
            Bytes(
                $"""
                00000000 00 0000 02 {MetadataTopic} 02 00000000 0000 000003e8 00000007 0000000000000064
                  04 000003e9 0000000000000060 0000000000000001 0000000000000bb8 00
                     000003e8 0000000000000064 0000000000001388 0000000000001388 00
                     000003ea ffffffffffffffff ffffffffffffffff ffffffffffffffff 00
                  02 00000000 0000000000000064 0000000000001388 0000000000001388 00
                  00 00 00
                """
            )
        );

        Assert.Equal(1000, response.Leader);
        Assert.Equal(
            [
                new VoterView(1000, 0, TimeSpan.Zero),
                new VoterView(1001, 4, TimeSpan.FromSeconds(2)),
                new VoterView(1002, 101, null),
            ],
            response.Voters.AsEnumerable()
        );
    }

    [Fact]
    public void Quorum_response_without_a_leader_has_no_leader_and_no_voters()
    {
        var response = QuorumMessage.Request.Read(
            1,
            Bytes(
                $"00000000 00 0000 02 {MetadataTopic} 02 00000000 0000 ffffffff 00000007 ffffffffffffffff "
                    + "01 01 00 00 00"
            )
        );

        Assert.Null(response.Leader);
        Assert.Empty(response.Voters);
    }

    [Theory]
    [InlineData("00000000 00 0006 01 00")]
    [InlineData(
        $"00000000 00 0000 02 {MetadataTopic} 02 00000000 0006 ffffffff 00000007 ffffffffffffffff 01 01 00 00 00"
    )]
    public void Quorum_error_is_retriable(string response)
    {
        var failure = Assert.Throws<ServerApiException>(() => QuorumMessage.Request.Read(1, Bytes(response)));

        Assert.False(failure.IsRejection);
        Assert.StartsWith("describe the quorum: NotLeaderForPartition", failure.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Voters_and_observers_have_directory_ids_in_version_2()
    {
        var response = QuorumMessage.Request.Read(
            2,
            Bytes(
                $"""
                00000000 00 0000 00 02 {MetadataTopic} 02 00000000 0000 00 00000bb8 00000007 0000000000000064
                  02 00000bb8 000102030405060708090a0b0c0d0e0f 0000000000000064 0000000000001388 0000000000001388 00
                  02 00000bb9 ffffffffffffffffffffffffffffff01 0000000000000060 0000000000001388 0000000000000bb8 00
                  00 00 01 00
                """
            )
        );

        Assert.Equal("AAECAwQFBgcICQoLDA0ODw", Assert.Single(response.Voters).Directory?.ToString());
        var observer = Assert.Single(response.Observers);
        Assert.Equal(
            new VoterView(3001, 4, TimeSpan.FromSeconds(2))
            {
                Directory = new DirectoryId(new Guid("ffffffff-ffff-ffff-ffff-ffffffffff01")),
            },
            observer
        );
    }

    [Fact]
    public void Quorum_error_includes_the_message_of_the_broker() =>
        Assert.EndsWith(
            ": no",
            Assert
                .Throws<ServerApiException>(() =>
                    QuorumMessage.Request.Read(2, Bytes("00000000 00 001f 03 6e6f 01 01 00"))
                )
                .Message,
            StringComparison.Ordinal
        );

    [Fact]
    public void Log_directory_request_names_no_topic() =>
        AssertBytes($"0000 0018 0023 0004 00000000 {Client} 00 01 00", LogDirsMessage.Request.Write(4));

    [Fact]
    public void Log_directory_response_skips_partitions_and_unknown_fields() =>
        Assert.Equal(
            [new LogDirView("/a", 100, 25, IsOffline: false), new LogDirView("/b", -1, -1, IsOffline: true)],
            LogDirsMessage
                .Request.Read(
                    4,
                    Bytes(
                        """
                        00000000 00 00000000 0000
                          03 0038 03 2f62 01 ffffffffffffffff ffffffffffffffff 00
                             0000 03 2f61 02 02 78 02 00000001 0000000000000002 0000000000000000 00 00 00 0000000000000064 0000000000000019 01 07 02 ffff
                          00
                        """
                    )
                )
                .AsEnumerable()
        );

    [Fact]
    public void Tiered_storage_of_Redpanda_is_no_log_directory()
    {
        var response = Bytes(
            $"""
            00000000 00 00000000 03 0000 03 2f61 01 00
              0000 {RemoteDirectory} 02 02 78 02 00000001 0000000000000002 0000000000000000 00 00 00 00 00
            """
        );

        Assert.Equal("/a", Assert.Single(LogDirsMessage.Request.Read(2, response)).Path);
    }

    [Theory]
    [InlineData("01")]
    [InlineData($"03 0000 03 2f61 01 00 0000 {RemoteDirectory} 01 00")]
    public void Denied_log_directories_do_not_look_empty_in_version_2(string directories)
    {
        var response = Bytes($"00000000 00 00000000 {directories} 00");

        var failure = Assert.Throws<ServerApiException>(() => LogDirsMessage.WithReplicas.Read(2, response));

        Assert.Contains("ClusterAuthorizationFailed", failure.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Min_ISR_of_several_topics_is_queried_in_one_request() =>
        AssertBytes(
            $"0000 004c 0020 0004 00000000 {Client} 00 03 02 02 61 02 14 {MinIsrKey} 00 02 02 62 02 14 "
                + $"{MinIsrKey} 00 00 00 00",
            MinimumInSyncMessage.Create(["a", "b"]).Write(4)
        );

    [Fact]
    public void Min_ISR_response_omits_deleted_topics()
    {
        var minIsrByTopic = MinimumInSyncMessage
            .Create([])
            .Read(
                4,
                Bytes(
                    $"""
                    00000000 00 00000000
                      03 0000 00 02 02 61 02 14 {MinIsrKey} 02 32 00 05 00 02 02 78 02 79 01 00 03 00 00 00
                         0003 02 78 02 02 62 01 00
                      00
                    """
                )
            );

        Assert.Equal([KeyValuePair.Create("a", 2)], minIsrByTopic);
    }

    [Theory]
    [InlineData("")]
    [InlineData("00000000 00 0000 02")]
    [InlineData("00000000 00 0000 ffffff7f")]
    [InlineData("00000000 00 0000 ffffffffff")]
    [InlineData("00000000 00 0000 03 02 78 01 00 02 78 01 00 00")]
    public void Malformed_response_throws(string response) =>
        Assert.Throws<IOException>(() => QuorumMessage.Request.Read(1, Bytes(response)));

    private const string MinIsrKey = "6d696e2e696e73796e632e7265706c69636173"; // min.insync.replicas

    [Fact]
    public void Broker_config_request_includes_synonyms() =>
        AssertBytes(
            $"0000 001f 0020 0004 00000000 {Client} 00 02 04 02 37 00 00 01 00 00",
            ConfigsMessage.ForBroker(7).Write(4)
        );

    [Fact]
    public void Topic_config_request_can_select_a_single_key() =>
        AssertBytes(
            $"0000 0022 0020 0004 00000000 {Client} 00 02 02 02 61 02 03 6273 00 00 00 00",
            ConfigsMessage.ForTopics(["a"], "bs").Write(4)
        );

    [Fact]
    public void Config_entry_is_read_with_its_synonyms()
    {
        var response = ConfigsMessage
            .ForBroker(7)
            .Read(
                4,
                Bytes(
                    """
                    00000000 00 00000000 02 0000 00 04 02 37 02
                      02 61 02 31 00 02 00 03 02 61 02 31 02 00 02 62 00 04 00 03 00 00
                      00 00
                    """
                )
            );

        var setting = Assert.Single(Assert.Single(response).Settings);
        Assert.Equal(("a", "1", ConfigSource.DynamicBrokerConfig), (setting.Name, setting.Value, setting.Source));
        Assert.Equal(
            [
                new SettingSynonym("a", "1", ConfigSource.DynamicBrokerConfig),
                new SettingSynonym("b", null, ConfigSource.StaticBrokerConfig),
            ],
            setting.Synonyms.AsEnumerable()
        );
    }

    [Fact]
    public void Alter_configs_request_sets_and_deletes_keys_in_sorted_order() =>
        AssertBytes(
            $"0000 0029 002c 0001 00000000 {Client} 00 02 04 02 37 03 02 61 01 00 00 02 62 00 02 31 00 00 00 00",
            AlterConfigsMessage.ForBroker(7, new Dictionary<string, string?> { ["b"] = "1", ["a"] = null }).Write(1)
        );

    [Fact]
    public void Cluster_wide_config_uses_the_empty_resource_name() =>
        AssertBytes(
            $"0000 001d 002c 0001 00000000 {Client} 00 02 04 01 01 00 00 00",
            AlterConfigsMessage.ForAllBrokers(new Dictionary<string, string?>()).Write(1)
        );

    [Fact]
    public void Rejected_config_change_includes_the_message_of_the_broker()
    {
        var failure = Assert.Throws<ServerApiException>(() =>
            AlterConfigsMessage
                .ForBroker(7, new Dictionary<string, string?>())
                .Read(1, Bytes("00000000 00 00000000 02 0028 03 6e6f 04 02 37 00 00"))
        );

        Assert.True(failure.IsRejection);
        Assert.Equal("alter the configuration of broker 7: InvalidConfig: no", failure.Message);
    }
}
