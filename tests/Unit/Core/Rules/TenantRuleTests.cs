using GitOpsKafka.Core.Kinds.Topics;
using GitOpsKafka.Tests.Support.Rules;
using static GitOpsKafka.Tests.Support.Rules.Samples;
using static GitOpsKafka.Tests.Support.Rules.TenantSamples;

namespace GitOpsKafka.Tests.Unit.Core.Rules;

public sealed class TenantRuleTests
{
    [Theory]
    [InlineData(AclResourceType.Topic, "shop.carts", AclPatternType.Literal, AclOperation.All, true)]
    [InlineData(AclResourceType.Topic, "shop.", AclPatternType.Prefixed, AclOperation.Write, true)]
    [InlineData(AclResourceType.Topic, "shop", AclPatternType.Prefixed, AclOperation.Read, false)]
    [InlineData(AclResourceType.Topic, "*", AclPatternType.Literal, AclOperation.Describe, false)]
    [InlineData(AclResourceType.Topic, "Shop.carts", AclPatternType.Literal, AclOperation.Read, false)]
    [InlineData(AclResourceType.Topic, "public.", AclPatternType.Prefixed, AclOperation.Read, true)]
    [InlineData(AclResourceType.Topic, "public.", AclPatternType.Prefixed, AclOperation.All, false)]
    [InlineData(AclResourceType.Group, "shop.web", AclPatternType.Literal, AclOperation.Read, true)]
    [InlineData(AclResourceType.Group, "public.web", AclPatternType.Literal, AclOperation.Read, false)]
    [InlineData(AclResourceType.TransactionalId, "shop.", AclPatternType.Prefixed, AclOperation.Write, true)]
    [InlineData(AclResourceType.TransactionalId, "*", AclPatternType.Literal, AclOperation.Write, false)]
    [InlineData(AclResourceType.Cluster, null, AclPatternType.Literal, AclOperation.IdempotentWrite, true)]
    [InlineData(AclResourceType.Cluster, null, AclPatternType.Literal, AclOperation.Alter, false)]
    [InlineData(AclResourceType.Cluster, null, AclPatternType.Literal, AclOperation.Describe, false)]
    [InlineData(AclResourceType.User, "shop-web", AclPatternType.Literal, AclOperation.CreateTokens, false)]
    [InlineData(AclResourceType.DelegationToken, "shop.", AclPatternType.Prefixed, AclOperation.Describe, false)]
    public void Acl_is_allowed_only_within_the_grant(
        AclResourceType type,
        string? name,
        AclPatternType pattern,
        AclOperation operation,
        bool isAllowed
    ) =>
        Assert.Equal(
            !isAllowed,
            DenialsOf(Create(WebWith(type, name, operation, pattern), SharedCluster)).Contains("TN-03")
        );

    [Fact]
    public void Deny_acl_needs_no_grant()
    {
        var user = WebWith(AclResourceType.Topic, "*", AclOperation.Delete, permission: AclPermission.Deny);

        Assert.Empty(DenialsOf(Create(user, SharedCluster)));
    }

    [Theory]
    [InlineData(AclResourceType.Topic, "*", AclOperation.Delete, AclPermission.Deny, false)]
    [InlineData(AclResourceType.Topic, "payments", AclOperation.Read, AclPermission.Deny, false)]
    [InlineData(AclResourceType.Group, "payments", AclOperation.Read, AclPermission.Deny, false)]
    [InlineData(AclResourceType.Cluster, null, AclOperation.Alter, AclPermission.Deny, false)]
    [InlineData(AclResourceType.Cluster, null, AclOperation.IdempotentWrite, AclPermission.Allow, false)]
    [InlineData(AclResourceType.Topic, "shop.carts", AclOperation.Alter, AclPermission.Deny, true)]
    [InlineData(AclResourceType.Topic, "public.rates", AclOperation.Write, AclPermission.Deny, true)]
    public void Acl_that_could_shut_out_other_clients_needs_a_grant(
        AclResourceType type,
        string? name,
        AclOperation operation,
        AclPermission permission,
        bool isAllowed
    )
    {
        var user = WebWith(type, name, operation, permission: permission);
        var tenant = ShopTenant with { MaxPartitions = 9 };
        var open = SharedWith(tenant).Set(("allow.everyone.if.no.acl.found", "true"));
        var external = ExternalClusterCases.Legacy with
        {
            Spec = ExternalClusterCases.Legacy.Spec with { Tenants = [tenant] },
        };
        var externalRef = user.Spec.ClusterRef with { Kind = external.Kind, Name = external.Metadata.Name };
        var externalUser = user with { Spec = user.Spec with { ClusterRef = externalRef, Authentication = null } };

        Assert.Equal(!isAllowed, DenialsOf(Create(user, open)).Contains("TN-03"));
        Assert.Equal(!isAllowed, DenialsOf(Create(externalUser, external)).Contains("TN-03"));
    }

    [Theory]
    [InlineData(AclOperation.Create, false)]
    [InlineData(AclOperation.Alter, false)]
    [InlineData(AclOperation.All, false)]
    [InlineData(AclOperation.Write, true)]
    public void Partition_limit_excludes_the_operations_that_add_partitions(AclOperation operation, bool isAllowed)
    {
        var user = WebWith(AclResourceType.Topic, "shop.", operation, AclPatternType.Prefixed);

        Assert.Equal(
            isAllowed,
            RuleSet.Validate(Create(user, SharedWith(ShopTenant with { MaxPartitions = 9 }))).IsAllowed
        );
    }

    [Theory]
    [InlineData("*")]
    [InlineData("ANONYMOUS")]
    [InlineData("gitopskafka-operator")]
    [InlineData("gitopskafka-node")]
    [InlineData("shop-admin")]
    public void Reserved_user_is_denied_even_if_a_prefix_covers_it(string name)
    {
        var cluster = SharedWith(ShopTenant with { UserPrefixes = [name[..1]] }).WithSuperUser("shop-admin");

        Assert.Contains("TN-02", DenialsOf(Create(WebAs(name), cluster)));
    }

    [Fact]
    public void Omitted_or_empty_prefix_grants_nothing()
    {
        Assert.Equal(["TN-02"], DenialsOf(Create(Carts, SharedWith(new Tenant { Namespaces = ["shop"] }))));
        Assert.Equal(["TN-02"], DenialsOf(Create(Carts, SharedWith(ShopTenant with { TopicPrefixes = [""] }))));
    }

    [Fact]
    public void Names_are_unique_across_namespaces_and_the_message_hides_the_other_namespace()
    {
        var topic = Assert.Single(
            RuleSet.Validate(Create(Carts, SharedCluster, Carts.InNamespace("shop-jobs"))).Denials
        );
        var user = Assert.Single(RuleSet.Validate(Create(Web, SharedCluster, Web.InNamespace("streaming"))).Denials);

        Assert.EndsWith(": managed in another namespace [KT-06]", topic.ToString());
        Assert.EndsWith(": also managed in another namespace [KU-15]", user.ToString());
        var own = Assert.Single(RuleSet.Validate(Create(Carts.InNamespace("streaming"), SharedCluster, Carts)).Denials);
        Assert.EndsWith(": managed by shop/shop.carts [KT-06]", own.ToString());
    }

    [Fact]
    public void Namespace_without_a_grant_learns_nothing_about_the_cluster_or_its_topics()
    {
        var topic = Carts.InNamespace("search").WithReplicationFactor(7);

        var violations = RuleSet.Validate(Create(topic, SharedCluster, Carts)).Violations;

        Assert.Equal("TN-01", Assert.Single(violations).RuleId);
    }

    [Fact]
    public void Resource_without_a_grant_reserves_no_name_and_does_not_protect_the_cluster()
    {
        var stranger = Carts.InNamespace("search");

        Assert.Empty(DenialsOf(Create(Carts, SharedCluster, stranger)));
        Assert.Empty(DenialsOf(Create(Web, SharedCluster, Web.InNamespace("search"))));
        Assert.Empty(DenialsOf(Delete(SharedCluster, SharedCluster, stranger)));
        Assert.Equal(["GEN-08"], DenialsOf(Delete(SharedCluster, SharedCluster, Carts)));
    }

    [Fact]
    public void Only_a_granted_topic_prevents_a_scale_down()
    {
        var smaller = SharedCluster.Brokers(3);
        var larger = SharedCluster.Brokers(4);
        var wide = Carts.WithReplicationFactor(4);

        Assert.NotEmpty(DenialsOf(Update(larger, smaller, larger, wide)));
        Assert.Empty(DenialsOf(Update(larger, smaller, larger, wide.InNamespace("search"))));
    }

    [Fact]
    public void Tenant_above_its_limit_can_reconfigure_a_topic_but_not_add_partitions()
    {
        var cluster = SharedWith(ShopTenant with { MaxPartitions = 6 });
        var live = Carts with { Status = new KafkaTopicStatus { Partitions = 12 } };

        Assert.Empty(DenialsOf(Update(live, live.Set(("retention.ms", "864000000")), cluster, live)));
        Assert.Equal(["TN-03"], DenialsOf(Update(live, live.Partitions(13), cluster, live)));
    }

    [Fact]
    public void Partition_limit_is_shared_by_the_namespaces_of_a_tenant_and_requires_a_count()
    {
        var cluster = SharedWith(ShopTenant with { MaxPartitions = 20 });
        var other = Carts.Named("shop.exports").InNamespace("shop-jobs");

        Assert.Equal(["TN-03"], DenialsOf(Create(Carts, cluster, other)));
        Assert.Equal(["TN-03"], DenialsOf(Create(Carts.Partitions(null), cluster)));
        Assert.Equal(["TN-06"], DenialsOf(Create(cluster, cluster, Carts, other) with { IsFromGit = true }));
    }

    [Fact]
    public void Repository_of_a_team_is_valid_without_the_cluster() =>
        Assert.Empty(RuleSet.Validate(Create(Carts, Carts, Web) with { IsFromGit = true }).Violations);

    private static string[] DenialsOf(RuleInput input) =>
        [.. RuleSet.Validate(input).Denials.Select(denial => denial.RuleId).Distinct()];
}
