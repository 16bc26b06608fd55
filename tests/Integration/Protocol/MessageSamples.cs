using GitOpsKafka.Contracts;
using GitOpsKafka.Kafka;
using GitOpsKafka.Kafka.Protocol;
using GitOpsKafka.Kafka.Records;

namespace GitOpsKafka.Tests.Integration.Protocol;

/// <summary>At least one request of each API. Some names match the generated response.</summary>
internal static class MessageSamples
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(9);
    private static readonly Guid TopicId = new("00000000-0000-0000-0000-00000000000a");
    private static readonly PartitionId Partition = new("orders", 7);
    private static readonly CommittedOffset Offset = new(Partition, 42, "note");
    private static readonly LiveAcl Acl = new(2, "orders", 4, "User:shop", "*", 5, 3);
    private static readonly string[] Groups = ["group_id", "group_id'"];

    public static IEnumerable<Sample> All() =>
        [.. OfConnections(), .. OfTopics(), .. OfRecords(), .. OfGroups(), .. OfAccess(), .. OfClusters()];

    private static Sample[] OfConnections() =>
        [
            Of(ApiVersionsMessage.Request),
            new(
                new(
                    "",
                    new(ApiKey.SaslHandshake, 1, 1),
                    _ => SaslMessage.Handshake("PLAIN"),
                    (_, bytes) => SaslMessage.ParseHandshake(bytes)
                )
            ),
            new(
                new(
                    "",
                    new(ApiKey.SaslAuthenticate, 2, 2),
                    _ => SaslMessage.Authenticate([1, 2]),
                    (_, bytes) => SaslMessage.ReadAuthenticate(bytes)
                )
            ),
        ];

    private static Sample[] OfTopics() =>
        [
            Of(MetadataMessage.Create(["orders", "bills"])),
            Of(
                CreateTopicsMessage.Create(
                    [new("orders", 6, 3, new Dictionary<string, string> { ["retention.ms"] = "1" })],
                    Timeout,
                    true
                )
            ),
            Of(CreatePartitionsMessage.Create([("orders", 6), ("bills", 8)], Timeout, validateOnly: true)),
            Of(DeleteTopicsMessage.ByName(["orders", "bills"], Timeout)),
            Of(DeleteTopicsMessage.ById([TopicId], Timeout)),
            Of(ConfigsMessage.ForTopics(["orders", "bills"], "retention.ms")),
            Of(
                AlterConfigsMessage.ForTopics([
                    new("resource_name'", new Dictionary<string, string?> { ["set"] = "1", ["removed"] = null }),
                ])
            ),
            Of(AlterLogDirsMessage.Create(new Dictionary<PartitionId, string> { [Partition] = "/data" })),
            Of(ElectLeadersMessage.Create([Partition], Timeout)),
            Of(ReassignMessage.Create([new(Partition, [1, 2])], Timeout)),
            Of(ReassignMessage.Cancel([Partition], Timeout)),
            Of(ReassignmentsMessage.Create(Timeout)),
        ];

    private static IEnumerable<Sample> OfRecords()
    {
        var batch = new RecordBatch(Partition, firstOrdinal: 0, 256, 256);
        batch.TryAppend(
            new RecordContent
            {
                IsKeyNull = true,
                Value = "order"u8,
                Headers = [0],
            }
        );
        batch.Seal(ProducerIdentity.None);
        yield return Of(ProduceMessage.Create([batch], new byte[16]));
        yield return Of(ProduceMessage.InitProducer);
        yield return Of(FetchMessage.ByIdOrName([new(new(TopicId, Partition, null, 5, 3), 42, 99)], 1024));
        yield return Of(ListOffsetsMessage.Create([(Partition, 5)], ListOffsetsMessage.Latest, readCommitted: true));
        yield return Of(ListOffsetsMessage.Create([(Partition, 5)], ListOffsetsMessage.EarliestLocal));
    }

    private static Sample[] OfGroups() =>
        [
            Of(GroupMessages.ListGroups),
            Of(GroupMessages.FindCoordinators(Groups)),
            Of(GroupMessages.FindShareCoordinators(["key"])),
            Of(GroupMessages.FetchOffsets(["group_id"])),
            .. Enum.GetValues<RebalanceProtocol>().Select(protocol => Of(MemberMessages.Describe(protocol, Groups))),
            Of(OffsetCommitMessage.Create("billing", [Offset])),
            Of(LeaveGroupMessage.Create("billing", [new("member-1", "instance-1", "client", "host", [])])),
            Of(ConfiguredGroupsMessage.Request),
            Of(ShareOffsetsMessage.Create(Groups)),
            Of(ShareStateMessage.Create("billing", TopicId, Offset)) with
            {
                ArrayLength = 1,
            },
            Of(AlterShareOffsetsMessage.Create("billing", [Offset])),
        ];

    private static Sample[] OfAccess() =>
        [
            Of(AclsMessage.Verbatim),
            Of(AlterAclsMessage.Add([Acl, Acl with { Host = "10.0.0.1" }])),
            Of(AlterAclsMessage.Remove([Acl, Acl with { Host = "10.0.0.1" }])),
            Of(QuotasMessage.Verbatim),
            Of(QuotasMessage.ForUser("shop")),
            Of(
                SetQuotaMessage.Merge([
                    new(
                        new Dictionary<string, string?> { ["user"] = null },
                        new Dictionary<string, double> { ["producer_byte_rate"] = 1024 }
                    ),
                ])
            ),
            Of(PasswordsMessage.Create(["shop"])),
            Of(SetPasswordMessage.Create([PasswordChange.Remove("user'")])),
        ];

    private static Sample[] OfClusters() =>
        [
            Of(LogDirsMessage.WithReplicas),
            Of(QuorumMessage.Request) with
            {
                ArrayLength = 1,
            },
            Of(VoterMessage.Add("cluster", new(4, new(TopicId), [new("CONTROLLER", "kafka-4", 9090)]), Timeout)),
            Of(VoterMessage.Remove("cluster", 4, new(TopicId))),
            Of(ControllerMessages.List),
            Of(
                ControllerMessages.Register(
                    new(4, "kafka-4", 9090, null),
                    "CONTROLLER",
                    true,
                    new Dictionary<string, FeatureLevels> { ["metadata.version"] = new(7, 27) }
                )
            ),
            Of(UnregisterMessage.Create(4)),
            Of(UpdateFeaturesMessage.Create(new Dictionary<string, int> { ["metadata.version"] = 27 }, true, Timeout)),
        ];

    private static Sample Of<T>(BrokerRequest<T> request) => new(request.Map<object?>(response => response));

    /// <param name="ArrayLength">The length of the arrays in the response; 1 if the client expects one item.</param>
    public sealed record Sample(BrokerRequest<object?> Request, int ArrayLength = 2);
}
