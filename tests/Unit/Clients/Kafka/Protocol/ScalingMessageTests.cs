using GitOpsKafka.Clients.Kafka.Protocol;
using GitOpsKafka.Clients.Kafka.Protocol.Quorums;
using GitOpsKafka.Clients.Kafka.Protocol.Replicas;
using static GitOpsKafka.Tests.Unit.Clients.Kafka.Protocol.Hex;

namespace GitOpsKafka.Tests.Unit.Clients.Kafka.Protocol;

/// <summary>
/// Checks the requests and responses for scaling and upgrades byte by byte against https://kafka.apache.org/protocol.
/// </summary>
public sealed class ScalingMessageTests
{
    private const string MetadataVersion = "11 6d657461646174612e76657273696f6e";
    private const string Directory = "000102030405060708090a0b0c0d0e0f";

    private static readonly TimeSpan OneSecond = TimeSpan.FromSeconds(1);
    private static readonly NewVoter Voter = new(
        3002,
        new DirectoryId(new Guid("00010203-0405-0607-0809-0a0b0c0d0e0f")),
        [new VoterEndpoint("CONTROLLER", "h", 40000)]
    );

    [Fact]
    public void Reassignment_request_groups_partitions_by_topic()
    {
        var request = ReassignMessage.Create(
            [Placement("a", 0, 1, 2), Placement("b", 0, 4), Placement("a", 1, 3)],
            OneSecond
        );

        AssertRequest(
            "002d 0000",
            "000003e8 03 02 61 03 00000000 03 00000001 00000002 00 00000001 02 00000003 00 00 02 62 02 "
                + "00000000 02 00000004 00 00 00",
            request.Write(0)
        );
        AssertRequest(
            "002d 0001",
            "000003e8 01 03 02 61 03 00000000 03 00000001 00000002 00 00000001 02 00000003 00 00 02 62 02 "
                + "00000000 02 00000004 00 00 00",
            request.Write(1)
        );
    }

    [Fact]
    public void Reassignment_is_canceled_with_null_replicas() =>
        AssertRequest(
            "002d 0000",
            "000003e8 02 02 61 02 00000007 00 00 00 00",
            ReassignMessage.Cancel([new PartitionId("a", 7)], OneSecond).Write(0)
        );

    [Theory]
    [InlineData(0, "")]
    [InlineData(1, "01")]
    public void Reassignment_response_reports_every_error_except_NoReassignmentInProgress(
        short version,
        string mayChangeFactor
    )
    {
        var errors = ReassignMessage
            .Create([], OneSecond)
            .Read(
                version,
                Bytes(
                    $"""
                    00000000 00 00000000 {mayChangeFactor} 0000 00 03
                      02 61 04 00000000 0000 00 00 00000001 0027 03 6e6f 00 00000002 0055 00 00 00
                      02 62 02 00000005 0007 00 00 00
                      00
                    """
                )
            );

        Assert.Equal(
            [
                new PartitionError(
                    new PartitionId("a", 1),
                    Code: 39,
                    "reassign partitions: a-1: InvalidReplicaAssignment: no"
                ),
                new PartitionError(
                    new PartitionId("b", 5),
                    Code: 7,
                    "reassign partitions: b-5: RequestTimedOut: Broker: Request timed out"
                ),
            ],
            errors.AsEnumerable()
        );
    }

    [Fact]
    public void List_reassignments_request_selects_all_topics_with_null() =>
        AssertRequest("002e 0000", "000003e8 00 00", ReassignmentsMessage.Create(OneSecond).Write(0));

    [Fact]
    public void List_reassignments_response_gives_the_target_replicas()
    {
        var views = ReassignmentsMessage
            .Create(OneSecond)
            .Read(
                0,
                Bytes(
                    """
                    00000000 00 00000000 0000 00 03
                      02 62 02 00000000 02 00000001 01 01 00 00
                      02 61 02 00000003 04 00000003 00000002 00000001 02 00000003 02 00000001 00 00
                      00
                    """
                )
            );

        Assert.Equal([new PartitionId("a", 3), new PartitionId("b", 0)], views.Select(view => view.Partition));
        Assert.Equal(
            ([3, 2, 1], [3], [1], [3, 2]),
            (
                views[0].Replicas.ToArray(),
                views[0].Adding.ToArray(),
                views[0].Removing.ToArray(),
                views[0].TargetReplicas.ToArray()
            ),
            AreEqual
        );
    }

    [Fact]
    public void Leader_election_request_groups_partitions_by_topic() =>
        AssertRequest(
            "002b 0002",
            "00 02 02 61 03 00000000 00000001 00 000003e8 00",
            ElectLeadersMessage.Create([new PartitionId("a", 0), new PartitionId("a", 1)], OneSecond).Write(2)
        );

    [Fact]
    public void Election_that_is_not_needed_is_not_an_error() =>
        Assert.Equal(
            [
                new PartitionError(
                    new PartitionId("a", 1),
                    Code: 80,
                    "elect preferred leaders: a-1: PreferredLeaderNotAvailable: out"
                ),
            ],
            ElectLeadersMessage
                .Create([], OneSecond)
                .Read(
                    2,
                    Bytes("00000000 00 00000000 0000 02 02 61 03 00000000 0054 00 00 00000001 0050 04 6f7574 00 00 00")
                )
                .AsEnumerable()
        );

    [Fact]
    public void NotController_is_recognized_in_a_partition_result() =>
        Assert.Throws<NotControllerException>(() =>
            ElectLeadersMessage
                .Create([], OneSecond)
                .Read(2, Bytes("00000000 00 00000000 0000 02 02 61 02 00000000 0029 00 00 00 00"))
        );

    [Theory]
    [InlineData("0000", true)]
    [InlineData("0066", false)]
    public void Unregistering_an_unknown_broker_is_not_an_error(string error, bool wasRegistered)
    {
        AssertRequest("0040 0000", "000003eb 00", UnregisterMessage.Create(1003).Write(0));

        Assert.Equal(
            wasRegistered,
            UnregisterMessage.Create(1003).Read(0, Bytes($"00000000 00 00000000 {error} 00 00"))
        );
    }

    [Fact]
    public void Voter_is_added_with_its_directory_and_endpoints()
    {
        const string Body = $"02 63 000003e8 00000bba {Directory} 02 0b 434f4e54524f4c4c4552 02 68 9c40 00";

        AssertRequest("0050 0000", $"{Body} 00", VoterMessage.Add("c", Voter, OneSecond).Write(0));
        AssertRequest("0050 0001", $"{Body} 01 00", VoterMessage.Add("c", Voter, OneSecond).Write(1));
    }

    [Fact]
    public void Voter_is_removed_with_its_directory() =>
        AssertRequest(
            "0051 0000",
            $"02 63 00000bba {Directory} 00",
            VoterMessage.Remove("c", Voter.Id, Voter.Directory).Write(0)
        );

    [Theory]
    [InlineData("007e", "add voter 3002: DuplicateVoter: no", false)]
    [InlineData("0068", "add voter 3002: InconsistentClusterId: no", true)]
    [InlineData("002a", "add voter 3002: InvalidRequest: no", true)]
    public void Voter_error_is_reported_by_name(string error, string message, bool isRejection)
    {
        var failure = Assert.Throws<ServerApiException>(() =>
            VoterMessage.Add("c", Voter, OneSecond).Read(0, Bytes($"00000000 00 00000000 {error} 03 6e6f 00"))
        );

        Assert.Equal((message, isRejection), (failure.Message, failure.IsRejection));
    }

    [Fact]
    public void Features_are_upgraded_in_one_request()
    {
        var levels = new Dictionary<string, int> { ["metadata.version"] = 21, ["group.version"] = 1 };

        foreach (var version in (short[])[1, 2])
        {
            AssertRequest(
                $"0039 000{version}",
                $"000003e8 03 0e 67726f75702e76657273696f6e 0001 01 00 {MetadataVersion} 0015 01 00 01 00",
                UpdateFeaturesMessage.Create(levels, validateOnly: true, OneSecond).Write(version)
            );
        }
    }

    [Theory]
    [InlineData(
        1,
        "0000 00 04 02 61 0060 03 6e6f 00 02 62 0000 00 00 02 63 005f 04 6f6c64 00 00",
        "upgrade features: a: FeatureUpdateFailed: no; c: InvalidUpdateVersion: old",
        false,
        96
    )]
    [InlineData(1, "0000 00 02 02 61 0060 03 6e6f 00 00", "upgrade features: a: FeatureUpdateFailed: no", false, 96)]
    [InlineData(2, "005f 03 6e6f 00", "upgrade features: InvalidUpdateVersion: no", false, 95)]
    [InlineData(
        1,
        "0000 00 03 02 61 0060 03 6e6f 00 02 62 002a 03 6e6f 00 00",
        "upgrade features: a: FeatureUpdateFailed: no; b: InvalidRequest: no",
        true,
        42
    )]
    public void Every_failed_feature_upgrade_is_reported(
        short version,
        string response,
        string message,
        bool isRejection,
        int code
    )
    {
        var failure = Assert.Throws<ServerApiException>(() =>
            UpdateFeaturesMessage
                .Create(ImmutableDictionary<string, int>.Empty, validateOnly: false, OneSecond)
                .Read(version, Bytes($"00000000 00 00000000 {response}"))
        );

        Assert.Equal((message, isRejection), (failure.Message, failure.IsRejection));
        Assert.Equal(code, failure.Code);
    }

    [Fact]
    public void ApiVersions_request_matches_the_protocol() =>
        AssertRequest("0012 0004", "0c 6769746f70736b61666b61 02 31 00", ApiVersionsMessage.Request.Write(4));

    [Fact]
    public void ApiVersions_response_skips_unknown_fields()
    {
        var versions = ApiVersionsMessage.ReadResponse(
            Bytes(
                """
                00000000 0000 03 0012 0000 0004 00 002d 0000 0001 00 00000000
                  04 00 0a 02 04 612e76 0000 0003 00
                     01 08 0000000000000009
                     02 0a 02 04 612e76 0002 0000 00
                     03 01 01
                """
            )
        );

        Assert.Equal(
            [new ApiRange(ApiKey.ApiVersions, 0, 4), new ApiRange(ApiKey.AlterPartitionReassignments, 0, 1)],
            versions.Requests.Values.OrderBy(range => range.Key)
        );
        Assert.Equal([KeyValuePair.Create("a.v", new FeatureLevels(0, 3))], versions.Supported);
        Assert.Equal(
            (9, [KeyValuePair.Create("a.v", 2)]),
            (versions.Epoch, versions.Finalized.ToArray()),
            (left, right) => left.Item1 == right.Item1 && left.Item2.SequenceEqual(right.Item2)
        );
    }

    [Fact]
    public void Replicas_are_read_with_their_sizes()
    {
        AssertRequest("0023 0005", "00 00", LogDirsMessage.WithReplicas.Write(5));

        var directories = LogDirsMessage.WithReplicas.Read(
            5,
            Bytes(
                """
                00000000 00 00000000 0000
                  03 0038 03 2f62 01 ffffffffffffffff ffffffffffffffff 00 00
                     0000 03 2f61 02 02 78 03 00000001 0000000000000002 0000000000000000 00 00
                                              00000002 0000000000000005 ffffffffffffffff 01 00 00 0000000000000064 0000000000000019 01 00
                  00
                """
            )
        );

        Assert.Equal(
            [new LogDirView("/a", 100, 25, IsOffline: false), new LogDirView("/b", -1, -1, IsOffline: true)],
            directories.Select(directory => directory.LogDir)
        );
        Assert.Equal(
            [
                new ReplicaSize(new PartitionId("x", 1), 2, 0, IsFuture: false),
                new ReplicaSize(new PartitionId("x", 2), 5, -1, IsFuture: true),
            ],
            directories[0].Replicas.AsEnumerable()
        );
        Assert.Empty(directories[1].Replicas);
    }

    public static TheoryData<string, Action<byte[]>> Responses =>
        new()
        {
            {
                "00000000 00 00000000 01 0000 00 02 02 61 02 00000001 0027 03 6e6f 00 00 00",
                response => ReassignMessage.Create([], OneSecond).Read(1, response)
            },
            {
                "00000000 00 00000000 0000 00 02 02 61 02 00000003 03 00000003 00000001 02 00000003 02 "
                    + "00000001 00 00 00",
                response => ReassignmentsMessage.Create(OneSecond).Read(0, response)
            },
            {
                "00000000 00 00000000 0000 02 02 61 02 00000000 0054 00 00 00 00",
                response => ElectLeadersMessage.Create([], OneSecond).Read(2, response)
            },
            { "00000000 00 00000000 0000 00 00", response => UnregisterMessage.Create(1).Read(0, response) },
            {
                "00000000 00 00000000 0000 00 00",
                response => VoterMessage.Add("c", Voter, OneSecond).Read(1, response)
            },
            {
                "00000000 00 00000000 0000 00 02 02 61 0000 03 6e6f 00 00",
                response =>
                    UpdateFeaturesMessage
                        .Create(ImmutableDictionary<string, int>.Empty, false, OneSecond)
                        .Read(1, response)
            },
            {
                "00000000 0000 02 0012 0000 0004 00 00000000 02 00 0a 02 04 612e76 0000 0003 00 02 0a 02 04 "
                    + "612e76 0002 0000 00 00",
                response => ApiVersionsMessage.ReadResponse(response)
            },
            {
                "00000000 00 00000000 0000 02 0000 03 2f61 02 02 78 02 00000001 0000000000000002 "
                    + "0000000000000000 00 00 00 0000000000000064 0000000000000019 01 00 00",
                response => LogDirsMessage.WithReplicas.Read(5, response)
            },
        };

    /// <summary>Only the tagged fields at the very end may be missing, because the reader ignores them.</summary>
    [Theory]
    [MemberData(nameof(Responses), DisableDiscoveryEnumeration = true)]
    public void Truncated_response_throws(string completeResponse, Action<byte[]> read)
    {
        var bytes = Bytes(completeResponse);
        read(bytes);

        for (var length = 0; length < bytes.Length - 1; length++)
            Assert.Throws<IOException>(() => read(bytes[..length]));
    }

    private static bool AreEqual(
        (int[] A, int[] B, int[] C, int[] D) left,
        (int[] A, int[] B, int[] C, int[] D) right
    ) =>
        left.A.SequenceEqual(right.A)
        && left.B.SequenceEqual(right.B)
        && left.C.SequenceEqual(right.C)
        && left.D.SequenceEqual(right.D);

    private static PartitionPlacement Placement(string topic, int number, params int[] replicas) =>
        new(new PartitionId(topic, number), [.. replicas]);

    /// <summary>
    /// Asserts that a request consists of its size, the header that all GitOpsKafka requests share, and the given body.
    /// </summary>
    private static void AssertRequest(string keyAndVersion, string body, byte[] actual)
    {
        var expected = Bytes($"{keyAndVersion} 00000000 000b 6769746f70736b61666b61 00 {body}");
        Assert.Equal($"{expected.Length:x8}{Convert.ToHexStringLower(expected)}", Convert.ToHexStringLower(actual));
    }
}
