using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.ExternalClusters;
using GitOpsKafka.Core.Kinds.Topics;
using GitOpsKafka.Core.Kinds.Users;

namespace GitOpsKafka.Tests.Support.Rules;

/// <summary>Provides a cluster in the namespace <c>streaming</c>, and valid resources of its tenant <c>shop</c>.</summary>
internal static class TenantSamples
{
    public static Tenant ShopTenant { get; } =
        new()
        {
            Namespaces = ["shop", "shop-jobs"],
            TopicPrefixes = ["shop."],
            ReadableTopicPrefixes = ["public."],
            GroupPrefixes = ["shop."],
            TransactionalIdPrefixes = ["shop."],
            UserPrefixes = ["shop-"],
        };

    public static KafkaCluster SharedCluster { get; } = SharedWith(ShopTenant);

    public static KafkaTopic Carts { get; } =
        Samples.Orders with
        {
            Metadata = new ResourceMetadata { Name = "shop.carts", Namespace = "shop" },
            Spec = Samples.Orders.Spec with { ClusterRef = SharedRef },
        };

    public static KafkaUser Web { get; } =
        UserCases.Checkout with
        {
            Metadata = new ResourceMetadata { Name = "shop-web", Namespace = "shop" },
            Spec = UserCases.Checkout.Spec with { ClusterRef = SharedRef, Acls = [] },
        };

    private static ClusterRef SharedRef => new() { Name = "prod", Namespace = "streaming" };

    public static KafkaCluster SharedWith(params Tenant[] tenants) =>
        UserCases.SecuredCluster with
        {
            Spec = UserCases.SecuredCluster.Spec with
            {
                Tenants = tenants,
                Authorization = new Authorization { SuperUsers = ["admin"] },
            },
        };

    public static KafkaCluster WithSuperUser(this KafkaCluster cluster, string name) =>
        cluster with
        {
            Spec = cluster.Spec with { Authorization = new Authorization { SuperUsers = [name] } },
        };

    public static KafkaTopic InNamespace(this KafkaTopic topic, string @namespace) =>
        topic with
        {
            Metadata = topic.Metadata with { Namespace = @namespace },
        };

    public static KafkaUser InNamespace(this KafkaUser user, string @namespace) =>
        user with
        {
            Metadata = user.Metadata with { Namespace = @namespace },
        };

    public static KafkaUser WebAs(string userName) => Web with { Spec = Web.Spec with { UserName = userName } };

    public static KafkaUser WebWith(
        AclResourceType type,
        string? name,
        AclOperation operation,
        AclPatternType pattern = AclPatternType.Literal,
        AclPermission permission = AclPermission.Allow
    )
    {
        var resource = new AclResource
        {
            Type = type,
            Name = name,
            PatternType = pattern,
        };
        var acl = new Acl
        {
            Resource = resource,
            Operations = [operation],
            Permission = permission,
        };
        return Web with { Spec = Web.Spec with { Acls = [acl] } };
    }
}
