using System.Runtime.CompilerServices;
using GitOpsKafka.Backup.Restore;
using GitOpsKafka.Clients.Kafka.Admin;
using GitOpsKafka.Clients.Kafka.Calls;
using GitOpsKafka.Clients.Kafka.Protocol;
using GitOpsKafka.Clients.Kafka.Protocol.Configs;
using GitOpsKafka.Clients.Kafka.Protocol.Groups;
using GitOpsKafka.Clients.Kafka.Protocol.Quorums;
using GitOpsKafka.Clients.Kafka.Protocol.Replicas;
using GitOpsKafka.Clients.Kafka.Protocol.Topics;
using GitOpsKafka.Clients.Kafka.Protocol.Users;
using GitOpsKafka.Clients.Kafka.Records;

namespace GitOpsKafka.Tests.Integration.Protocol;

/// <summary>
/// Every request of the client, with the feature that sends it to the oldest brokers. A feature is a row of the table in
/// the guide to external clusters. Some names match the generated response.
/// </summary>
internal static class MessageSamples
{
    public const string Basics = "Import, topics, users, offset resets, monitoring, mirrors and the event topic";
    private const string Backups = "Backups and restores";
    private const string TieredBackups = "Backups of tiered topics";
    private const string OwnClusters = "Clusters that GitOpsKafka runs";
    private const string NewGroups = "Group configuration and the consumer group protocol";
    private const string UnusedGroups = "Backups of the configuration of unused groups";
    private const string ShareGroups = "Share groups and Streams groups";

    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(9);
    private static readonly Guid TopicId = new("00000000-0000-0000-0000-00000000000a");
    private static readonly PartitionId Partition = new("orders", 7);
    private static readonly CommittedOffset Offset = new(Partition, 42, "note");
    private static readonly LiveAcl Acl = new(2, "orders", 4, "User:shop", "*", 5, 3);
    private static readonly string[] Groups = ["group_id", "group_id'"];
    private static readonly Dictionary<string, string?> NoChanges = [];

    /// <summary>Returns requests that cover every version of every API that the client can send.</summary>
    public static IEnumerable<Sample> All() =>
        [.. OfConnections(), .. OfTopics(), .. OfRecords(), .. OfGroups(), .. OfAccess(), .. OfClusters()];

    /// <summary>Returns the other requests, which have the encoding of one in <see cref="All"/>.</summary>
    public static IEnumerable<Sample> Variants() =>
        [.. VariantsOfData(), .. VariantsOfConfigs(), .. VariantsOfAccess()];

    private static Sample[] VariantsOfData() =>
        [
            Of(MetadataMessage.ForLeaders(null)),
            Of(MetadataMessage.WithTopicIds(null), Backups),
            Of(FetchMessage.Create([], 1024, length => new byte[length]), Backups),
            Of(FetchMessage.ByIdOrName([new(new(Guid.Empty, Partition, null, 5, 3), 42, 99)], 1024)),
            Of(TopicMessages.Create([], validateOnly: true), Backups),
            Of(TopicMessages.AddPartitions("orders", 6, validateOnly: true), Backups),
            Of(TopicMessages.Delete([]), Backups),
            Of(LogDirsMessage.Request),
            // Monitoring falls back to one request for each group.
            Of(GroupMessages.FetchOffsets(Groups), Backups),
        ];

    private static Sample[] VariantsOfConfigs() =>
        [
            Of(ConfigsMessage.ForTopicOverrides(["orders"])),
            Of(ConfigsMessage.ForBroker(1)),
            Of(ConfigsMessage.ForLoggers(1), OwnClusters),
            // The error that an older broker reports for this request shows that it has no group configuration.
            Of(ConfigsMessage.ForGroupOverrides(Groups)),
            Of(MinimumInSyncMessage.Create(["orders"])),
            Of(AlterConfigsMessage.ForAllBrokers(NoChanges), OwnClusters),
            Of(AlterConfigsMessage.ValidateForAllBrokers(NoChanges), OwnClusters),
            Of(AlterConfigsMessage.ForBroker(1, NoChanges), OwnClusters),
            Of(AlterConfigsMessage.ForLoggers(1, NoChanges), OwnClusters),
            Of(AlterConfigsMessage.ForGroup("billing", NoChanges, validateOnly: true), NewGroups),
        ];

    private static Sample[] VariantsOfAccess() =>
        [
            Of(AclsMessage.Describe("User:shop")),
            Of(UserAcls.All),
            Of(UserAcls.Create("shop")),
            Of(UserAcls.ForUsers(new HashSet<string>())),
            Of(AlterAclsMessage.Create([new("shop", [Acl], IsRemoval: false)])),
            Of(AlterAclsMessage.Create([new("shop", [Acl], IsRemoval: true)])),
            Of(QuotasMessage.Request),
            Of(SetQuotaMessage.Create([])),
            Of(PasswordsMessage.ForMechanisms(["shop"])),
        ];

    private static Sample[] OfConnections() =>
        [
            Of(ApiVersionsMessage.Request),
            new(
                new(
                    "",
                    new(ApiKey.SaslHandshake, 1, 1),
                    _ => SaslMessage.Handshake("PLAIN"),
                    (_, bytes) => SaslMessage.ParseHandshake(bytes)
                ),
                Basics,
                "SaslMessage.Handshake"
            ),
            new(
                new(
                    "",
                    new(ApiKey.SaslAuthenticate, 2, 2),
                    _ => SaslMessage.Authenticate([1, 2]),
                    (_, bytes) => SaslMessage.ReadAuthenticate(bytes)
                ),
                Basics,
                "SaslMessage.Authenticate"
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
            Of(DeleteTopicsMessage.ById([TopicId], Timeout), Backups),
            Of(ConfigsMessage.ForTopics(["orders", "bills"], "retention.ms")),
            Of(
                AlterConfigsMessage.ForTopics([
                    new("resource_name'", new Dictionary<string, string?> { ["set"] = "1", ["removed"] = null }),
                ])
            ),
            Of(AlterLogDirsMessage.Create(new Dictionary<PartitionId, string> { [Partition] = "/data" }), OwnClusters),
            Of(ElectLeadersMessage.Create([Partition], Timeout), OwnClusters),
            Of(ReassignMessage.Create([new(Partition, [1, 2])], Timeout), OwnClusters),
            Of(ReassignMessage.Cancel([Partition], Timeout), OwnClusters),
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
        yield return Of(ProduceMessage.InitProducer, Backups);
        yield return Of(FetchMessage.ByIdOrName([new(new(TopicId, Partition, null, 5, 3), 42, 99)], 1024));
        yield return Of(ListOffsetsMessage.Create([(Partition, 5)], ListOffsetsMessage.Latest, readCommitted: true));
        yield return Of(ListOffsetsMessage.Create([(Partition, 5)], ListOffsetsMessage.EarliestLocal), TieredBackups);
    }

    private static Sample[] OfGroups() =>
        [
            Of(GroupMessages.ListGroups),
            Of(GroupMessages.FindCoordinators(["key"])),
            Of(GroupMessages.FindCoordinators(Groups), Backups),
            Of(GroupMessages.FindShareCoordinators(["key"]), ShareGroups),
            Of(GroupMessages.FetchOffsets(["group_id"])),
            .. Enum.GetValues<RebalanceProtocol>()
                .Select(protocol => Of(MemberMessages.Describe(protocol, Groups), FeatureOf(protocol))),
            Of(OffsetCommitMessage.Create("billing", [Offset])),
            Of(LeaveGroupMessage.Create("billing", [new("member-1", "instance-1", "client", "host", [])]), Backups),
            Of(ConfiguredGroupsMessage.Request, UnusedGroups),
            Of(ShareOffsetsMessage.Create(Groups), ShareGroups),
            Of(ShareStateMessage.Create("billing", TopicId, Offset), ShareGroups) with
            {
                ArrayLength = 1,
            },
            Of(AlterShareOffsetsMessage.Create("billing", [Offset]), ShareGroups),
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
            Of(QuorumMessage.Request, OwnClusters) with
            {
                ArrayLength = 1,
            },
            Of(
                VoterMessage.Add("cluster", new(4, new(TopicId), [new("CONTROLLER", "kafka-4", 9090)]), Timeout),
                OwnClusters
            ),
            Of(VoterMessage.Remove("cluster", 4, new(TopicId)), OwnClusters),
            Of(ControllerMessages.List, OwnClusters),
            Of(
                ControllerMessages.Register(
                    new(4, "kafka-4", 9090, null),
                    "CONTROLLER",
                    true,
                    new Dictionary<string, FeatureLevels> { ["metadata.version"] = new(7, 27) }
                ),
                OwnClusters
            ),
            Of(UnregisterMessage.Create(4), OwnClusters),
            Of(
                UpdateFeaturesMessage.Create(new Dictionary<string, int> { ["metadata.version"] = 27 }, true, Timeout),
                OwnClusters
            ),
        ];

    private static string FeatureOf(RebalanceProtocol protocol) =>
        protocol switch
        {
            RebalanceProtocol.Classic => Basics,
            RebalanceProtocol.Consumer => NewGroups,
            _ => ShareGroups,
        };

    private static Sample Of<T>(
        BrokerRequest<T> request,
        string feature = Basics,
        [CallerArgumentExpression(nameof(request))] string source = ""
    ) => new(request.Map<object?>(response => response), feature, source.Split('(')[0]);

    /// <param name="Factory">The type and the member that create the request.</param>
    /// <param name="ArrayLength">The length of the arrays in the response; 1 if the client expects one item.</param>
    public sealed record Sample(BrokerRequest<object?> Request, string Feature, string Factory, int ArrayLength = 2);
}
