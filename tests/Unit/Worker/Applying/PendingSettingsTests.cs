using GitOpsKafka.Core.Kinds.Clusters.Planning;
using GitOpsKafka.Tests.Support.Workers;
using GitOpsKafka.Tests.Unit.Core.Planning;
using GitOpsKafka.Tests.Unit.Simulation.Nodes;
using GitOpsKafka.Worker.Clusters;
using Microsoft.Extensions.DependencyInjection;

namespace GitOpsKafka.Tests.Unit.Worker.Applying;

/// <summary>Each change is applied by a new worker, so nothing here depends on the memory of a process.</summary>
public sealed class PendingSettingsTests
{
    private const string Backoff = "log.cleaner.backoff.ms";

    private readonly SimulatedPlatform _platform = new();

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Change_that_timed_out_is_retried_as_an_update(bool isKafkaObserved) =>
        _platform.Run(async () =>
        {
            var desired = await TimeOutAsync();

            var live = await GetLiveAsync(desired);
            Assert.False(live.IsConditionTrue("Ready"));
            Assert.True(FailedAttempt.Of(live) is { Reason: PendingSettings.Reason, IsRetryPending: true });
            var retry = (await PlanAsync(desired, isKafkaObserved))!;
            Assert.Equal(ChangeOperation.Update, retry.Operation);
            Assert.IsType<Cause.FromCommit>(retry.Cause);

            Assert.IsType<Outcome.Applied>(await ShortLivedWorker.ApplyAsync(_platform, desired, retry));

            Assert.Equal("2000", _platform.OrdersCluster.SettingsOf(0)[Backoff].ClusterWide);
            Assert.True((await GetLiveAsync(desired)).IsConditionTrue("Ready"));
            Assert.Null(await PlanAsync(desired, isKafkaObserved: true));
            await SetManuallyAsync("3000");
            Assert.Equal(ChangeOperation.Restore, (await PlanAsync(desired, isKafkaObserved: true))?.Operation);
        });

    [Fact]
    public void Cluster_becomes_ready_if_the_brokers_have_the_value_when_they_return() =>
        _platform.Run(async () =>
        {
            var desired = await TimeOutAsync();
            await SetManuallyAsync("2000");

            var retry = (await PlanAsync(desired, isKafkaObserved: true))!;
            Assert.Empty(retry.Effects);
            await ShortLivedWorker.ApplyAsync(_platform, desired, retry);

            Assert.True((await GetLiveAsync(desired)).IsConditionTrue("Ready"));
            Assert.Null(await PlanAsync(desired, isKafkaObserved: true));
        });

    private async Task<DesiredResource> TimeOutAsync()
    {
        await ShortLivedWorker.ApplyAsync(_platform, Cluster(1000));
        var desired = Cluster(2000);
        var change = await PlanAsync(desired, isKafkaObserved: false);
        var outcome = await ShortLivedWorker.ApplyAsync(
            _platform,
            _platform.Api,
            new FailingKafka(_platform.Kafka, _ => new ServerApiException(isRejection: false, "timed out")),
            desired,
            change
        );
        Assert.True(Assert.IsType<Outcome.Failed>(outcome).IsRetried);
        return desired;
    }

    private async Task<Change?> PlanAsync(DesiredResource desired, bool isKafkaObserved)
    {
        await using var services = _platform.WorkerServices().BuildServiceProvider();
        var observer = services.GetRequiredService<ClusterReader>();
        var observed = await observer.ObserveClusterAsync(desired.Manifest.Key, CancellationToken.None);
        if (isKafkaObserved)
            observed = await observer.WithSettingsAsync(observed, desired.Key, CancellationToken.None);
        return Planner.PlanOne(desired, World.Commit, observed);
    }

    private async Task SetManuallyAsync(string value)
    {
        var settings = new Dictionary<string, string?> { [Backoff] = value };
        await _platform.Orders.AlterBrokerConfigAsync(null, settings, CancellationToken.None);
        await _platform.WaitAsync(5);
    }

    private async Task<KubeObject> GetLiveAsync(DesiredResource desired) =>
        (await _platform.Api.GetAsync(desired.Manifest.Key, CancellationToken.None))!;

    private static DesiredResource Cluster(int backoff) =>
        RollingRestartFixture.Cluster("good", config: $$"""{"{{Backoff}}": {{backoff}} }""");
}
