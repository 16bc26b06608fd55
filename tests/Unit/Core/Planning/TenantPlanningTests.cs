using GitOpsKafka.Core.Kinds.Topics;
using GitOpsKafka.Core.Planning.Incremental;

namespace GitOpsKafka.Tests.Unit.Core.Planning;

public sealed class TenantPlanningTests
{
    private const string Grant = """{"namespaces":["shop","shop-jobs"],"topicPrefixes":["shop."],"maxPartitions":10}""";

    private static readonly DesiredResource Carts = Topic("shop.carts");

    [Fact]
    public void Granted_topic_is_created()
    {
        var world = new World().HasUnmanaged(Cluster(Grant)).HasNoTopics().HasInGit(Carts);

        var change = ChangeOf(world, Carts);

        Assert.Null(change.Blocked);
        Assert.Contains(change.Effects, effect => effect is TopicEffect.CreateTopic);
    }

    [Fact]
    public void Revoked_grant_blocks_a_topic_and_reveals_nothing_from_Kafka()
    {
        var world = new World()
            .HasUnmanaged(Cluster(""))
            .Has(Carts)
            .HasInGit(Carts)
            .HasTopic("shop.carts", 6, ("retention.ms", "5"));

        var change = ChangeOf(world, Carts);

        Assert.Equal("NotGranted", change.Blocked?.Code);
        Assert.Empty(change.Deltas);
        Assert.Empty(change.Effects);
    }

    [Fact]
    public void Incremental_planner_notices_a_revoked_grant()
    {
        var world = new World().HasUnmanaged(Cluster(Grant)).Has(Carts).HasInGit(Carts).HasTopic("shop.carts", 6);
        var planner = new IncrementalPlanner();
        Assert.DoesNotContain(planner.Plan(world.Revision, world.Observed, PlanPolicy.Default).Changes, IsOfCarts);

        var plan = planner.Plan(world.Revision, world.ReplaceSpec(Cluster("")).Observed, PlanPolicy.Default);

        Assert.Equal("NotGranted", plan.Changes.Single(IsOfCarts).Blocked?.Code);
    }

    [Fact]
    public void Grant_in_the_same_commit_counts() =>
        Assert.Null(ChangeOf(new World().Has(Cluster("")).HasInGit(Cluster(Grant), Carts), Carts).Blocked);

    [Fact]
    public void Partition_limit_applies_to_a_commit_as_a_whole()
    {
        var world = new World().HasUnmanaged(Cluster(Grant)).HasInGit(Carts, Topic("shop.orders"));

        Assert.Contains("exceeds the limit of 10 partitions", ChangeOf(world, Carts).Blocked?.Explanation);
    }

    [Fact]
    public void Older_resource_keeps_a_name_and_the_namespace_of_the_cluster_has_precedence()
    {
        var (older, younger) = (Topic("shop.carts", "shop-jobs", partitions: 1), Topic("shop.carts", partitions: 1));
        var world = new World()
            .HasUnmanaged(Cluster(Grant))
            .Has(older, json => json["metadata"]!["creationTimestamp"] = "2027-01-01T00:00:00Z")
            .Has(younger, json => json["metadata"]!["creationTimestamp"] = "2027-01-02T00:00:00Z")
            .HasInGit(older, younger)
            .HasNoTopics();
        Assert.Null(ChangeOf(world, older).Blocked);
        Assert.Equal("OwnedByAnotherNamespace", ChangeOf(world, younger).Blocked?.Code);

        world.HasUnmanaged(Topic("shop.carts", "streaming"));

        Assert.Equal("OwnedByAnotherNamespace", ChangeOf(world, older).Blocked?.Code);
    }

    [Theory]
    [InlineData(Grant, true)]
    [InlineData("", false)]
    public void Pruning_deletes_the_topic_only_with_a_grant(string grant, bool isDeleted)
    {
        var world = new World()
            .HasUnmanaged(Cluster(grant))
            .Has(Carts)
            .HasInGit(World.Topic())
            .ApprovesDeletionOf(Carts);

        var change = ChangeOf(world, Carts);

        Assert.Null(change.Blocked);
        Assert.Equal(isDeleted, DeletesTopic(change));
        Assert.Equal(!isDeleted, KeptObjects.IsKept(change));
    }

    [Theory]
    [InlineData(Grant, "InUse")]
    [InlineData("", "ApprovalRequired")]
    public void Only_a_granted_topic_keeps_the_cluster_from_being_pruned(string grant, string reason)
    {
        var world = new World().Has(Cluster(grant)).HasUnmanaged(Carts).HasInGit(World.Topic());

        Assert.Equal(reason, ChangeOf(world, Cluster(grant)).Blocked?.Code);
    }

    [Fact]
    public void Manifest_without_a_grant_does_not_prevent_a_deletion()
    {
        var own = Topic("payments", "streaming");
        var world = new World()
            .HasUnmanaged(Cluster(Grant))
            .Has(own)
            .HasInGit(Topic("payments"))
            .ApprovesDeletionOf(own);

        Assert.Null(ChangeOf(world, own).Blocked);
    }

    [Fact]
    public void Revocation_waits_only_for_the_approved_deletions_of_its_commit()
    {
        var world = new World().Has(Cluster(Grant)).Has(Carts).HasInGit(Cluster(""));
        Assert.Null(ChangeOf(world, Cluster("")).Blocked);

        world.ApprovesDeletionOf(Carts);
        Assert.Equal("TenantDeletionPending", ChangeOf(world, Cluster("")).Blocked?.Code);
        Assert.True(DeletesTopic(ChangeOf(world, Carts)));

        world.RemoveWhere(key => key == Carts.Manifest.Key);

        Assert.Null(ChangeOf(world, Cluster("")).Blocked);
    }

    [Theory]
    [InlineData(null, "shop.carts", "AccessRemains")]
    [InlineData("shop.eu.", "shop.carts", "AccessRemains")]
    [InlineData("shop.eu.", "shop.eu.carts", null)]
    [InlineData("store.", "store.carts", null)]
    [InlineData("shop.c", "shop.carts", null)]
    public void Revocation_is_not_applied_while_a_user_would_keep_its_access(
        string? prefix,
        string topicInGit,
        string? reason
    )
    {
        var cluster = Cluster(prefix is null ? "" : GrantOf(prefix));
        var world = new World()
            .Has(Cluster(GrantOf("shop.")))
            .Has(Reader("shop.carts"), json => json["status"]!["userName"] = "shop-web")
            .HasInGit(cluster, Reader(topicInGit));

        Assert.Equal(reason, ChangeOf(world, cluster).Blocked?.Code);

        static string GrantOf(string prefix) =>
            $$"""{"namespaces":["shop"],"topicPrefixes":["{{prefix}}"],"userPrefixes":["shop-"]}""";

        static DesiredResource Reader(string topic) =>
            World.Manifest(
                "KafkaUser",
                "shop-web",
                $$"""
                "clusterRef":{"name":"orders","namespace":"streaming"},
                "acls":[{"resource":{"type":"topic","name":"{{topic}}"},"operations":["Read"]}]
                """,
                "shop"
            );
    }

    [Theory]
    [InlineData(null, false)]
    [InlineData("Retain", false)]
    [InlineData("Delete", true)]
    public void Only_the_policy_Delete_adds_a_finalizer(string? policy, bool hasFinalizer) =>
        Assert.Equal(hasFinalizer, TeardownFinalizer.IsSetOn(Topic("orders.v1", "streaming", policy).Applied));

    [Fact]
    public void Retain_keeps_the_topic_of_a_pruned_resource_and_allows_a_move()
    {
        var old = Topic("shop.carts", "streaming", "Retain");
        var world = new World().HasUnmanaged(Cluster(Grant)).Has(old).HasInGit(Carts);

        var change = ChangeOf(world, old);

        Assert.Equal("HandoverPending", change.Blocked?.Code);
        Assert.Null(ChangeOf(world, Carts).Blocked);
        Assert.False(DeletesTopic(change));
        Assert.Equal(RiskClass.Safe, change.Risk);
    }

    [Fact]
    public void Deletion_is_planned_after_its_source_was_deleted_with_the_namespace()
    {
        var topic = Topic("shop.carts", policy: "Delete");
        var world = new World()
            .HasUnmanaged(Cluster(Grant))
            .Has(topic, json =>
            {
                Terminate(json);
                json["metadata"]!["labels"]![MetadataKeys.Source] = "shop.deleted";
            });

        var change = ChangeOf(world, topic);

        Assert.True(DeletesTopic(change));
        Assert.IsType<Cause.FromKubectl>(change.Cause);
        Assert.Equal(change.Id, Planner.PlanDelete(topic.Key, World.Commit, world.Observed)?.Id);
    }

    [Fact]
    public void Renamed_resource_takes_over_the_topic_of_a_deleted_one()
    {
        var old = Topic("shop.carts", policy: "Delete");
        var renamed = Topic("shop.carts", name: "carts");
        var world = new World().HasUnmanaged(Cluster(Grant)).Has(old, Terminate).HasInGit(renamed);
        Assert.Equal("StillWanted", ChangeOf(world, old).Blocked?.Code);

        var change = ChangeOf(world.Has(renamed), old);

        Assert.Null(change.Blocked);
        Assert.False(DeletesTopic(change));
    }

    private static bool IsOfCarts(Change change) => change.Key == Carts.Key;

    private static bool DeletesTopic(Change change) => change.Effects.Any(effect => effect is TopicEffect.DeleteTopic);

    private static void Terminate(JsonObject json) => json["metadata"]!["deletionTimestamp"] = "2027-01-01T00:00:00Z";

    private static Change ChangeOf(World world, DesiredResource resource) =>
        Assert.Single(world.Plan().Changes, change => change.Key == resource.Key);

    private static DesiredResource Cluster(string tenant) => World.Cluster(spec: $$""" "tenants":[{{tenant}}] """);

    private static DesiredResource Topic(
        string topicName,
        string @namespace = "shop",
        string? policy = null,
        int partitions = 6,
        string? name = null
    )
    {
        var json = World.Topic(name ?? topicName, partitions).Manifest.ToNode();
        json["metadata"]!["namespace"] = @namespace;
        json["spec"]!["topicName"] = topicName;
        json["spec"]!["clusterRef"]!["namespace"] = "streaming";
        if (policy is not null)
            json["spec"]!["deletionPolicy"] = policy;
        return World.Desired(json.ToJsonString());
    }
}
