using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Users;
using GitOpsKafka.Core.Operations;
using GitOpsKafka.Worker.Migrations.Users;
using GitOpsKafka.Worker.Operations;
using GitOpsKafka.Worker.Scheduling;
using GitOpsKafka.Worker.Users;
using Microsoft.Extensions.DependencyInjection;

namespace GitOpsKafka.Tests.Unit.Worker.Users;

/// <summary>Tests the records of removals that wait for their cluster.</summary>
public sealed class PostponedRemovalTests
{
    private static readonly ResourceKey Cluster = ResourceKey.Of("KafkaCluster", "streaming", "deleted");

    private readonly UserFixture _fixture = new();

    [Theory]
    [InlineData(OperationPhase.Waiting, OperationPhase.Withdrawn)]
    [InlineData(OperationPhase.Running, OperationPhase.Unconfirmed)]
    public void Removal_is_withdrawn_only_before_its_start(OperationPhase phase, OperationPhase result) =>
        _fixture.Run(async () =>
        {
            await using var worker = _fixture.CreateWorker();
            var live = await StoreAsync(worker, new PostponedRemoval(), new() { Phase = phase });
            await _fixture.WaitAsync(11);
            var cached = UncachedObserver.ToObservedState([], [ResourceKinds.Clusters, ResourceKinds.Users]);

            await worker
                .GetRequiredService<PostponedRemovals>()
                .ReconcileAsync(new WorkItem(live) { Observed = cached }, default);

            Assert.Equal(result, Assert.Single(await ReadRecordsAsync()).Status.Phase);
        });

    [Theory]
    [InlineData(null, null, false)]
    [InlineData("Git may still have contained the user", null, true)]
    [InlineData("Git may still have contained the user", "user anna", false)]
    public void Waiting_removal_of_the_last_release_keeps_its_parameters_and_its_approval(
        string? reason,
        string? approver,
        bool needsApproval
    ) =>
        _fixture.Run(async () =>
        {
            await using var worker = _fixture.CreateWorker();
            var status = new KafkaOperationStatus
            {
                ApprovalReason = reason,
                ApprovedBy = approver,
                State = """{"keepsPassword":true}""",
            };
            var live = await StoreAsync(worker, parameters: null, status);
            var migration = worker.GetRequiredService<RemovalRecordLoop>();
            Assert.True(migration.Selects(live, ObservedState.Unknown));
            Assert.False(worker.GetRequiredService<PostponedRemovals>().Selects(live, ObservedState.Unknown));

            await migration.ReconcileAsync(new WorkItem(live), default);

            var records = await ReadRecordsAsync();
            Assert.Equal([OperationPhase.Withdrawn, OperationPhase.Waiting], records.Select(one => one.Status.Phase));
            Assert.True(UserOperations.Removal.ParametersOf(records[1]).KeepsPassword);
            Assert.Equal((needsApproval, approver), (records[1].NeedsApproval, records[1].Status.ApprovedBy));
            Assert.DoesNotContain(records, record => migration.Selects(record.Live!, ObservedState.Unknown));
        });

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Interrupted_migration_creates_the_new_record_unless_the_old_one_was_canceled(bool isCanceled) =>
        _fixture.Run(async () =>
        {
            await using var worker = _fixture.CreateWorker();
            var status = new KafkaOperationStatus
            {
                Phase = OperationPhase.Withdrawn,
                State = """{"keepsPassword":false,"isReplaced":true}""",
            };
            var key = (await StoreAsync(worker, parameters: null, status)).Key;
            var annotations = new JsonObject { [KafkaOperation.CancelAnnotation] = isCanceled ? "true" : "false" };
            await _fixture.PatchAsync(key, $$"""{"metadata": {"annotations": {{annotations.ToJsonString()}} } }""");

            await worker
                .GetRequiredService<RemovalRecordLoop>()
                .ReconcileAsync(new WorkItem((await _fixture.FindAsync(key))!), default);

            Assert.Equal(!isCanceled, (await ReadRecordsAsync()).Exists(record => record.IsWaiting));
        });

    private static async Task<KubeObject> StoreAsync(
        ServiceProvider worker,
        PostponedRemoval? parameters,
        KafkaOperationStatus status
    )
    {
        var user = ResourceKinds.ResourceOf(UserFixture.User);
        var request = new OperationRequest(UserOperations.Removal, user, Cluster, "checkout", "uid")
        {
            Description = $"remove user checkout from {Cluster}",
            Server = Cluster.Name,
            Parameters = parameters,
        };
        var record = new KafkaOperation { Spec = request.ToSpec(RequestOrigin.Automatic("a test")) };
        var operation = new TrackedOperation(worker.GetRequiredService<OperationStore>(), record);
        await operation.SaveAsync(status, default);
        return operation.Record.Live!;
    }

    private async Task<List<KafkaOperation>> ReadRecordsAsync() =>
        [
            .. (await _fixture.ListRecordsAsync(UserOperations.Removal))
                .Select(live => KafkaOperation.Read(live)!)
                .OrderBy(record => record.Sequence),
        ];
}
