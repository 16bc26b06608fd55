using GitOpsKafka.Core.Kinds.Clusters.Status;

namespace GitOpsKafka.Tests.Unit.Core.Planning;

/// <summary>Tests the planning of resources that are not managed by Git.</summary>
public sealed class UnmanagedResourcesTests
{
    [Fact]
    public void Plan_adopts_a_cluster_and_creates_its_objects_without_writing_its_spec()
    {
        var change = Assert.Single(new World().HasUnmanaged(World.Cluster()).Plan().Changes);

        Assert.Equal(ChangeOperation.Create, change.Operation);
        Assert.Equal(
            ["kubectl-client-side-apply"],
            Assert.IsType<Cause.FromKubectl>(change.Cause).Managers.AsEnumerable()
        );
        var adoption = Assert.IsType<Effect.ApplyObject>(change.Effects[0]);
        Assert.Equal(MetadataKeys.UnmanagedResourceManager, adoption.FieldManager);
        Assert.Null(adoption.Desired.At("spec"));
        Assert.Equal(
            ("uid-of-KafkaCluster/streaming/orders", true),
            (adoption.Desired.Uid, adoption.Desired.HasFinalizer(MetadataKeys.TeardownFinalizer))
        );
        Assert.Equal(
            12,
            change
                .Effects.OfType<Effect.ApplyObject>()
                .Count(effect => effect is { Exists: false, FieldManager: MetadataKeys.FieldManager })
        );
    }

    [Fact]
    public void Plan_is_empty_once_the_cluster_is_adopted_and_its_objects_exist() =>
        Assert.True(
            new World()
                .HasUnmanaged(World.Cluster())
                .MarkAdopted(World.OrdersCluster)
                .HasNodesOf(World.Cluster())
                .Plan()
                .IsEmpty
        );

    [Fact]
    public void Plan_lists_the_fields_that_were_edited_with_kubectl()
    {
        var world = new World()
            .HasUnmanaged(World.Cluster(3, config: """{"log.retention.ms":"1","num.io.threads":"8"}"""))
            .MarkAdopted(World.OrdersCluster)
            .HasNodesOf(World.Cluster(3, config: """{"log.retention.ms":"1","num.io.threads":"8"}"""));

        var change = Assert.Single(
            world.ReplaceSpec(World.Cluster(4, config: """{"log.retention.ms":"2"}""")).Plan().Changes
        );

        Assert.Equal(ChangeOperation.Update, change.Operation);
        Assert.Equal(
            [
                "spec.brokers.replicas: 3 → 4",
                "spec.config[log.retention.ms]: \"1\" → \"2\"",
                "spec.config[num.io.threads]: \"8\" → absent",
            ],
            change.Deltas.Select(delta => delta.ToString())
        );
        Assert.Contains("3 → 4", string.Join('\n', change.ToLines()), StringComparison.Ordinal);
    }

    [Fact]
    public void Plan_reverts_drift_in_the_generated_objects()
    {
        var world = new World()
            .HasUnmanaged(World.Cluster())
            .MarkAdopted(World.OrdersCluster)
            .HasNodesOf(World.Cluster())
            .Edit(
                key => key.Name == "orders-brokers" && key.Type == ResourceType.StatefulSets,
                json => json["spec"]!["replicas"] = 2
            );

        var change = Assert.Single(world.Plan().Changes);

        Assert.Equal(ChangeOperation.Restore, change.Operation);
        Assert.IsType<Cause.FromDrift>(change.Cause);
        Assert.True(change.Desired!.IsUnmanaged);
    }

    [Fact]
    public void Change_id_does_not_depend_on_the_active_commit()
    {
        var world = new World().HasUnmanaged(World.Cluster());

        Assert.Equal(
            Assert.Single(world.Plan().Changes).Id,
            Assert
                .Single(
                    Planner
                        .Plan(
                            world.Revision with
                            {
                                Commit = World.Commit with { Sha = new string('b', 40), Sequence = 9 },
                            },
                            world.Observed,
                            PlanPolicy.Default
                        )
                        .Changes
                )
                .Id
        );
    }

    [Fact]
    public void Git_takes_precedence_if_it_contains_the_resource()
    {
        var change = Assert.Single(new World().HasInGit(World.Cluster()).HasUnmanaged(World.Cluster()).Plan().Changes);

        Assert.IsType<Cause.FromCommit>(change.Cause);
        Assert.Equal(MetadataKeys.FieldManager, Assert.IsType<Effect.ApplyObject>(change.Effects[0]).FieldManager);
    }

    [Fact]
    public void Plan_never_prunes_an_unmanaged_resource() =>
        Assert.DoesNotContain(
            new World().HasInGit(World.Topic("other")).HasUnmanaged(World.Topic()).Plan().Changes,
            change => change.Operation == ChangeOperation.Delete
        );

    [Fact]
    public void Plan_ignores_a_terminating_topic_and_resources_left_to_another_reconciler()
    {
        var terminating = new World()
            .HasUnmanaged(World.Topic(), json => json["metadata"]!["deletionTimestamp"] = "2026-01-01T00:00:00Z")
            .HasTopic("orders.v1", 6);

        Assert.True(terminating.Plan().IsEmpty);
        Assert.True(
            new World()
                .HasUnmanaged(World.Cluster())
                .Plan(PlanPolicy.Default with { ReconcileUnmanaged = false })
                .IsEmpty
        );
    }

    [Fact]
    public void Plan_reports_a_terminating_cluster_as_a_deletion()
    {
        var change = Assert.Single(
            new World()
                .HasUnmanaged(World.Cluster(), json => json["metadata"]!["deletionTimestamp"] = "2026-01-01T00:00:00Z")
                .Plan()
                .Changes
        );

        Assert.Equal(ChangeOperation.Delete, change.Operation);
        Assert.IsType<Cause.FromKubectl>(change.Cause);
        Assert.IsType<Effect.DeleteObject>(Assert.Single(change.Effects));
    }

    [Fact]
    public void Plan_blocks_a_resource_that_violates_the_rules()
    {
        var change = Assert.Single(new World().HasUnmanaged(World.Topic(partitions: 0)).Plan().Changes);

        Assert.Equal("RulesBroken", change.Blocked?.Code);
        Assert.Contains("spec.partitions", change.Blocked!.Explanation, StringComparison.Ordinal);
    }

    [Fact]
    public void Cluster_that_violates_the_rules_is_blocked_before_its_objects_are_rendered()
    {
        var change = Assert.Single(new World().HasUnmanaged(World.Cluster(version: "99999999999.0.0")).Plan().Changes);

        Assert.Equal("RulesBroken", change.Blocked?.Code);
        Assert.Single(change.Effects);
    }

    [Fact]
    public void Plan_blocks_an_unreadable_resource()
    {
        var change = Assert.Single(
            new World().HasUnmanaged(World.Topic(), json => json["spec"]!["partitions"] = "many").Plan().Changes
        );

        Assert.Equal("Unreadable", change.Blocked?.Code);
    }

    [Fact]
    public void Change_that_would_lose_data_is_blocked_and_reported_in_the_status()
    {
        var world = new World()
            .HasUnmanaged(World.Cluster())
            .MarkAdopted(World.OrdersCluster)
            .HasNodesOf(World.Cluster())
            .ReplaceSpec(World.InZooKeeper());

        Assert.Equal("ModeChange", Assert.Single(world.Plan().Changes).Blocked?.Code);
        Assert.Equal(
            "ModeChange",
            UnmanagedClusterWork.Of(world.GetLive(World.OrdersCluster), world.Observed)?.Failure?.Code
        );
    }

    [Fact]
    public void Status_waits_until_the_cluster_is_adopted()
    {
        var world = new World().HasUnmanaged(World.Cluster());

        Assert.Equal(
            new Work("waiting for the reconciler to process the spec"),
            UnmanagedClusterWork.Of(world.GetLive(World.OrdersCluster), world.Observed)
        );
        Assert.Null(
            UnmanagedClusterWork.Of(world.MarkAdopted(World.OrdersCluster).GetLive(World.OrdersCluster), world.Observed)
        );
        Assert.Null(
            UnmanagedClusterWork.Of(new World().Has(World.Cluster()).GetLive(World.OrdersCluster), world.Observed)
        );
    }

    [Fact]
    public void Cluster_remains_ready_while_its_upgrade_waits_for_another_cluster()
    {
        var world = new World()
            .HasUnmanaged(World.Cluster())
            .MarkAdopted(World.OrdersCluster)
            .HasNodesOf(World.Cluster())
            .ReplaceSpec(World.Cluster(version: "4.3.1"))
            .Edit(
                key => key == World.Cluster().Manifest.Key,
                json =>
                    json["status"]!["conditions"] = JsonNode.Parse(
                        """[{"type":"Blocked","status":"True","reason":"UpgradeWaits","message":"canary comes first"}]"""
                    )
            );
        var live = world.GetLive(World.OrdersCluster);

        var ready = ClusterStatus
            .Of(live, world.Observed, UnmanagedClusterWork.Of(live, world.Observed), DateTimeOffset.UnixEpoch)
            .Conditions[0];

        Assert.Equal(("Ready", "True"), (ready.Type, ready.Status));
    }

    [Fact]
    public void Change_is_superseded_by_a_later_edit_a_deletion_or_a_Git_source()
    {
        var world = new World().HasUnmanaged(World.Cluster());
        var desired = UnmanagedResources.DesiredOf(world.GetLive(World.OrdersCluster))!;

        Assert.False(UnmanagedResources.IsSuperseded(desired, world.Observed));
        Assert.True(UnmanagedResources.IsSuperseded(desired, new World().HasUnmanaged(World.Cluster(5)).Observed));
        Assert.True(
            UnmanagedResources.IsSuperseded(
                desired,
                new World()
                    .HasUnmanaged(World.Cluster(), json =>
                        json["metadata"]!["deletionTimestamp"] = "2026-01-01T00:00:00Z"
                    )
                    .Observed
            )
        );
        Assert.True(UnmanagedResources.IsSuperseded(desired, new World().Observed));
        Assert.True(UnmanagedResources.IsSuperseded(desired, new World().Has(World.Cluster()).Observed));
        Assert.False(
            UnmanagedResources.IsSuperseded(World.Cluster(5), new World().HasUnmanaged(World.Cluster()).Observed)
        );
    }

    [Theory]
    [InlineData("{")]
    [InlineData("5")]
    [InlineData("null")]
    [InlineData("""{"brokers":7}""")]
    public void Corrupted_applied_spec_annotation_yields_no_deltas(string spec) =>
        Assert.Empty(
            Assert
                .Single(
                    new World()
                        .HasUnmanaged(World.Cluster())
                        .Annotate(World.Cluster().Manifest.Key.Type, "orders", MetadataKeys.AppliedSpec, spec)
                        .Plan()
                        .Changes
                )
                .Deltas
        );
}
