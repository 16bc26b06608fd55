using CsCheck;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Listeners;
using GitOpsKafka.Core.Kinds.Clusters.Nodes;
using GitOpsKafka.Core.Kinds.ExternalClusters;
using GitOpsKafka.Core.Kinds.Topics;
using GitOpsKafka.Core.Kinds.Users;
using GitOpsKafka.Core.Rules.KafkaSettings;
using GitOpsKafka.Tests.Support.Rules;

namespace GitOpsKafka.Tests.Unit.Core.Rules;

public sealed class RuleProperties
{
    private static readonly Gen<string> Texts = Gen.OneOf(
        Gen.String[0, 12],
        OneOf(
            "",
            "true",
            "compact",
            "delete",
            "-1",
            "3",
            "99999999999999999999",
            "prod",
            "dev",
            "..",
            "a\nb",
            "orders",
            "\ud800"
        ),
        Gen.Long.Select(number => $"{number}")
    );

    private static readonly Gen<string> Names = Gen.OneOf(
        OneOf([.. SettingTable.NamesOf(SettingScope.Broker, KafkaVersions.Newest)]),
        OneOf([.. SettingTable.NamesOf(SettingScope.Topic, KafkaVersions.All[0])]),
        Texts
    );

    private static readonly Gen<Dictionary<string, ConfigValue>> Configs = Gen.Select(Names, Texts)
        .List[0, 8]
        .Select(pairs =>
            pairs
                .GroupBy(pair => pair.Item1)
                .ToDictionary(group => group.Key, group => new ConfigValue(group.First().Item2))
        );

    private static readonly Gen<Quantity> Quantities = OneOf("0", "1", "-1Gi", "512Mi", "8Ei", "1e24", "100Gi", "250m")
        .Select(Quantity.Parse);

    private static readonly Gen<int> Counts = Gen.OneOf(Gen.Int[-1, 6], OneOf(int.MinValue, int.MaxValue));

    private static readonly Gen<NodeRole> Roles = Gen.Select(
            Counts,
            Gen.Select(Counts, Quantities).List[0, 3],
            Gen.Bool,
            Quantities
        )
        .Select(parts => new NodeRole
        {
            Replicas = parts.Item1,
            Storage = parts.Item3
                ? new Storage
                {
                    Volumes =
                    [
                        .. parts.Item2.Select(volume => new Volume
                        {
                            Id = volume.Item1,
                            Size = volume.Item2,
                            Selector = volume.Item1 > 2 ? Selector($"{volume.Item2}", "x") : null,
                        }),
                    ],
                    MetadataVolume = parts.Item1 > 3 ? parts.Item1 : null,
                }
                : null,
            Resources = parts.Item3
                ? new ComputeResources
                {
                    Limits = new ResourceAmounts { Memory = parts.Item4, Cpu = parts.Item4 },
                    Requests = new ResourceAmounts { Memory = parts.Item4 },
                }
                : null,
            Jvm = parts.Item3 ? new JvmOptions { Heap = parts.Item4 } : new JvmOptions(),
        });

    private static readonly Gen<Listener> Listeners = Gen.Select(Texts, Counts, Gen.Int[0, 3], Gen.Bool, Texts)
        .Select(parts => new Listener
        {
            Name = parts.Item1,
            Port = 9090 + (parts.Item2 % 4),
            Type = (ListenerType)parts.Item3,
            Tls = parts.Item4,
            Authentication =
                parts.Item3 == 0
                    ? null
                    : new ListenerAuthentication
                    {
                        Type = parts.Item4 ? ListenerAuthenticationType.Mtls : ListenerAuthenticationType.ScramSha512,
                    },
            External = parts.Item4
                ? new ExternalAccess
                {
                    BrokerHost = parts.Item5,
                    Class = parts.Item5,
                    SourceRanges = [parts.Item5],
                }
                : null,
            NetworkPolicyPeers = parts.Item4
                ?
                [
                    new NetworkPolicyPeer
                    {
                        PodSelector = Selector(parts.Item1, parts.Item5),
                        IpBlock = new IpBlock { Cidr = parts.Item5, Except = [parts.Item1] },
                    },
                ]
                : [],
        });

    private static readonly Gen<Resource> Clusters = Gen.Select(
            Texts,
            Roles,
            Roles,
            Gen.Bool,
            Configs,
            OneOf("3.9.2", "4.2.1", "4.3.1", "3.2.0", "", "x"),
            Texts,
            Listeners.List[0, 3]
        )
        .Select(parts =>
            (Resource)
                new KafkaCluster
                {
                    Metadata = new ResourceMetadata { Name = parts.Item1, Namespace = "streaming" },
                    Spec = new KafkaClusterSpec
                    {
                        Version = parts.Item6,
                        Image = parts.Item4 ? parts.Item7 : null,
                        Brokers = parts.Item2,
                        Controllers = parts.Item4 ? parts.Item3 : null,
                        Zookeeper = parts.Item2.Storage is null
                            ? new ZooKeeperNodes
                            {
                                Replicas = parts.Item3.Replicas,
                                Storage = parts.Item3.Storage,
                                Config = parts.Item5,
                            }
                            : null,
                        Config = parts.Item5,
                        Upgrade = new UpgradePolicy { After = [parts.Item7, parts.Item1] },
                        Profile = parts.Item4 ? ClusterProfile.Production : null,
                        Exceptions = [new RuleException { Rule = parts.Item7, Until = parts.Item1 }],
                        Listeners = parts.Item8,
                        Authorization = parts.Item4 ? new Authorization { SuperUsers = [parts.Item7] } : null,
                    },
                    Status = parts.Item4 ? new KafkaClusterStatus { Version = parts.Item7 } : null,
                }
        );

    private static readonly Gen<Resource> Topics = Gen.Select(Texts, Texts, Counts, Counts, Configs, Gen.Bool)
        .Select(parts =>
            (Resource)
                new KafkaTopic
                {
                    Metadata = new ResourceMetadata { Name = parts.Item1, Namespace = parts.Item6 ? "streaming" : "" },
                    Spec = new KafkaTopicSpec
                    {
                        ClusterRef = new ClusterRef { Name = parts.Item2 },
                        TopicName = parts.Item6 ? parts.Item2 : null,
                        Partitions = parts.Item3,
                        ReplicationFactor = parts.Item4,
                        Config = parts.Item5,
                    },
                    Status = parts.Item6
                        ? new KafkaTopicStatus { Partitions = parts.Item3, ReplicationFactor = parts.Item4 }
                        : null,
                }
        );

    /// <summary>Also generates undefined enum values, because JSON can contain a number in place of a name.</summary>
    private static readonly Gen<Acl> Acls = Gen.Select(Gen.Int[0, 6], Texts, Gen.Bool, Gen.Int[0, 14].List[0, 3], Texts)
        .Select(parts => new Acl
        {
            Resource = new AclResource
            {
                Type = (AclResourceType)parts.Item1,
                Name = parts.Item1 == 2 ? null : parts.Item2,
                PatternType = parts.Item3 ? AclPatternType.Prefixed : AclPatternType.Literal,
            },
            Operations = [.. parts.Item4.Select(operation => (AclOperation)operation)],
            Permission = parts.Item3 ? AclPermission.Deny : AclPermission.Allow,
            Host = parts.Item5,
        });

    private static readonly Gen<Resource> Users = Gen.Select(
            Texts,
            Texts,
            Gen.Bool,
            Acls.List[0, 4],
            Quantities,
            Counts
        )
        .Select(parts =>
            (Resource)
                new KafkaUser
                {
                    Metadata = new ResourceMetadata { Name = parts.Item1, Namespace = parts.Item3 ? "streaming" : "" },
                    Spec = new KafkaUserSpec
                    {
                        ClusterRef = new ClusterRef { Name = parts.Item2 },
                        UserName = parts.Item3 ? parts.Item2 : null,
                        Authentication = new UserAuthentication
                        {
                            Type = (ListenerAuthenticationType)(parts.Item4.Count % 3),
                            Password = parts.Item3 ? new SecretValue() : null,
                            Iterations = parts.Item6,
                            RenewalDays = parts.Item6,
                        },
                        Acls = [.. parts.Item4, null!],
                        Quotas = new UserQuotas { ProducerByteRate = parts.Item5, RequestPercentage = parts.Item6 },
                    },
                }
        );

    private static readonly Gen<Resource> Resources = Gen.OneOf(Clusters, Topics, Users);

    private static readonly Gen<RuleInput> Inputs = Gen.Select(
            Resources,
            Resources,
            Gen.Int[0, 2],
            Resources.List[0, 4]
        )
        .Select(parts => new RuleInput(
            parts.Item3 == 0 ? null : parts.Item1,
            parts.Item3 == 1 ? null : parts.Item2,
            new RelatedResourceSet(parts.Item4, isComplete: true)
        ));

    [Fact]
    public void Validation_never_throws() =>
        Inputs.Sample(
            input => RuleSet.Validate(input).Violations.All(violation => violation.ToString().Length > 0),
            iter: 2000
        );

    [Fact]
    public void Validation_is_deterministic() =>
        Inputs.Sample(
            input => RuleSet.Validate(input).Violations.SequenceEqual(RuleSet.Validate(input).Violations),
            iter: 500
        );

    [Fact]
    public void Update_that_changes_nothing_is_never_denied() =>
        Resources.Sample(
            resource => RuleSet.Validate(new RuleInput(resource, resource, NoRelatedResources.Instance)).IsAllowed,
            iter: 500,
            print: Denials
        );

    private static LabelSelector Selector(string key, string value) =>
        new()
        {
            MatchLabels = new Dictionary<string, string> { [key] = value },
            MatchExpressions =
            [
                new LabelRequirement
                {
                    Key = value,
                    Operator = "In",
                    Values = [key],
                },
            ],
        };

    private static string Denials(Resource resource) =>
        string.Join('\n', RuleSet.Validate(new RuleInput(resource, resource, NoRelatedResources.Instance)).Denials);

    private static Gen<T> OneOf<T>(params T[] values) => Gen.Int[0, values.Length - 1].Select(index => values[index]);
}
