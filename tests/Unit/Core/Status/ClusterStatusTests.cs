using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Status;
using GitOpsKafka.Tests.Unit.Core.Planning;

namespace GitOpsKafka.Tests.Unit.Core.Status;

public sealed class ClusterStatusTests
{
    private static readonly DesiredResource Before = World.Cluster();

    private static readonly DesiredResource After = World.Cluster(config: """{"log.retention.hours":72}""");

    [Fact]
    public void Cluster_with_outdated_objects_is_not_ready() =>
        Assert.Equal(("Ready", "Unknown", "ObjectsOutdated"), FirstCondition(CreateWorld(After, Before)));

    [Fact]
    public void Cluster_is_ready_when_all_its_objects_match_the_spec() =>
        Assert.Equal(("Ready", "True", "AllNodesReady"), FirstCondition(CreateWorld(After, After)));

    [Fact]
    public void Drift_of_a_ready_cluster_is_left_to_the_reconciler() =>
        Assert.Equal(
            ("Ready", "True", "AllNodesReady"),
            FirstCondition(CreateWorld(After, Before, Condition("Ready", "AllNodesReady", generation: 1)))
        );

    [Fact]
    public void Drift_observed_before_the_StatefulSet_controller_reacts_is_left_to_the_reconciler() =>
        Assert.Equal(
            ("Ready", "True", "AllNodesReady"),
            FirstCondition(CreateWorld(After, Before, Condition("Reconciling", "NodesOutdated", generation: 1)))
        );

    [Fact]
    public void Ready_condition_of_an_older_generation_is_ignored() =>
        Assert.Equal(
            ("Ready", "Unknown", "ObjectsOutdated"),
            FirstCondition(CreateWorld(After, Before, Condition("Ready", "AllNodesReady", generation: 0)))
        );

    [Fact]
    public void Stalled_cluster_stays_stalled_after_a_worker_restart() =>
        Assert.Equal(
            ("Ready", "False", "DeadlineExceeded"),
            FirstCondition(CreateWorld(After, Before, Condition("Stalled", "DeadlineExceeded", generation: 1)))
        );

    /// <summary>
    /// The worker is responsible for outdated nodes. A deleted StatefulSet is drift, which the reconciler detects.
    /// </summary>
    [Fact]
    public void Missing_StatefulSet_of_a_ready_cluster_is_left_to_the_reconciler() =>
        Assert.Equal(
            ("Ready", "Unknown", "NodesNotReady"),
            FirstCondition(
                CreateWorld(After, After, Condition("Ready", "AllNodesReady", generation: 1))
                    .Lacks(ResourceType.StatefulSets, "orders-brokers")
            )
        );

    [Fact]
    public void Cluster_is_not_ready_while_scaling_moves_partitions()
    {
        var world = CreateWorld(After, After, Condition("Ready", "AllNodesReady", generation: 1))
            .Edit(key => key == Before.Manifest.Key, json => json["status"]!["scaling"] = World.Scaling(3, 5));

        Assert.Equal(("Ready", "Unknown", "PartitionsMoving"), FirstCondition(world));
    }

    [Fact]
    public void Unreadable_cluster_is_stalled_and_keeps_its_previous_status_fields()
    {
        var live = new World()
            .Has(Before, json =>
            {
                json["spec"]!["config"] = new JsonObject { ["x"] = new JsonObject() };
                json["status"]!["metadataVersion"] = "4.2-IV1";
            })
            .GetLive(Before.Key);

        var status = ClusterStatus.ForUnreadable(live, DateTimeOffset.UnixEpoch);

        Assert.False(ReadableClusters.Contains(live));
        Assert.Equal("4.2-IV1", status.MetadataVersion);
        Assert.Equal(
            ["Ready False Unreadable", "Stalled True Unreadable"],
            status.Conditions.Select(condition => $"{condition.Type} {condition.Status} {condition.Reason}")
        );
    }

    private static World CreateWorld(
        DesiredResource live,
        DesiredResource renderedFrom,
        JsonObject? condition = null
    ) =>
        new World()
            .Has(live, json =>
                json["status"]!["conditions"] = condition is null ? new JsonArray() : new JsonArray(condition)
            )
            .HasNodesOf(renderedFrom);

    private static JsonObject Condition(string type, string reason, int generation) =>
        new()
        {
            ["type"] = type,
            ["status"] = "True",
            ["reason"] = reason,
            ["message"] = "told before",
            ["observedGeneration"] = generation,
            ["lastTransitionTime"] = "2026-01-01T09:00:00Z",
        };

    private static (string Type, string Status, string Reason) FirstCondition(World world)
    {
        var observed = world.Observed;
        var condition = ClusterStatus
            .Of(observed.Find(Before.Manifest.Key)!, observed, work: null, DateTimeOffset.UnixEpoch)
            .Conditions[0];
        return (condition.Type, condition.Status, condition.Reason);
    }
}
