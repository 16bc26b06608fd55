using GitOpsKafka.Clients.Leases;
using GitOpsKafka.Tests.Support.Workers;
using GitOpsKafka.Tests.Unit.Core.Planning;
using GitOpsKafka.Worker.Deletions;
using Microsoft.Extensions.DependencyInjection;

namespace GitOpsKafka.Tests.Unit.Worker.Runner;

/// <summary>Delivers events of a former leader to a worker, as a spool does that drains late.</summary>
public sealed class FencingTests
{
    private static readonly ObjectKey LeaseKey = new(ResourceType.Leases, "gitopskafka", "gitopskafka-reconciler");

    private readonly WorkerFixture _fixture = new();

    [Fact]
    public void Late_update_of_a_former_leader_is_discarded_even_with_a_higher_sequence() =>
        _fixture.Run(
            async (worker, _) =>
            {
                var former = await StartTermAsync(1);
                await HandleAsync(worker, Request(World.Topic(), await StartTermAsync(2), sequence: 5));
                Assert.IsType<PlatformEvent.ChangeApplied>(_fixture.Events[^1]);
                var applied = await _fixture.FindAsync(World.Topic());
                _fixture.Events.Clear();

                await HandleAsync(worker, Request(World.Topic(partitions: 12), former, sequence: 6));

                var outcome = Assert.IsType<PlatformEvent.ChangeSuperseded>(Assert.Single(_fixture.Events));
                Assert.Equal(former, outcome.FormerLeader);
                Assert.Equal(applied!.ResourceVersion, (await _fixture.FindAsync(World.Topic()))!.ResourceVersion);
            }
        );

    [Theory]
    [InlineData(1, false)]
    [InlineData(2, true)]
    public void Deletion_runs_only_while_its_leader_is_current(int currentEpoch, bool isKept) =>
        _fixture.Run(
            async (worker, caches) =>
            {
                var term = await StartTermAsync(1);
                await HandleAsync(worker, Request(World.Topic(), term));
                await _fixture.Platform.WaitAsync(1);
                var deletion = Planner.PlanDelete(World.OrdersTopic, World.Commit, new ObservedState(caches.Observe()));
                await StartTermAsync(currentEpoch);

                await HandleAsync(
                    worker,
                    Request(World.Topic(), term) with
                    {
                        ChangeId = deletion!.Id,
                        Operation = ChangeOperation.Delete,
                    }
                );

                Assert.Equal(isKept, await _fixture.FindAsync(World.Topic()) is not null);
            }
        );

    [Theory]
    [InlineData(-1, true)]
    [InlineData(1, false)]
    public void Deletion_that_was_requested_before_the_worker_started_must_be_confirmed(int seconds, bool isKept) =>
        _fixture.Run(
            async (worker, caches) =>
            {
                var term = await StartTermAsync(1);
                await HandleAsync(worker, Request(World.Topic(), term));
                await _fixture.Platform.WaitAsync(1);
                var deletion = Planner.PlanDelete(World.OrdersTopic, World.Commit, new ObservedState(caches.Observe()));
                await worker.GetServices<DeletionCheck>().Single().StartAsync(default);

                await HandleAsync(
                    worker,
                    Request(World.Topic(), term) with
                    {
                        ChangeId = deletion!.Id,
                        Operation = ChangeOperation.Delete,
                        PublishedAt = _fixture.Platform.Clock.GetUtcNow().AddSeconds(seconds),
                    }
                );

                var live = await _fixture.FindAsync(World.Topic());
                Assert.Equal(isKept, live?.IsConditionTrue("RetryPending") == true);
                Assert.Equal(
                    isKept ? 1 : 0,
                    (await _fixture.Platform.Orders.DescribeTopicsAsync(["orders.v1"], default)).Count
                );
            }
        );

    [Fact]
    public void Late_creation_does_not_restore_a_resource_after_the_lease_was_recreated() =>
        _fixture.Run(
            async (worker, _) =>
            {
                var request = Request(World.Topic(), await StartTermAsync(1));
                await _fixture.Platform.Api.DeleteAsync(LeaseKey, null, default);

                await HandleAsync(worker, request);
                await StartTermAsync(1);
                await HandleAsync(worker, request);

                Assert.Equal(2, _fixture.Events.Count(data => data is PlatformEvent.ChangeSuperseded));
                Assert.Null(await _fixture.FindAsync(World.Topic()));
            }
        );

    [Fact]
    public void Change_that_both_leaders_request_has_its_effects_once() =>
        _fixture.Run(
            async (worker, _) =>
            {
                var former = await StartTermAsync(1);
                await HandleAsync(worker, Request(World.Topic(), await StartTermAsync(2)));

                await HandleAsync(worker, Request(World.Topic(), former));

                Assert.Single(_fixture.Events, data => data is PlatformEvent.ChangeApplied { Effects.IsEmpty: false });
            }
        );

    [Fact]
    public void Interrupted_change_is_completed_although_its_leader_was_replaced() =>
        _fixture.Run(
            async (worker, _) =>
            {
                var request = Request(World.Topic(), await StartTermAsync(1), World.Commit.Sequence);
                var change = Planner.PlanOne(World.Topic(), World.Commit, new World().Observed, request.ChangeId);
                await _fixture.Platform.ApplyAsync(((Effect.ApplyObject)change!.Effects[0]).Desired);
                await StartTermAsync(2);

                await HandleAsync(worker, request);

                Assert.IsType<PlatformEvent.ChangeApplied>(_fixture.Events[^1]);
                Assert.True((await _fixture.FindAsync(World.Topic()))!.IsConditionTrue("Ready"));
            }
        );

    [Theory]
    [InlineData(ChangeOperation.Update, 6, true)]
    [InlineData(ChangeOperation.Update, 12, false)]
    [InlineData(ChangeOperation.Restore, 6, false)]
    public void Repeated_request_continues_only_the_manifest_that_is_in_progress(
        ChangeOperation operation,
        int partitions,
        bool isContinued
    )
    {
        var change = Planner.PlanOne(World.Topic(), World.Commit, new World().Observed, "first-request");
        var json = ((Effect.ApplyObject)change!.Effects[0]).Desired.ToNode();
        json["metadata"]!["generation"] = 1;
        var live = KubeObject.Of(World.Topic().Manifest.Key.Type, json);
        var desired = World.Topic(partitions: partitions);

        Assert.Equal(
            isContinued,
            StartedChanges.IsContinued(ChangeRequests.Of(desired, null, operation), desired, live)
        );
    }

    [Theory]
    [InlineData(1, true)]
    [InlineData(2, false)]
    public void Block_is_reported_only_while_its_leader_is_current(int currentEpoch, bool isReported) =>
        _fixture.Run(
            async (worker, _) =>
            {
                var term = await StartTermAsync(1);
                var request = Request(World.Topic(), term);
                await HandleAsync(worker, request);
                await StartTermAsync(currentEpoch);
                var reason = new BlockReason("PartitionsCannotDecrease", "raise spec.partitions");
                var blocked = new PlatformEvent.ChangeBlocked(
                    "c2",
                    ChangeOperation.Update,
                    request.Resource,
                    request.Cause,
                    reason,
                    []
                );

                await worker.GetRequiredService<BlockReporter>().ReportAsync(term.AddTo(blocked), default, default);

                Assert.Equal(isReported, (await _fixture.FindAsync(World.Topic()))!.IsConditionTrue("Blocked"));
            }
        );

    private static PlatformEvent.ChangeRequested Request(DesiredResource desired, LeaderTerm term, long sequence = 1) =>
        ChangeRequests.Of(desired) with
        {
            Cause = CauseData.Of(new Cause.FromCommit(World.Commit with { Sequence = sequence })),
            Leader = term,
        };

    private static Task HandleAsync(IServiceProvider worker, PlatformEvent.ChangeRequested request) =>
        worker.GetRequiredService<ChangeHandler>().HandleAsync(request, 1, default, default);

    private async Task<LeaderTerm> StartTermAsync(int epoch)
    {
        var json = Lease.CreateManifest(LeaseKey);
        json["spec"] = new JsonObject { ["holderIdentity"] = $"reconciler-{epoch}", ["leaseTransitions"] = epoch };
        return new Lease(await _fixture.Platform.ApplyAsync(KubeObject.Of(ResourceType.Leases, json))).Term;
    }
}
