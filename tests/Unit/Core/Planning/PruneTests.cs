namespace GitOpsKafka.Tests.Unit.Core.Planning;

public sealed class PruneTests
{
    private static readonly DesiredResource Payments = World.Manifest(
        "KafkaCluster",
        "payments",
        """ "version":"4.2.1","brokers":{"replicas":1} """
    );

    private static World Platform =>
        new World().HasInGit(World.Cluster()).Has(World.Cluster()).HasNodesOf(World.Cluster());

    /// <summary>A world in which Git contains the cluster <c>payments</c> instead of <c>orders</c>.</summary>
    private static World OtherPlatform => new World().HasInGit(Payments).Has(Payments).HasNodesOf(Payments);

    [Fact]
    public void Plan_deletes_a_topic_that_was_removed_from_Git_once_that_is_approved()
    {
        var world = Platform.Has(World.Topic()).HasTopic("orders.v1", 6);
        Assert.Equal("ApprovalRequired", Assert.Single(world.Plan().Changes).Blocked?.Code);

        var change = Assert.Single(world.ApprovesDeletionOf(World.Topic()).Plan().Changes);

        Assert.Equal(ChangeOperation.Delete, change.Operation);
        Assert.Equal(
            ["delete topic orders.v1 and its records", "delete KafkaTopic/streaming/orders.v1"],
            change.Effects.Select(effect => effect.Describe())
        );
        Assert.Equal(RiskClass.DataLoss, change.Risk);
        Assert.Null(change.Blocked);
    }

    [Fact]
    public void Plan_never_deletes_a_resource_of_another_source() =>
        Assert.True(
            Platform
                .Has(World.Topic(), json => json["metadata"]!["labels"]!["gitopskafka.io/source"] = "other")
                .Plan()
                .IsEmpty
        );

    [Fact]
    public void Plan_never_deletes_a_resource_that_is_not_managed_by_Git() =>
        Assert.True(Platform.Has(World.Topic(), json => json["metadata"]!.AsObject().Remove("labels")).Plan().IsEmpty);

    [Fact]
    public void Plan_blocks_the_deletion_of_a_protected_topic() =>
        Assert.Equal(
            "DeletionProtected",
            Assert.Single(Platform.Has(World.Topic(isProtected: true)).Plan().Changes).Blocked?.Code
        );

    [Fact]
    public void Plan_blocks_the_deletion_of_an_unreadable_topic() =>
        Assert.Equal(
            "Unreadable",
            Assert
                .Single(
                    Platform
                        .Has(World.Topic(), json =>
                            json["spec"]!["config"] = new System.Text.Json.Nodes.JsonObject
                            {
                                ["x"] = new System.Text.Json.Nodes.JsonObject(),
                            }
                        )
                        .Plan()
                        .Changes
                )
                .Blocked?.Code
        );

    /// <summary>
    /// This happens when the <c>metadata.name</c> of a manifest changes. The deletion would destroy a topic's records
    /// or lock out a user.
    /// </summary>
    [Fact]
    public void Plan_blocks_the_deletion_of_a_resource_that_Git_contains_under_another_name()
    {
        var topic = World.Manifest(
            "KafkaTopic",
            "orders",
            """ "clusterRef":{"name":"orders"},"topicName":"orders.v1","partitions":6,"replicationFactor":3 """
        );
        var user = World.Manifest("KafkaUser", "shop", """ "clusterRef":{"name":"orders"},"userName":"checkout" """);

        var changes = Platform.HasInGit(topic, user).Has(World.Topic()).Has(World.User()).Plan().Changes;

        var deletes = changes.Where(change => change.Operation == ChangeOperation.Delete).ToList();
        Assert.Equal([World.User().Key, World.OrdersTopic], deletes.Select(change => change.Key));
        Assert.All(deletes, change => Assert.Equal("HandoverPending", change.Blocked?.Code));
    }

    [Theory]
    [InlineData("KafkaTopic", "streaming", "orders.v1", "ManifestIgnored")]
    [InlineData("KafkaTopic", null, "orders.v1", "ManifestIgnored")]
    [InlineData("KafkaTopic", null, null, "ManifestIgnored")]
    [InlineData(null, null, null, "ManifestIgnored")]
    [InlineData("KafkaTopic", "staging", "orders.v1", "ApprovalRequired")]
    [InlineData("KafkaTopic", "streaming", "orders", "ApprovalRequired")]
    [InlineData("KafkaUser", null, null, "ApprovalRequired")]
    public void Plan_blocks_the_deletion_of_a_resource_that_an_ignored_manifest_may_describe(
        string? kind,
        string? @namespace,
        string? name,
        string code
    )
    {
        var world = Platform.Has(World.Topic());
        var revision = world.Revision with { Ignored = [new("hidden.yaml", kind, @namespace, name)] };

        var change = Assert.Single(Planner.Plan(revision, world.Observed, PlanPolicy.Default).Changes);

        Assert.Equal((ChangeOperation.Delete, code), (change.Operation, change.Blocked?.Code));
    }

    [Theory]
    [InlineData("streaming", "orders.v1", "ManifestIgnored")]
    [InlineData("streaming", null, "ApprovalRequired")]
    [InlineData("billing", "orders.v1", "ApprovalRequired")]
    public void Ignored_manifest_of_another_source_blocks_within_its_scope(string scope, string? name, string code)
    {
        var world = Platform.Has(World.Topic());
        var other = new World().Revision with
        {
            Commit = World.Commit with { Source = ResourceKey.Of("GitSource", scope, "team") },
            Ignored = [new("hidden.yaml", "KafkaTopic", null, name)],
        };
        var observed = world.Observed with { Others = new OtherSources([other], []) };

        var change = Assert.Single(Planner.Plan(world.Revision, observed, PlanPolicy.Default).Changes);

        Assert.Equal(code, change.Blocked?.Code);
    }

    [Theory]
    [InlineData("dev-,.v1", true)]
    [InlineData("dev-", false)]
    public void Ignored_manifest_matches_a_longer_name_only_with_its_affixes(string affixes, bool matches)
    {
        var manifest = new IgnoredManifest("hidden.yaml", null, null, "orders") { Affixes = affixes };

        Assert.Equal(matches, manifest.Matches(World.OrdersTopic));
    }

    [Fact]
    public void User_with_an_ignored_manifest_stays_in_kafka_when_another_tool_deletes_the_resource()
    {
        var world = Platform.Has(World.User(), json => json["metadata"]!["deletionTimestamp"] = "2026-03-01T08:00:00Z");
        var revision = world.Revision with { Ignored = [new("hidden.yaml", null, null, null)] };

        var change = Assert.Single(Planner.Plan(revision, world.Observed, PlanPolicy.Default).Changes);

        Assert.Contains(change.Effects, effect => effect is Effect.LeaveInKafka);
        Assert.DoesNotContain(Assert.Single(world.Plan().Changes).Effects, effect => effect is Effect.LeaveInKafka);
    }

    [Fact]
    public void Ignored_manifests_do_not_count_toward_the_deletion_limit()
    {
        var world = Platform.Has(World.Topic()).Has(World.User());
        var revision = world.Revision with { Ignored = [new("hidden.yaml", "KafkaTopic", "streaming", "orders.v1")] };

        var changes = Planner.Plan(revision, world.Observed, PlanPolicy.Default with { MaxDeletes = 1 }).Changes;

        Assert.Null(changes.Single(change => change.Key == World.User().Key).Blocked);
        Assert.Equal(
            "hidden.yaml still describes this resource, but .sourceignore hides it; "
                + "remove the manifest from it to delete the resource, or negate the pattern to manage it",
            changes.Single(change => change.Key == World.OrdersTopic).Blocked?.Explanation
        );
    }

    [Fact]
    public void Plan_of_an_empty_revision_deletes_nothing()
    {
        var changes = new World().Has(World.Cluster()).HasNodesOf(World.Cluster()).Has(World.Topic()).Plan().Changes;

        Assert.Equal(2, changes.Length);
        Assert.All(changes, change => Assert.Equal("EmptyRevision", change.Blocked?.Code));
    }

    [Fact]
    public void Plan_blocks_all_deletions_when_there_are_too_many()
    {
        var world = Platform;
        for (var i = 0; i < 11; i++)
            world.Has(World.Topic($"orders.v{i}"));

        Assert.All(world.Plan().Changes, change => Assert.Equal("TooManyDeletes", change.Blocked?.Code));
    }

    [Fact]
    public void Plan_blocks_the_deletion_of_a_cluster_that_still_has_topics()
    {
        var changes = new World().HasInGit(World.Topic()).Has(World.Cluster()).Has(World.Topic()).Plan().Changes;

        Assert.Equal("InUse", Assert.Single(changes).Blocked?.Code);
    }

    [Fact]
    public void Plan_deletes_topics_before_their_cluster()
    {
        var changes = OtherPlatform
            .Has(World.Cluster())
            .Has(World.Topic())
            .ApprovesDeletionOf(World.Cluster())
            .Plan()
            .Changes;

        Assert.Equal([World.OrdersTopic, World.OrdersCluster], changes.Select(change => change.Key));
        Assert.All(changes, change => Assert.Null(change.Blocked));
    }

    [Fact]
    public void Plan_releases_the_topics_users_and_subjects_of_a_removed_cluster()
    {
        var world = OtherPlatform.Has(World.Cluster()).Has(World.Registry()).HasTopic("orders.v1", 6);
        DesiredResource[] dependents = [World.Topic(), World.User(), World.Subject()];

        var changes = dependents.Aggregate(world, (next, resource) => next.Has(resource)).Plan().Changes;

        Assert.All(dependents, resource =>
        {
            var change = changes.Single(change => change.Key == resource.Key);
            Assert.Collection(
                change.Effects.Select(effect => effect.Describe()),
                kept => Assert.Contains("released together with its cluster", kept, StringComparison.Ordinal),
                deleted => Assert.Equal($"delete {resource.Key}", deleted)
            );
            Assert.Equal(RiskClass.Safe, change.Risk);
        });
        Assert.Equal(RiskClass.DataLoss, changes.Single(change => change.Key == World.OrdersCluster).Risk);
    }

    /// <summary>Deleting the cluster would destroy the records of the protected topic.</summary>
    [Fact]
    public void Plan_blocks_the_deletion_of_a_cluster_with_a_protected_topic() =>
        Assert.Equal(
            ["DeletionProtected", "InUse"],
            OtherPlatform
                .Has(World.Cluster())
                .Has(World.Topic(isProtected: true))
                .Plan()
                .Changes.Select(change => change.Blocked?.Code)
        );

    /// <summary>
    /// If Kafka is permanently unavailable, the user cannot be removed from it and waits for the cluster's deletion. A
    /// protected user whose deletion bypassed the webhook must be kept.
    /// </summary>
    [Theory]
    [InlineData("false", null)]
    [InlineData("true", "InUse")]
    public void Plan_deletes_a_cluster_whose_last_user_is_terminating_unless_the_user_is_protected(
        string isProtected,
        string? block
    )
    {
        var user = World.User($" \"deletionProtection\":{isProtected} ");

        var change = Assert.Single(
            OtherPlatform
                .Has(World.Cluster())
                .Has(user, json => json["metadata"]!["deletionTimestamp"] = "2026-01-01T00:00:00Z")
                .ApprovesDeletionOf(World.Cluster())
                .Plan()
                .Changes,
            change => change.Key == World.OrdersCluster
        );

        Assert.Equal(block, change.Blocked?.Code);
    }

    [Fact]
    public void Paused_policy_blocks_every_change() =>
        Assert.All(new World().HasInGit(World.Cluster()).Plan(new PlanPolicy { IsPaused = true }).Changes, change =>
            Assert.Equal("Paused", change.Blocked?.Code)
        );

    [Fact]
    public void Plan_deletes_nothing_when_pruning_is_disabled() =>
        Assert.True(Platform.Has(World.Topic()).Plan(new PlanPolicy { Prune = false }).IsEmpty);
}
