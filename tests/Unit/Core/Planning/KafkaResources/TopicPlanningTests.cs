using GitOpsKafka.Core.Kinds.Topics;

namespace GitOpsKafka.Tests.Unit.Core.Planning.KafkaResources;

public sealed class TopicPlanningTests
{
    [Fact]
    public void Plan_creates_the_resource_even_if_the_state_of_Kafka_is_unknown()
    {
        var change = Assert.Single(new World().HasInGit(World.Topic()).Plan().Changes);

        Assert.Equal("create KafkaTopic/streaming/orders.v1", Assert.Single(change.Effects).Describe());
    }

    [Fact]
    public void Plan_creates_a_topic_that_Kafka_lacks()
    {
        var change = Assert.Single(new World().HasInGit(World.Topic()).HasNoTopics().Plan().Changes);

        Assert.Equal("create topic orders.v1 with 6 partitions, replication factor 3", change.Effects[1].Describe());
    }

    [Fact]
    public void Update_keeps_its_id_when_Kafka_is_observed()
    {
        var world = new World().HasInGit(World.Topic(partitions: 12)).Has(World.Topic());
        var withoutKafka = Assert.Single(world.Plan().Changes);

        var withKafka = Assert.Single(world.HasTopic("orders.v1", 6).Plan().Changes);

        Assert.True(withKafka.Deltas.Length > withoutKafka.Deltas.Length);
        Assert.Equal(withoutKafka.Id, withKafka.Id);
    }

    [Fact]
    public void Plan_is_empty_when_the_resource_and_the_topic_are_in_sync() =>
        Assert.True(new World().HasInGit(World.Topic()).Has(World.Topic()).HasTopic("orders.v1", 6).Plan().IsEmpty);

    [Fact]
    public void Plan_creates_a_topic_with_the_defaults_of_the_cluster()
    {
        var change = Assert.Single(new World().HasInGit(World.TopicWithDefaults()).HasNoTopics().Plan().Changes);

        Assert.Equal(
            "create topic orders.v1 with the default number of partitions, the default replication factor",
            change.Effects[1].Describe()
        );
    }

    [Fact]
    public void Omitted_partitions_and_replication_factor_cause_no_drift()
    {
        var world = new World().HasInGit(World.TopicWithDefaults()).Has(World.TopicWithDefaults(), MarkReconciled);

        Assert.True(world.Plan().IsEmpty);
        Assert.True(world.HasTopic("orders.v1", 24).Plan().IsEmpty);
    }

    [Fact]
    public void Plan_adds_partitions()
    {
        var change = Assert.Single(
            new World().HasInGit(World.Topic(partitions: 12)).Has(World.Topic()).HasTopic("orders.v1", 6).Plan().Changes
        );

        Assert.Contains(new TopicEffect.AddPartitions("orders.v1", 6, 12), change.Effects);
    }

    [Fact]
    public void Plan_blocks_a_lower_partition_count()
    {
        var change = Assert.Single(
            new World().HasInGit(World.Topic(partitions: 3)).Has(World.Topic()).HasTopic("orders.v1", 6).Plan().Changes
        );

        Assert.Equal("PartitionsCannotDecrease", change.Blocked?.Code);
    }

    [Fact]
    public void Plan_keeps_a_change_blocked_while_the_state_of_Kafka_is_unknown() =>
        Assert.Equal(
            "PartitionsCannotDecrease",
            Assert
                .Single(
                    new World().HasInGit(World.Topic(partitions: 3)).Has(World.Topic(), MarkReconciled).Plan().Changes
                )
                .Blocked?.Code
        );

    [Fact]
    public void Plan_changes_the_replication_factor_before_it_adds_partitions()
    {
        var change = Assert.Single(
            new World()
                .HasInGit(World.Topic(partitions: 9, replicas: 2))
                .Has(World.Topic())
                .HasTopic("orders.v1", 6)
                .Plan()
                .Changes
        );

        Assert.Null(change.Blocked);
        Assert.Equal(
            ["change replication factor of topic orders.v1: 3 → 2", "add partitions to topic orders.v1: 6 → 9"],
            change.Effects.Skip(1).Select(effect => effect.Describe())
        );
    }

    [Theory]
    [InlineData(2, ", drop 2 replicas on brokers 0, 2")]
    [InlineData(4, ", copy 2 replicas to broker 3")]
    [InlineData(5, ", waiting: replication factor 5 exceeds the 4 brokers available")]
    public void Plan_names_the_replicas_that_a_new_replication_factor_moves(int replicas, string moves)
    {
        var world = new World()
            .Has(World.Cluster(4))
            .Has(World.Topic(partitions: 2))
            .HasTopic("orders.v1", 2)
            .HasPlacement(4, [0, 1, 2], [1, 2, 0]);

        Assert.Equal(
            $"change replication factor of topic orders.v1: 3 → {replicas}{moves}",
            world.PlanOf(World.Topic(partitions: 2, replicas: replicas)).Effects[1].Describe()
        );
    }

    [Fact]
    public void Plan_does_not_change_the_replication_factor_during_a_reassignment() =>
        Assert.DoesNotContain(
            new World()
                .Has(World.Topic())
                .HasTopic("orders.v1", 6, ("follower.replication.throttled.replicas", "0:1"))
                .PlanOf(World.Topic(replicas: 2))
                .Effects,
            effect => effect is TopicEffect.ChangeReplication
        );

    [Fact]
    public void Externally_removed_replicas_are_drift()
    {
        var change = Assert.Single(
            new World()
                .HasInGit(World.Topic(replicas: 4))
                .Has(World.Topic(replicas: 4), MarkReconciled)
                .HasTopic("orders.v1", 6)
                .Plan()
                .Changes
        );

        Assert.Equal(
            (ChangeOperation.Restore, "kafka.replicationFactor: 3 → 4"),
            (change.Operation, Assert.Single(change.Deltas).ToString())
        );
    }

    [Fact]
    public void Plan_applies_the_configuration_from_Git_and_resets_other_settings()
    {
        var topic = World.Topic(config: """{"retention.ms":60000}""");
        var change = Assert.Single(
            new World()
                .HasInGit(topic)
                .Has(topic)
                .HasTopic("orders.v1", 6, ("cleanup.policy", "compact"), ("retention.ms", "1"))
                .Plan()
                .Changes
        );

        var alter = Assert.IsType<TopicEffect.AlterTopicConfig>(Assert.Single(change.Effects));
        Assert.Equal(
            [
                KeyValuePair.Create<string, string?>("cleanup.policy", null),
                KeyValuePair.Create<string, string?>("retention.ms", "60000"),
            ],
            alter.Changes
        );
        Assert.Equal(ChangeOperation.Restore, change.Operation);
    }

    /// <summary>
    /// Kafka reports the value as <c>ConfigDef</c> parsed it, not as it was written. Source:
    /// <c>ConfigHelper.createTopicConfigEntry</c> in Kafka.
    /// </summary>
    [Theory]
    [InlineData("min.cleanable.dirty.ratio", "0.50", "0.5")]
    [InlineData("min.cleanable.dirty.ratio", "1", "1.0")]
    [InlineData("min.cleanable.dirty.ratio", "0.0005", "5.0E-4")]
    [InlineData("cleanup.policy", "compact, delete", "compact,delete")]
    [InlineData("preallocate", "TRUE", "true")]
    public void Plan_is_empty_when_Kafka_reports_a_normalized_value(string name, string written, string reported)
    {
        var topic = World.Topic(config: $$"""{"{{name}}":"{{written}}"}""");

        Assert.True(new World().HasInGit(topic).Has(topic).HasTopic("orders.v1", 6, (name, reported)).Plan().IsEmpty);
    }

    [Fact]
    public void Plan_does_not_reset_min_insync_replicas_during_a_reassignment()
    {
        var world = new World().HasInGit(World.Topic()).Has(World.Topic());

        Assert.True(
            world
                .HasTopic(
                    "orders.v1",
                    6,
                    ("min.insync.replicas", "1"),
                    ("leader.replication.throttled.replicas", "0:0")
                )
                .Plan()
                .IsEmpty
        );
        Assert.Equal(
            "set on topic orders.v1: min.insync.replicas=<default>",
            Assert
                .Single(
                    Assert.Single(world.HasTopic("orders.v1", 6, ("min.insync.replicas", "1")).Plan().Changes).Effects
                )
                .Describe()
        );
    }

    [Fact]
    public void Change_id_is_stable_until_the_resource_is_modified()
    {
        var desired = World.Topic(partitions: 12);
        string Id(Action<JsonObject>? edit = null) =>
            Assert.Single(new World().HasInGit(desired).Has(World.Topic(), edit).Plan().Changes).Id;

        Assert.Equal(Id(), Id());
        Assert.NotEqual(Id(), Id(json => json["metadata"]!["generation"] = 2));
    }

    [Fact]
    public void Commit_annotation_from_an_older_commit_causes_no_change()
    {
        var world = new World()
            .HasInGit(World.Topic())
            .HasTopic("orders.v1", 6)
            .Has(World.Topic(), json => json["metadata"]!["annotations"]!["gitopskafka.io/commit"] = "older");

        Assert.True(world.Plan().IsEmpty);
    }

    [Fact]
    public void Topic_that_was_deleted_in_Kafka_is_drift()
    {
        var change = Assert.Single(
            new World().HasInGit(World.Topic()).Has(World.Topic(), MarkReconciled).HasNoTopics().Plan().Changes
        );

        Assert.Equal((ChangeOperation.Restore, "kafka.topic"), (change.Operation, Assert.Single(change.Deltas).Path));
        Assert.IsType<Cause.FromDrift>(change.Cause);
        Assert.IsType<TopicEffect.CreateTopic>(Assert.Single(change.Effects));
    }

    [Fact]
    public void Resource_that_was_deleted_with_kubectl_is_drift_and_is_recreated()
    {
        var change = Assert.Single(
            new World()
                .HasInGit(World.Topic())
                .Has(World.Topic(), MarkReconciled)
                .HasTopic("orders.v1", 6)
                .Lacks(World.Topic().Manifest.Key.Type, "orders.v1", deletedUid: "7a3f")
                .Plan()
                .Changes
        );

        Assert.Equal(ChangeOperation.Restore, change.Operation);
        Assert.IsType<Cause.FromDrift>(change.Cause);
        Assert.Equal(
            [
                "KafkaTopic/streaming/orders.v1: absent → \"recreated; uid 7a3f was deleted\"",
                "expectedTopic: absent → \"orders.v1\"",
            ],
            change.Deltas.Select(delta => delta.ToString())
        );
        Assert.False(Assert.IsType<Effect.ApplyObject>(Assert.Single(change.Effects)).Exists);
    }

    [Fact]
    public void Deleted_resource_is_created_without_drift_if_its_manifest_has_changed()
    {
        var change = Assert.Single(
            new World()
                .HasInGit(World.Topic(partitions: 9))
                .Has(World.Topic(), MarkReconciled)
                .HasTopic("orders.v1", 9)
                .Lacks(World.Topic().Manifest.Key.Type, "orders.v1", deletedUid: "7a3f")
                .Plan()
                .Changes
        );

        Assert.Equal((ChangeOperation.Create, true), (change.Operation, change.Deltas.IsEmpty));
    }

    /// <summary>If this counted as drift, a source that only reports drift would never create the resource.</summary>
    [Fact]
    public void Deleted_resource_is_created_without_drift_if_another_source_owned_it()
    {
        var world = new World().HasInGit(World.Topic()).HasTopic("orders.v1", 6);
        var observed = world.Observed with
        {
            Deleted = world.Observed.Deleted.Add(
                World.Topic().Manifest.Key,
                new ObservedDeletion("7a3f", "payments_payments", World.Topic().Hash)
            ),
        };

        Assert.Equal(
            ChangeOperation.Create,
            Assert.Single(Planner.Plan(world.Revision, observed, PlanPolicy.Default).Changes).Operation
        );
    }

    [Fact]
    public void Topic_that_was_deleted_in_Kafka_is_only_reported_in_report_only_mode() =>
        Assert.Equal(
            "DriftReportOnly",
            Assert
                .Single(
                    new World()
                        .HasInGit(World.Topic())
                        .Has(World.Topic(), MarkReconciled)
                        .HasNoTopics()
                        .Plan(PlanPolicy.Default with { RestoreDrift = false })
                        .Changes
                )
                .Blocked?.Code
        );

    [Fact]
    public void Missing_topic_is_not_drift_if_its_cluster_was_missing() =>
        Assert.Equal(
            ChangeOperation.Update,
            Assert
                .Single(
                    new World()
                        .HasInGit(World.Topic())
                        .Has(World.Topic(), json => MarkClusterNotFound(json))
                        .HasNoTopics()
                        .Plan()
                        .Changes
                )
                .Operation
        );

    [Fact]
    public void Plan_clears_ClusterNotFound_once_Kafka_responds_with_a_new_change_id_each_time()
    {
        string Id(string since) =>
            Assert
                .Single(
                    new World()
                        .HasInGit(World.Topic())
                        .Has(World.Topic(), json => MarkClusterNotFound(json, since))
                        .HasTopic("orders.v1", 6)
                        .Plan()
                        .Changes
                )
                .Id;

        Assert.NotEqual(Id("2026-01-01T00:00:00Z"), Id("2026-01-01T00:01:00Z"));
        Assert.True(
            new World().HasInGit(World.Topic()).Has(World.Topic(), json => MarkClusterNotFound(json)).Plan().IsEmpty
        );
    }

    /// <summary>The rejected change was reverted or applied manually, so a worker must update the status.</summary>
    [Fact]
    public void Plan_clears_a_rejection_once_nothing_differs() =>
        Assert.Empty(
            Assert
                .Single(
                    new World()
                        .HasInGit(World.Topic())
                        .Has(World.Topic(), MarkRejected)
                        .HasTopic("orders.v1", 6)
                        .Plan()
                        .Changes
                )
                .Effects
        );

    private static void MarkReconciled(JsonObject json) => json["status"]!["partitions"] = 6;

    private static void MarkRejected(JsonObject json)
    {
        MarkReconciled(json);
        json["status"]!["conditions"] = JsonNode.Parse(
            """[{"type":"Stalled","status":"True","reason":"Forbidden","message":"exceeded quota"}]"""
        );
    }

    private static void MarkClusterNotFound(JsonObject json, string since = "2026-01-01T00:00:00Z")
    {
        MarkReconciled(json);
        json["status"]!["conditions"] = JsonNode.Parse(
            $$"""[{"type":"Reconciling","status":"True","reason":"ClusterNotFound","lastTransitionTime":"{{since}}"}]"""
        );
    }
}
