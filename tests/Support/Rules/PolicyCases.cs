using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Schemas;
using GitOpsKafka.Core.Kinds.Topics;
using GitOpsKafka.Core.Kinds.Users;
using GitOpsKafka.Core.Policies;
using static GitOpsKafka.Tests.Support.Rules.RuleCase;
using static GitOpsKafka.Tests.Support.Rules.Samples;
using static GitOpsKafka.Tests.Support.Rules.TenantSamples;

namespace GitOpsKafka.Tests.Support.Rules;

internal static class PolicyCases
{
    private const string Suffix = " (policy \"teams\")";

    private static readonly ClusterPolicy Teams = new() { Name = "teams" };

    private static readonly KafkaCluster Retention = Governed(
        new TopicPolicy { Config = new Dictionary<string, ValueRange> { ["retention.ms"] = new() { Max = new("1d") } } }
    );

    private static readonly KafkaCluster Budget = Governed(new TopicPolicy { StorageBudget = new("12Gi") });

    /// <summary>Reserves 6 GiB for each partition.</summary>
    private static readonly KafkaTopic Bounded = Carts
        .Partitions(1)
        .WithReplicationFactor(3)
        .Set(("retention.bytes", "1073741824"));

    private static readonly KafkaTopic Disposable = Carts with
    {
        Spec = Carts.Spec with { DeletionPolicy = TopicDeletionPolicy.Delete },
    };

    public static IEnumerable<RuleCase> All => [.. TopicCases, .. OtherCases];

    private static RuleCase[] TopicCases =>
        [
            Denies(
                "PO-02",
                Create(
                    Carts,
                    Governed(
                        Teams with
                        {
                            RequiredLabels = ["owner"],
                            Message = "Name your team.",
                            Link = "https://wiki.example.com",
                        }
                    )
                ),
                "metadata.labels[owner]: Required value: add this label with a value "
                    + "(policy \"teams\": Name your team; see https://wiki.example.com)",
                Create(
                    Carts with
                    {
                        Metadata = Carts.Metadata with
                        {
                            Labels = new Dictionary<string, string> { ["owner"] = "shop" },
                        },
                    },
                    Governed(Teams with { RequiredLabels = ["owner"] })
                )
            ),
            Denies(
                "PO-03",
                Create(Carts, Governed(new TopicPolicy { NamePattern = "shop|carts" })),
                $"metadata.name: Invalid value: \"shop.carts\": must match the pattern shop|carts{Suffix}",
                Create(Carts, Governed(new TopicPolicy { NamePattern = @"shop\.[a-z]+" }))
            ),
            Denies(
                "PO-04",
                Create(Carts.Partitions(7), Governed(new TopicPolicy { Partitions = new() { Max = new("6") } })),
                $"spec.partitions: Invalid value: 7: must be at most 6{Suffix}",
                Create(Carts.Partitions(6), Governed(new TopicPolicy { Partitions = new() { Max = new("6") } }))
            ),
            Denies(
                "PO-05",
                Create(Carts.Set(("retention.ms", "-1")), Retention),
                $"spec.config[retention.ms]: Invalid value: \"-1\": must be at most 1d{Suffix}",
                Create(Carts.Set(("retention.ms", "86400000")), Retention)
            ),
            Denies(
                "PO-05",
                Create(Unconfigured, Retention),
                $"spec.config[retention.ms]: Required value: must be at most 1d, but the cluster's default is "
                    + $"\"604800000\"{Suffix}",
                Create(Unconfigured, Retention.Set(("log.retention.hours", "24")))
            ),
            Denies(
                "PO-06",
                Create(Carts, Governed(new TopicPolicy { RequireBackup = true })),
                "metadata.name: Invalid value: \"shop.carts\": is not selected by an active KafkaBackup of the "
                    + "cluster; "
                    + $"ask the cluster's owner to include it{Suffix}",
                Create(
                    Carts,
                    Governed(new TopicPolicy { RequireBackup = true }),
                    BackupCases.Nightly with
                    {
                        Spec = BackupCases.Nightly.Spec with
                        {
                            ClusterRef = new() { Name = SharedCluster.Metadata.Name },
                            Topics = new(),
                        },
                    }
                )
            ),
            Denies(
                "PO-07",
                Create(Bounded.Partitions(2), Budget, Bounded.Named("shop.orders")),
                "spec.config[retention.bytes]: Forbidden: the topic reserves 12Gi, which exceeds what is left of the "
                    + "storage budget of 12Gi; lower retention.bytes, segment.bytes or the partitions, or shrink "
                    + $"another topic{Suffix}",
                Create(Bounded, Budget, Bounded.Named("shop.orders"))
            ),
            Warns(
                "PO-08",
                Create(Budget, Bounded.Partitions(3)),
                "spec.policies[0].topics.storageBudget: Invalid value: \"12Gi\": is less than the topics reserve; "
                    + $"lower their retention.bytes, or raise the budget{Suffix}",
                Create(Budget, Bounded.Partitions(2))
            ),
            Warns(
                "PO-13",
                Update(SharedCluster, Retention, Carts.Set(("retention.ms", "-1"))),
                "this change leaves 1 KafkaTopic in namespace shop in violation of PO-05: shop.carts",
                Update(SharedCluster, Retention, Carts.Set(("retention.ms", "86400000")))
            ),
            Warns(
                "PO-13",
                Update(Samples.Prod, Owned, Samples.Orders),
                "this change leaves 1 KafkaTopic in namespace streaming in violation of PO-02: orders",
                Update(Samples.Prod, Owned)
            ),
            Denies(
                "GEN-148",
                Create(Approved(Carts, "yes")),
                "metadata.annotations[gitopskafka.io/approve]: Invalid value: \"yes\": "
                    + "must be a result and an end date, "
                    + "such as \"retention.ms=86400000 until 2027-02-01\"; 'gitopskafka plan' prints the value",
                Create(Approved(Carts, "retention.ms=86400000 until 2027-02-01"))
            ),
        ];

    private static RuleCase[] OtherCases =>
        [
            Denies(
                "PO-01",
                Create(
                    Governed(
                        new TopicPolicy
                        {
                            Partitions = new() { Min = new("7"), Max = new("6") },
                        }
                    )
                ),
                "spec.policies[0].topics.partitions.min: Invalid value: \"7\": must not exceed max",
                Create(Retention)
            ),
            Denies(
                "PO-01",
                Create(Governed(new TopicPolicy { NamePattern = "(?!test).*" })),
                "spec.policies[0].topics.namePattern: Invalid value: \"(?!test).*\": must not have lookarounds, "
                    + "backreferences or very large repetitions",
                Create(Budget)
            ),
            Denies(
                "PO-09",
                Create(Web with { Spec = Web.Spec with { Quotas = null } }, Ceiling),
                "spec.quotas.producerByteRate: Required value: must be at most 10Mi, and the cluster has no default "
                    + $"quota that low{Suffix}",
                Create(
                    Web with
                    {
                        Spec = Web.Spec with { Quotas = null },
                    },
                    Ceiling with
                    {
                        Spec = Ceiling.Spec with
                        {
                            Quotas = [new() { User = "<default>", ProducerByteRate = new("1Mi") }],
                        },
                    }
                )
            ),
            Denies(
                "PO-10",
                Create(Allowing(AclOperation.All), NoDeletes),
                $"spec.acls[0].operations[0]: Forbidden: All on {AclBinding.DescribeResource(CartsResource)} is not "
                    + "allowed; "
                    + $"remove this operation, or narrow the ACL{Suffix}",
                Create(Allowing(AclOperation.Read), NoDeletes)
            ),
            Warns(
                "PO-11",
                Create(Allowing(AclOperation.AlterConfigs), Retention),
                "spec.acls[0]: lets clients create or alter topics, which policy \"teams\" cannot check",
                Create(Allowing(AclOperation.Write), Retention)
            ),
            Denies(
                "PO-12",
                Create(WithLevel(SchemaCompatibility.Forward), RegistrySamples.Shop, RegistryCluster),
                $"spec.compatibility: Invalid value: \"FORWARD\": must be FULL{Suffix}",
                Create(WithLevel(SchemaCompatibility.Full), RegistrySamples.Shop, RegistryCluster)
            ),
        ];

    private static KafkaTopic Unconfigured => Carts with { Spec = Carts.Spec with { Config = Config() } };

    private static AclResource CartsResource => new() { Type = AclResourceType.Topic, Name = "shop.carts" };

    private static KafkaCluster Owned =>
        Samples.Prod with
        {
            Spec = Samples.Prod.Spec with
            {
                Policies = [Teams with { Scope = PolicyScope.All, RequiredLabels = ["owner"] }],
            },
        };

    private static KafkaCluster Ceiling =>
        Governed(Teams with { Users = new() { MaxQuotas = new() { ProducerByteRate = new("10Mi") } } });

    private static KafkaCluster NoDeletes =>
        Governed(
            Teams with
            {
                Users = new() { ForbiddenAcls = [new() { Operations = [AclOperation.Delete], Prefix = "shop." }] },
            }
        );

    private static KafkaCluster RegistryCluster =>
        Governed(Teams with { Schemas = new() { Compatibility = [SchemaCompatibility.Full] } })
            .Named(RegistrySamples.Shop.Spec.ClusterRef.Name);

    private static KafkaCluster Governed(TopicPolicy topics) => Governed(Teams with { Topics = topics });

    private static KafkaCluster Governed(ClusterPolicy policy) =>
        SharedCluster with
        {
            Spec = SharedCluster.Spec with
            {
                Policies = [policy],
                Tenants = [ShopTenant with { MaxPartitions = null }],
            },
        };

    private static KafkaUser Allowing(AclOperation operation) =>
        Web with
        {
            Spec = Web.Spec with { Acls = [new() { Resource = CartsResource, Operations = [operation] }] },
        };

    private static Schema WithLevel(SchemaCompatibility level) =>
        RegistrySamples.OrderValue with
        {
            Spec = RegistrySamples.OrderValue.Spec with { Compatibility = level },
        };

    private static KafkaTopic Approved(KafkaTopic topic, string value) =>
        topic with
        {
            Metadata = topic.Metadata with
            {
                Annotations = new Dictionary<string, string> { [MetadataKeys.Approve] = value },
            },
        };
}
