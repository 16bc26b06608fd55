using GitOpsKafka.Core.Kinds.Topics;
using GitOpsKafka.Reconciler.Loop;
using GitOpsKafka.Tests.Unit.Core.Planning;

namespace GitOpsKafka.Tests.Unit.Reconciler.Loop;

public sealed class PlanCacheTests
{
    private static readonly Revision Revision = new(
        World.Commit,
        ImmutableSortedDictionary<ResourceKey, DesiredResource>.Empty.Add(World.OrdersTopic, World.Topic()),
        [],
        []
    );

    /// <summary>A revision that removes the topic.</summary>
    private static readonly Revision RevisionWithoutTopic = Revision with
    {
        Resources = Revision.Resources.Clear().Add(World.OrdersCluster, World.Cluster()),
    };

    private readonly ObservedState _empty = new World().Observed;

    private readonly PlanCache _plans = new(PlanPolicy.Default);

    [Fact]
    public void Same_revision_and_snapshots_return_the_cached_plan()
    {
        var first = _plans.GetPlan(Revision, _empty);

        Assert.Same(
            first,
            _plans.GetPlan(Revision, new ObservedState(ImmutableDictionary.CreateRange(_empty.Objects)))
        );
    }

    [Fact]
    public void New_snapshot_of_one_type_invalidates_the_plan()
    {
        var topics = ResourceKinds.Topics;
        var live = ((Effect.ApplyObject)_plans.GetPlan(Revision, _empty).Changes.Single().Effects[0]).Desired;

        var next = _plans.GetPlan(
            Revision,
            _empty with
            {
                Objects = _empty.Objects.SetItem(
                    topics,
                    ImmutableDictionary<ObjectKey, KubeObject>.Empty.Add(live.Key, live)
                ),
            }
        );

        Assert.Empty(next.Changes);
    }

    [Fact]
    public void New_Kafka_view_invalidates_the_plan()
    {
        var first = _plans.GetPlan(Revision, _empty);
        var withKafkaView = _empty.WithView(World.OrdersCluster, ImmutableSortedDictionary<string, TopicView>.Empty);

        Assert.NotSame(first, _plans.GetPlan(Revision, withKafkaView));
    }

    [Fact]
    public void New_revision_invalidates_the_plan()
    {
        var first = _plans.GetPlan(Revision, _empty);

        Assert.NotSame(
            first,
            _plans.GetPlan(Revision with { Commit = World.Commit with { Sha = new string('b', 40) } }, _empty)
        );
    }

    [Fact]
    public void Pruned_resource_that_returns_to_Git_is_created_instead_of_restored_as_drift()
    {
        var live = new World().Has(World.Topic()).HasTopic("orders.v1", 6).ApprovesDeletionOf(World.Topic());
        var deleted = new World()
            .Has(World.Topic())
            .HasTopic("orders.v1", 6)
            .Lacks(World.Topic().Manifest.Key.Type, "orders.v1", deletedUid: live.GetLive(World.OrdersTopic).Uid);
        Assert.Equal(
            ChangeOperation.Restore,
            Assert.Single(_plans.GetPlan(Revision, deleted.Observed).Changes).Operation
        );

        _plans.RecordRequested(_plans.GetPlan(RevisionWithoutTopic, live.Observed).Changes);

        Assert.Equal(
            ChangeOperation.Create,
            Assert.Single(_plans.GetPlan(Revision, deleted.Observed).Changes).Operation
        );
    }

    /// <summary>
    /// The deletion may still be queued. Without a newer request, the worker would delete the topic and its records.
    /// </summary>
    [Fact]
    public void Resource_that_returns_to_Git_during_a_pending_deletion_is_requested_once_even_if_unchanged()
    {
        var live = new World().Has(World.Topic()).HasTopic("orders.v1", 6).ApprovesDeletionOf(World.Topic()).Observed;
        Assert.Empty(_plans.GetPlan(Revision, live).Changes);

        _plans.RecordRequested(_plans.GetPlan(RevisionWithoutTopic, live).Changes);
        var reapply = Assert.Single(_plans.GetPlan(Revision, live).Changes);
        Assert.Equal((ChangeOperation.Update, World.OrdersTopic), (reapply.Operation, reapply.Key));

        _plans.RecordRequested([reapply]);
        Assert.Empty(_plans.GetPlan(Revision, live).Changes);
    }
}
