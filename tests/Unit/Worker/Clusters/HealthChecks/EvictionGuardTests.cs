using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Tests.Support.Workers;
using GitOpsKafka.Tests.Unit.Simulation.Nodes;
using GitOpsKafka.Tests.Unit.Worker.Applying;
using GitOpsKafka.Worker.Clusters;
using GitOpsKafka.Worker.Clusters.Health;
using Microsoft.Extensions.DependencyInjection;

namespace GitOpsKafka.Tests.Unit.Worker.Clusters.HealthChecks;

/// <summary>
/// Tests a cluster on a simulated platform. Its topic has a replica on every broker and requires two in-sync replicas.
/// </summary>
public sealed class EvictionGuardTests
{
    private static readonly ObjectKey Budget = new(ResourceType.PodDisruptionBudgets, "streaming", "orders-brokers");

    private readonly DesiredResource _orders = RollingRestartFixture.Cluster("good");
    private readonly RollingRestartFixture _fixture = new();

    private SimulatedPlatform Platform => _fixture.Platform;

    [Fact]
    public void Evictions_are_blocked_until_a_restarted_broker_has_caught_up() =>
        Platform.Run(async () =>
        {
            await LoseBrokerAsync();
            while ((await Platform.Orders.DescribeClusterAsync(default)).Brokers.Length < 3)
                await Platform.WaitAsync(1);

            Assert.Equal(0, await ReconcileBudgetAsync());
            await Platform.WaitAsync(5);
            Assert.Equal(1, await ReconcileBudgetAsync());
        });

    [Fact]
    public void Only_a_manual_change_of_the_disruption_budget_is_drift() =>
        Platform.Run(async () =>
        {
            await LoseBrokerAsync();
            Assert.Equal(0, await ReconcileBudgetAsync());
            Assert.Empty(await PlanDriftAsync());

            await Platform.Api.EditAsync(Budget, """{"spec": {"maxUnavailable": 3} }""", "kubectl-patch");

            Assert.Equal(3, await ReconcileBudgetAsync());
            Assert.Equal(
                ["update PodDisruptionBudget/streaming/orders-brokers: spec.maxUnavailable"],
                await PlanDriftAsync()
            );
        });

    private async Task LoseBrokerAsync()
    {
        await _fixture.ApplyAsync(_orders);
        await Platform.Orders.CreateTopicAsync("orders.v1", 2, 3, ImmutableDictionary<string, string>.Empty, default);
        Assert.Equal(1, await ReconcileBudgetAsync());
        await Platform.DeletePodAsync("orders-brokers-1");
        await Platform.WaitAsync(8);
    }

    /// <summary>Runs the eviction guard once.</summary>
    /// <returns>The resulting <c>maxUnavailable</c> of the brokers' PodDisruptionBudget.</returns>
    private async Task<int> ReconcileBudgetAsync()
    {
        await using var services = Platform.WorkerServices().AddSingleton<EvictionGuard>().BuildServiceProvider();
        var observed = await services
            .GetRequiredService<ClusterReader>()
            .ObserveClusterAsync(_orders.Manifest.Key, default);
        await services
            .GetRequiredService<EvictionGuard>()
            .ReconcileAsync(
                (KafkaCluster)_orders.Value,
                observed,
                await Platform.Orders.DescribeHealthAsync(hasQuorum: false, default),
                default
            );
        return (await Platform.Api.GetAsync(Budget, default))!.At("spec", "maxUnavailable")!.Value.GetInt32();
    }

    private async Task<IEnumerable<string>> PlanDriftAsync() =>
        ((await ShortLivedWorker.PlanAsync(Platform, _orders))?.Effects ?? [])
            .OfType<Effect.ApplyObject>()
            .Select(effect => effect.Describe());
}
