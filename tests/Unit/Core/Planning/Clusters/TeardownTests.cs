using GitOpsKafka.Core.Kinds.Clusters.Planning;
using GitOpsKafka.Core.Kinds.Clusters.Status;

namespace GitOpsKafka.Tests.Unit.Core.Planning.Clusters;

public sealed class TeardownTests
{
    private static readonly DesiredResource Cluster = World.ClusterOf(
        """
        "version":"4.2.1",
        "controllers":{"replicas":3,"storage":{"volumes":[{"id":0,"size":"1Gi"}]} },
        "brokers":{"replicas":3,"storage":{"volumes":[{"id":0,"size":"1Gi"},{"id":1,"size":"1Gi"}],"reclaimPolicy":"Delete"} }
        """
    );

    private readonly World _world = new World()
        .Has(Cluster, json => json["metadata"]!["deletionTimestamp"] = "2026-01-01T09:00:00Z")
        .HasNodesOf(Cluster);

    [Fact]
    public void Brokers_are_deleted_first()
    {
        AssertStep(
            TeardownStage.Brokers,
            ["StatefulSet/streaming/orders-brokers"],
            "brokers: 0 of 3 deleted; waiting for Pod orders-brokers-0, Pod orders-brokers-1, Pod orders-brokers-2"
        );
        Remove("StatefulSet", "orders-brokers");
        AssertStep(
            TeardownStage.Brokers,
            ["Pod/streaming/orders-brokers-0", "Pod/streaming/orders-brokers-1", "Pod/streaming/orders-brokers-2"],
            "brokers: 0 of 3 deleted; waiting for Pod orders-brokers-0, Pod orders-brokers-1, Pod orders-brokers-2"
        );
        MarkTerminating("Pod", "orders-brokers-");
        Remove("Pod", "orders-brokers-0");
        AssertStep(
            TeardownStage.Brokers,
            [],
            "brokers: 1 of 3 deleted; waiting for Pod orders-brokers-1, Pod orders-brokers-2"
        );
    }

    [Fact]
    public void Controllers_are_deleted_once_no_broker_is_left()
    {
        Remove("StatefulSet", "orders-brokers").Remove("Pod", "orders-brokers-");
        AssertStep(
            TeardownStage.Controllers,
            ["StatefulSet/streaming/orders-controllers"],
            "controllers: 0 of 3 deleted; waiting for Pod orders-controllers-0, Pod orders-controllers-1, "
                + "Pod orders-controllers-2"
        );
    }

    [Theory]
    [InlineData("Pod", "orders-brokers-0", "console")]
    [InlineData("PersistentVolumeClaim", "data-0-orders-brokers-0", "data-0-orders-brokers-0-clone-1")]
    public void Object_that_only_has_the_labels_of_a_node_is_kept(string kind, string original, string copy)
    {
        _world.RemoveWhere(key => key != Cluster.Manifest.Key && (key.Type.Kind, key.Name) != (kind, original));
        Assert.Single(NextStep().ToDelete);

        _world.Edit(key => key.Name == original, json => json["metadata"]!["name"] = copy);

        Assert.DoesNotContain(NextStep().ToDelete, target => target.Key.Name == copy);
    }

    [Fact]
    public void PVCs_are_deleted_according_to_the_reclaim_policy_once_no_node_is_left()
    {
        Remove("StatefulSet", "orders-").Remove("Pod", "orders-");
        var step = NextStep();

        Assert.Equal((TeardownStage.Claims, 0, 6), (step.Stage, step.Deleted, step.Total));
        Assert.All(step.ToDelete, pvc => Assert.Contains("orders-brokers", pvc.Key.Name));
        Assert.EndsWith("PersistentVolumeClaim data-1-orders-brokers-1 and 1 more", step.Description);
        MarkTerminating("PersistentVolumeClaim", "data-0-orders-brokers-0")
            .Remove("PersistentVolumeClaim", "data-1")
            .Remove("PersistentVolumeClaim", "data-0-orders-brokers-1")
            .Remove("PersistentVolumeClaim", "data-0-orders-brokers-2");
        AssertStep(
            TeardownStage.Claims,
            [],
            "PVCs: 5 of 6 deleted; waiting for PersistentVolumeClaim data-0-orders-brokers-0"
        );
    }

    [Fact]
    public void Teardown_completes_while_retained_PVCs_remain()
    {
        Remove("StatefulSet", "orders-")
            .Remove("Pod", "orders-")
            .Remove("PersistentVolumeClaim", "data-0-orders-brokers-")
            .Remove("PersistentVolumeClaim", "data-1-orders-brokers-");

        AssertStep(TeardownStage.Done, [], "only retained objects remain");
        Assert.Equal(3, _world.Observed.OfType(ResourceType.PersistentVolumeClaims).Count);
    }

    [Fact]
    public void Protected_cluster_is_not_deleted_and_reports_how_to_remove_the_protection()
    {
        _world.Edit(key => key.Type.Kind == "KafkaCluster", json => json["spec"]!["deletionProtection"] = true);
        var step = NextStep();

        Assert.Equal(TeardownStage.Held, step.Stage);
        Assert.Empty(step.ToDelete);
        Assert.Contains("kubectl patch", step.Description);
        Assert.Equal(
            [("Ready", "False", "DeletionProtected"), ("Stalled", "True", "DeletionProtected")],
            Conditions(step)
        );
    }

    /// <summary>
    /// This happens when the namespace is deleted, which deletes the cluster's objects at the same time.
    /// </summary>
    [Fact]
    public void Protected_cluster_is_deleted_once_none_of_its_objects_remain()
    {
        _world.Edit(key => key.Type.Kind == "KafkaCluster", json => json["spec"]!["deletionProtection"] = true);
        Remove("StatefulSet", "orders-").Remove("Pod", "orders-");
        Assert.Equal(TeardownStage.Held, NextStep().Stage);
        Remove("PersistentVolumeClaim", "data-");

        AssertStep(TeardownStage.Done, [], "only retained objects remain");
    }

    [Fact]
    public void Status_reports_the_deletion_in_progress() =>
        Assert.Equal([("Ready", "False", "Deleting"), ("Reconciling", "True", "Deleting")], Conditions(NextStep()));

    [Fact]
    public void Orphan_deletion_keeps_the_StatefulSets_and_their_PVCs()
    {
        _world.Edit(
            key => key.Type.Kind == "KafkaCluster",
            json => json["metadata"]!["finalizers"]!.AsArray().Add("orphan")
        );
        AssertStep(
            TeardownStage.Leaving,
            [],
            "waiting for the garbage collector to orphan the objects of the cluster, as requested"
        );

        _world.Edit(
            key => key.Type.Kind == "KafkaCluster",
            json => json["metadata"]!["finalizers"]!.AsArray().RemoveAt(1)
        );
        _world.Edit(
            key => key.Type == ResourceType.StatefulSets,
            json => json["metadata"]!.AsObject().Remove("ownerReferences")
        );
        AssertStep(TeardownStage.Done, [], "only retained objects remain");
    }

    [Fact]
    public void Objects_of_another_cluster_are_not_touched()
    {
        _world.Edit(
            key => key.Type.Kind is "StatefulSet" or "Pod" or "PersistentVolumeClaim",
            json => json["metadata"]!["labels"]!["gitopskafka.io/cluster"] = "returns"
        );

        AssertStep(TeardownStage.Done, [], "only retained objects remain");
    }

    [Fact]
    public void ZooKeeper_servers_are_deleted_after_the_brokers()
    {
        var world = new World()
            .Has(World.InZooKeeper())
            .HasNodesOf(World.InZooKeeper())
            .RemoveWhere(key => key.Name.StartsWith("orders-brokers", StringComparison.Ordinal));

        Assert.Equal(
            "ZooKeeper servers: 0 of 3 deleted; waiting for Pod orders-zookeeper-0, Pod orders-zookeeper-1, "
                + "Pod orders-zookeeper-2",
            NextStep(world).Description
        );
    }

    [Fact]
    public void Deletion_of_a_cluster_that_is_still_in_Git_is_drift_and_blocks_the_restore()
    {
        var change = Assert.Single(_world.HasInGit(Cluster).Plan().Changes);

        Assert.Equal((ChangeOperation.Restore, "BeingDeleted"), (change.Operation, change.Blocked?.Code));
        Assert.IsType<Cause.FromDrift>(change.Cause);
        Assert.Equal("metadata.deletionTimestamp", Assert.Single(change.Deltas).Path);
    }

    [Fact]
    public void Topics_wait_until_their_cluster_is_recreated() =>
        Assert.Equal(
            ["KafkaCluster"],
            _world
                .HasInGit(Cluster, World.Topic())
                .Has(World.Topic())
                .HasNoTopics()
                .Plan()
                .Changes.Select(change => change.Key.Kind)
        );

    [Fact]
    public void Each_deletion_of_a_resource_gets_a_new_change_id()
    {
        var (never, once, twice) = (
            new World().PlanOf(World.Topic()),
            PlanAfterDeletion("one"),
            PlanAfterDeletion("two")
        );

        Assert.Equal(3, new HashSet<string>([never.Id, once.Id, twice.Id]).Count);
    }

    [Fact]
    public void Adding_a_missing_finalizer_is_not_drift()
    {
        var live = new World()
            .HasInGit(World.Cluster())
            .Has(World.Cluster(), json =>
            {
                json["metadata"]!.AsObject().Remove("finalizers");
                json["metadata"]!["annotations"]![MetadataKeys.DesiredHash] = "of a version that knew no finalizer";
            })
            .HasNodesOf(World.Cluster());

        var change = Assert.Single(live.Plan().Changes);

        Assert.Equal(ChangeOperation.Update, change.Operation);
        Assert.Contains("gitopskafka.io/teardown", Assert.Single(change.Deltas).ToString());
    }

    private static Change PlanAfterDeletion(string uid) =>
        new World().Has(World.Topic()).Lacks(World.Topic().Manifest.Key.Type, "orders.v1", uid).PlanOf(World.Topic());

    private static Teardown NextStep(World world) =>
        Teardown.Of(world.Observed.Find(Cluster.Manifest.Key)!, world.Observed);

    private Teardown NextStep() => NextStep(_world);

    private void AssertStep(TeardownStage stage, string[] toDelete, string description)
    {
        var step = NextStep();
        Assert.Equal(stage, step.Stage);
        Assert.Equal(toDelete, step.ToDelete.Select(target => $"{target.Key}"));
        Assert.Equal(description, step.Description);
    }

    private (string Type, string Status, string Reason)[] Conditions(Teardown step) =>
        [
            .. ClusterStatus
                .ForTeardown(
                    _world.Observed.Find(Cluster.Manifest.Key)!,
                    _world.Observed,
                    step,
                    DateTimeOffset.UnixEpoch
                )
                .Conditions.Select(condition => (condition.Type, condition.Status, condition.Reason)),
        ];

    private TeardownTests Remove(string kind, string name)
    {
        _world.RemoveWhere(key => key.Type.Kind == kind && key.Name.StartsWith(name, StringComparison.Ordinal));
        return this;
    }

    private TeardownTests MarkTerminating(string kind, string name)
    {
        _world.Edit(
            key => key.Type.Kind == kind && key.Name.StartsWith(name, StringComparison.Ordinal),
            json => json["metadata"]!["deletionTimestamp"] = "2026-01-01T09:00:01Z"
        );
        return this;
    }
}
