using GitOpsKafka.Core.Kinds;
using GitOpsKafka.Tests.Support.Workers;
using GitOpsKafka.Worker.Deletions;
using GitOpsKafka.Worker.Writes;
using Microsoft.Extensions.DependencyInjection;

namespace GitOpsKafka.Tests.Unit.Worker.Runner;

/// <summary>Acts as a kind that uses the worker's clients to destroy what Git has not removed.</summary>
public sealed class DeletionGateTests
{
    private const string Topic = "orders.v1";

    private static readonly ResourceKey Cluster = ResourceKey.Of("KafkaCluster", "streaming", "orders");
    private static readonly DesiredResource Orders = Resource("KafkaTopic", Topic);
    private static readonly DesiredResource Payments = Resource("KafkaTopic", "payments.v1");
    private static readonly DesiredResource Checkout = Resource("KafkaUser", "checkout");

    private readonly WorkerFixture _worker = new();

    [Fact]
    public void Loop_can_destroy_nothing() =>
        Run(async services =>
        {
            var kubernetes = services.GetRequiredService<IKubernetesApi>();
            var kafka = services.GetRequiredService<IKafkaAdminProvider>();
            Func<Task>[] writes =
            [
                () => kafka.For(Cluster).DeleteTopicAsync(Topic, default),
                () => kafka.For(Cluster).RemovePasswordAsync("checkout", default),
                () => kubernetes.DeleteAsync(Orders.Manifest.Key, null, default),
                () => kubernetes.DeleteAsync(new(ResourceType.Pods, "streaming", "orders-brokers-0"), null, default),
                () =>
                    kubernetes.DeleteAsync(new ObjectKey(ResourceType.Secrets, "streaming", "checkout"), null, default),
                () =>
                    kubernetes.DeleteAsync(
                        new ObjectKey(ResourceType.PersistentVolumeClaims, "streaming", "data"),
                        null,
                        default
                    ),
            ];

            foreach (var write in writes)
            {
                await Assert.ThrowsAsync<DeletionDeniedException>(write);
                using var scope = WriteScope.Begin(Orders.Key);
                await Assert.ThrowsAsync<DeletionDeniedException>(write);
            }
        });

    [Fact]
    public void Update_cannot_delete_a_topic() =>
        Run(async services =>
        {
            var run = new ChangeRun(ContextOf(ChangeRequests.Of(Orders), default), Orders);

            await AssertTopicIsDeniedAsync(services, run, "no deletion of its resource is in progress");
        });

    [Fact]
    public void Deletion_cannot_delete_the_topic_of_another_resource() =>
        Run(async services =>
            await AssertTopicIsDeniedAsync(
                services,
                await StartDeletionAsync(services, Payments, default),
                "another resource declares it"
            )
        );

    [Fact]
    public void Deletion_cannot_destroy_another_type_of_object() =>
        Run(async services =>
            await AssertTopicIsDeniedAsync(
                services,
                await StartDeletionAsync(services, Checkout, default),
                "a KafkaUser manages no topic"
            )
        );

    [Fact]
    public void Revert_that_is_queued_after_the_check_of_the_step_stops_the_write() =>
        Run(async services =>
        {
            using var superseded = new CancellationTokenSource();
            var run = await StartDeletionAsync(services, Orders, superseded.Token);

            superseded.Cancel();

            await AssertTopicIsDeniedAsync(services, run, "the request is no longer valid");
        });

    [Fact]
    public void Revert_that_another_worker_applies_stops_the_write() =>
        Run(async services =>
        {
            var run = await StartDeletionAsync(services, Orders, default);

            await _worker.ApplyElsewhereAsync(Orders, sequence: 9);

            await AssertTopicIsDeniedAsync(services, run, "the request is no longer valid");
        });

    [Fact]
    public void Suspension_stops_a_deletion_before_the_reconciler_reports_a_block() =>
        Run(async services =>
        {
            var run = await StartDeletionAsync(services, Orders, default);

            await SuspendAsync(Orders);

            await AssertTopicIsDeniedAsync(services, run, "the request is no longer valid");
        });

    [Fact]
    public void Suspension_stops_new_partitions_of_a_topic_that_is_not_in_Git() =>
        Run(async services =>
        {
            await SuspendAsync(Orders);
            var run = new ChangeRun(ContextOf(ChangeRequests.Of(Orders), default), Orders with { IsUnmanaged = true });
            using var scope = WriteScope.BeginChange(run);
            var admin = services.GetRequiredService<IKafkaAdminProvider>().For(Cluster);

            var denial = await Assert.ThrowsAsync<UnconfirmedUpdateException>(() =>
                admin.IncreasePartitionsAsync(Topic, 50, default)
            );

            Assert.Contains("gitopskafka resume kafkatopic/orders.v1", denial.Message, StringComparison.Ordinal);
        });

    [Fact]
    public void Queued_revert_stops_a_finalization() =>
        Run(async services =>
        {
            var context = ContextOf(ChangeRequests.Of(Orders), new CancellationToken(canceled: true));
            using var scope = WriteScope.BeginChange(new ChangeRun(context, Orders));
            var admin = services.GetRequiredService<IKafkaAdminProvider>().For(Cluster);

            var denial = await Assert.ThrowsAsync<DeletionDeniedException>(() =>
                admin.UpgradeFeaturesAsync(new Dictionary<string, int>(), validateOnly: false, default)
            );

            Assert.IsType<Outcome.Superseded>(denial.Result);
        });

    [Fact]
    public void Request_that_waited_in_a_spool_needs_a_new_confirmation() =>
        Run(async services =>
        {
            var request = await RequestDeletionAsync(Orders) with
            {
                PublishedAt = _worker.Platform.Clock.GetUtcNow() - TimeSpan.FromMinutes(11),
            };

            var outcome = await services.GetRequiredService<ChangeRunner>().DeleteAsync(request, default, default);

            Assert.Equal("DeletionUnconfirmed", Assert.IsType<Outcome.Failed>(outcome).Reason);
        });

    [Fact]
    public void Deletion_is_in_the_audit_log_before_it_is_sent() =>
        Run(async services =>
        {
            using var scope = WriteScope.BeginChange(await StartDeletionAsync(services, Orders, default));

            await services
                .GetRequiredService<DeletionGate>()
                .RequireAsync(new Destruction(DestructibleType.Topic, Topic, Cluster), default);

            Assert.Equal(
                $"send the deletion of topic {Topic}",
                Assert.IsType<PlatformEvent.ChangeProgressed>(_worker.Events[^1]).Step
            );
        });

    private static DesiredResource Resource(string kind, string name) =>
        DesiredResource.FromManifest(
            KubeObject.Of(
                ResourceKinds.Get(kind).Type,
                JsonNode.Parse(
                    $$"""
                    {"apiVersion": "gitopskafka.io/v1alpha1", "kind": "{{kind}}",
                     "metadata": {"name": "{{name}}", "namespace": "streaming"},
                     "spec": {"clusterRef": {"name": "orders"} } }
                    """
                )!
            )
        );

    private static async Task AssertTopicIsDeniedAsync(IServiceProvider services, Run run, string reason)
    {
        using var scope = WriteScope.BeginChange(run);
        var admin = services.GetRequiredService<IKafkaAdminProvider>().For(Cluster);

        var denial = await Assert.ThrowsAsync<DeletionDeniedException>(() => admin.DeleteTopicAsync(Topic, default));

        Assert.Equal($"topic {Topic} was not deleted, because {reason}", denial.Message);
    }

    private async Task SuspendAsync(DesiredResource resource)
    {
        var metadata = new JsonObject { ["annotations"] = new JsonObject { [MetadataKeys.Suspend] = "true" } };
        var patch = (await _worker.FindAsync(resource))!.ToApplyPatch("metadata", metadata);
        await _worker.Platform.Api.ApplyAsync(patch, ApplyOptions.CliPatch, default);
        await _worker.Platform.WaitAsync(1);
    }

    /// <summary>Runs a scenario, and asserts that the topic has survived it.</summary>
    private void Run(Func<IServiceProvider, Task> scenario) =>
        _worker.Run(
            async (services, _) =>
            {
                foreach (var resource in new[] { Orders, Payments, Checkout })
                    await _worker.HandleAsync(resource);
                await _worker.Platform.WaitAsync(1);

                await scenario(services);

                Assert.Contains(
                    Topic,
                    (await _worker.Platform.Kafka.For(Cluster).DescribeTopicsAsync(null, default)).Keys
                );
            }
        );

    /// <summary>Returns a deletion that has passed the check of its first step.</summary>
    private async Task<DeleteRun> StartDeletionAsync(
        IServiceProvider services,
        DesiredResource resource,
        CancellationToken superseded
    )
    {
        var run = new DeleteRun(ContextOf(await RequestDeletionAsync(resource), superseded));
        Assert.Null(await services.GetRequiredService<DeletionCheck>().CheckAsync(run, CancellationToken.None));
        Assert.Null(await services.GetRequiredService<DeletionMarker>().MarkAsync(run, CancellationToken.None));
        return run;
    }

    private async Task<PlatformEvent.ChangeRequested> RequestDeletionAsync(DesiredResource resource)
    {
        var request = ChangeRequests.Of(resource);
        var observed = UncachedObserver.ToObservedState(resource.Manifest.Key, await _worker.FindAsync(resource));
        var change = Planner.PlanDelete(resource.Key, request.Cause.ActiveCommit, observed)!;
        return request with { ChangeId = change.Id, Operation = ChangeOperation.Delete };
    }

    /// <summary>The gate calls no server of a parent, so the run needs no wait for one.</summary>
    private RunContext ContextOf(PlatformEvent.ChangeRequested request, CancellationToken superseded) =>
        new(
            request,
            new TrackedResource(ResourceKinds.ObjectOf(request.Resource)),
            null!,
            _worker.Platform.Clock.GetUtcNow(),
            superseded
        );
}
