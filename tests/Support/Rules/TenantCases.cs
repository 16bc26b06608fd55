using GitOpsKafka.Core.Kinds.Connect;
using static GitOpsKafka.Tests.Support.Rules.RuleCase;
using static GitOpsKafka.Tests.Support.Rules.Samples;
using static GitOpsKafka.Tests.Support.Rules.TenantSamples;

namespace GitOpsKafka.Tests.Support.Rules;

internal static class TenantCases
{
    public static IEnumerable<RuleCase> All { get; } =
    [
        Denies(
            "GEN-02",
            Update(Carts, Carts with { Spec = Carts.Spec with { ClusterRef = Orders.Spec.ClusterRef } }),
            "spec.clusterRef.namespace: Forbidden: is immutable; restore the value, and declare a second resource for the other server",
            Update(
                Carts,
                Carts with
                {
                    Spec = Carts.Spec with { ClusterRef = Carts.Spec.ClusterRef with { Kind = "KafkaCluster" } },
                }
            )
        ),
        Denies(
            "TN-01",
            Create(Carts, Prod),
            "spec.clusterRef.namespace: Forbidden: KafkaCluster/streaming/prod does not list namespace \"shop\" "
                + "in spec.tenants; ask the cluster's owner to add it",
            Create(Carts, SharedCluster)
        ),
        Denies(
            "TN-02",
            Create(Carts.WithTopicName("payments"), SharedCluster),
            "spec.topicName: Invalid value: \"payments\": must start with \"shop.\"; "
                + "the cluster's owner sets topicPrefixes in spec.tenants",
            Create(Carts.WithTopicName("shop.payments"), SharedCluster)
        ),
        Denies(
            "TN-02",
            Create(WebAs("shop-admin"), SharedCluster.WithSuperUser("shop-admin")),
            "spec.userName: Invalid value: \"shop-admin\": is reserved in this cluster; choose another name",
            Create(WebAs("shop-admin2"), SharedCluster)
        ),
        Denies(
            "TN-03",
            Create(WebWith(AclResourceType.Topic, "public.rates", AclOperation.Write), SharedCluster),
            "spec.acls[0].operations[0]: Forbidden: a tenant cannot allow Write on topics that it may only read; "
                + "remove this operation",
            Create(WebWith(AclResourceType.Topic, "public.rates", AclOperation.Read), SharedCluster)
        ),
        Denies(
            "TN-03",
            Create(Carts, SharedWith(ShopTenant with { MaxPartitions = 23 }), Carts.Named("shop.orders")),
            "spec.partitions: Invalid value: 12: exceeds the limit of 23 partitions for all topics of this tenant; "
                + "use fewer partitions, delete a topic, or ask the cluster's owner to raise maxPartitions",
            Create(Carts, SharedWith(ShopTenant with { MaxPartitions = 24 }), Carts.Named("shop.orders"))
        ),
        Denies(
            "TN-04",
            Create(SharedWith(ShopTenant, new Tenant { Namespaces = ["search"], TopicPrefixes = ["shop.search."] })),
            "spec.tenants[1].topicPrefixes[0]: Invalid value: \"shop.search.\": overlaps with the prefix \"shop.\" "
                + "of another tenant; end each prefix with a separator, or put the namespaces in one tenant",
            Create(SharedWith(ShopTenant, new Tenant { Namespaces = ["search"], TopicPrefixes = ["shop-search."] }))
        ),
        Denies(
            "TN-04",
            Create(SharedWith(ShopTenant with { TopicPrefixes = ["_"] })),
            "spec.tenants[0].topicPrefixes[0]: Invalid value: \"_\": covers internal topics, whose names start with \"__\"",
            Create(SharedWith(ShopTenant with { TopicPrefixes = ["_shop."] }))
        ),
        Denies(
            "TN-04",
            Create(SharedWith(ShopTenant with { UserPrefixes = ["shop-*"] })),
            "spec.tenants[0].userPrefixes[0]: Invalid value: \"shop-*\": must be the start of a name, "
                + "such as \"orders.\", without wildcards",
            Create(SharedCluster)
        ),
        Denies(
            "TN-04",
            Create(SharedWith(ShopTenant, new Tenant { Namespaces = ["shop"] })),
            "spec.tenants[1].namespaces[0]: Duplicate value: \"shop\": a namespace can belong to only one tenant",
            Create(SharedWith(ShopTenant, new Tenant { Namespaces = ["search"] }))
        ),
        Denies(
            "TN-04",
            Create(SharedWith(ShopTenant with { Namespaces = ["streaming"] })),
            "spec.tenants[0].namespaces[0]: Forbidden: is the namespace of the cluster, which no grant can limit; remove it",
            Create(SharedCluster)
        ),
        Denies(
            "TN-05",
            Create(Prod with { Spec = Prod.Spec with { Tenants = [ShopTenant] } }),
            "spec.tenants[0]: Forbidden: the clients of this tenant could use every topic; "
                + "set spec.authorization.type to simple",
            Create(SharedCluster)
        ),
        Warns(
            "TN-05",
            Create(Prod with { Spec = Prod.Spec with { Tenants = [ShopTenant with { UserPrefixes = [] }] } }),
            "spec.tenants[0]: the clients of this tenant could use every topic; set spec.authorization.type to simple",
            Create(SharedCluster)
        ),
        Denies(
            "TN-05",
            Create(SharedCluster.Set(("allow.everyone.if.no.acl.found", "true"))),
            "spec.tenants[0]: Forbidden: the clients of this tenant could use every topic that has no ACL; "
                + "remove allow.everyone.if.no.acl.found",
            Create(SharedCluster.Set(("allow.everyone.if.no.acl.found", "false")))
        ),
        Denies(
            "TN-07",
            Create(
                WebWith(AclResourceType.Topic, "payments", AclOperation.Write).InNamespace("streaming"),
                SharedCluster
            ),
            "spec.acls[0].resource.name: Forbidden: is outside the grant of a tenant, and user \"shop-web\" has a "
                + "prefix in userPrefixes of a tenant, which may hold a credential for this name; choose another name",
            Create(
                WebWith(AclResourceType.Topic, "shop.carts", AclOperation.Write).InNamespace("streaming"),
                SharedCluster
            )
        ),
        Denies(
            "TN-08",
            Create(SharedCluster.WithSuperUser("shop-admin")),
            "spec.authorization.superUsers[0]: Invalid value: \"shop-admin\": has a prefix in userPrefixes of a "
                + "tenant, which may hold a credential for this name; choose another name",
            Create(SharedCluster)
        ),
        Denies(
            "TN-09",
            Create(SharedCluster, ConnectWithGroup("shop.cdc")),
            "spec.tenants[0].topicPrefixes[0]: Invalid value: \"shop.\": covers \"shop.cdc-configs\", which "
                + "KafkaConnect etl uses internally; choose another prefix or another name",
            Create(SharedCluster, ConnectWithGroup("cdc"))
        ),
        Denies(
            "TN-09",
            Create(ConnectWithGroup("public.cdc"), SharedCluster),
            "spec.clusterRef: Forbidden: the prefix \"public.\" in the cluster's spec.tenants covers "
                + "\"public.cdc-configs\", which KafkaConnect etl uses internally; choose another prefix or another name",
            Create(ConnectWithGroup("cdc"), SharedCluster)
        ),
        Denies(
            "TN-10",
            Create(SharedWith(ShopTenant with { GroupPrefixes = ["shop-"] }), RegistrySamples.Shop),
            "spec.tenants[0].groupPrefixes[0]: Invalid value: \"shop-\": covers \"shop-registry\", which "
                + "SchemaRegistry shop uses internally; choose another prefix or another name",
            Create(SharedCluster, RegistrySamples.Shop)
        ),
        Warns(
            "TN-06",
            Create(SharedWith(ShopTenant with { MaxPartitions = 11 }), Carts),
            "spec.tenants[0].maxPartitions: Invalid value: 11: is less than the partitions of the tenant's topics; "
                + "raise it, or use fewer partitions",
            Create(SharedWith(ShopTenant with { MaxPartitions = 12 }), Carts)
        ),
    ];

    private static KafkaConnect ConnectWithGroup(string group) =>
        ConnectSamples.Etl with
        {
            Spec = ConnectSamples.Etl.Spec with { GroupId = group },
        };
}
