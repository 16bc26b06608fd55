using GitOpsKafka.Core.Balancing.Moves;
using GitOpsKafka.Tests.Support.Workers;
using static GitOpsKafka.Tests.Unit.Worker.Clusters.Monitoring.MonitoredCluster;

namespace GitOpsKafka.Tests.Unit.Worker.Clusters.Monitoring;

/// <summary>Tests the pause of rolling restarts and rebalances while an error budget burns.</summary>
public sealed class PauseTests
{
    private const string Pause = "pause the rolling restart";
    private const string Resume = "resume the rolling restart";

    [Fact]
    public void Clean_rolling_restart_is_not_paused_and_its_outcome_has_the_figures() =>
        Run(async cluster =>
        {
            var probesBefore = cluster.Worker.ProbeCount;

            var applied = Assert.IsType<PlatformEvent.ChangeApplied>(await cluster.Worker.ApplyAsync(Spec("2Gi")));

            Assert.Equal([Restart(0), Restart(1), Restart(2), Restart(3)], cluster.Steps);
            Assert.Equal(
                new ClientImpactData(cluster.Worker.ProbeCount - probesBefore, 0, 0, 100, 8, 0),
                applied.Clients
            );
            await cluster.Platform.WaitAsync(11);
            Assert.EndsWith($": {applied.Clients}", (await cluster.GetStatusAsync()).Sla!.LastChange);
        });

    [Theory]
    [InlineData(0, 0)]
    [InlineData(30, 40)]
    public void Repeated_request_counts_no_probes_from_before_it_was_published(int queuedSeconds, int maxSeconds) =>
        Run(async cluster =>
        {
            await cluster.Worker.ApplyAsync(Spec("2Gi"));
            await cluster.Platform.WaitAsync(120);
            var publishedAt = cluster.Platform.Clock.GetUtcNow();
            await cluster.Platform.WaitAsync(queuedSeconds);

            var outcome = await cluster.Worker.ApplyAsync(Spec("2Gi"), publishedAt: publishedAt);

            var probes = Assert.IsType<PlatformEvent.ChangeApplied>(outcome).Clients?.Probes ?? 0;
            Assert.InRange(probes, queuedSeconds * Brokers, (maxSeconds + 1) * Brokers);
        });

    [Fact]
    public void Rolling_restart_pauses_beyond_its_deadline_and_resumes_after_the_fault() =>
        Run(async cluster =>
        {
            var change = cluster.Worker.ApplyAsync(Spec("2Gi"));
            await FailAfterFirstRestartAsync(cluster);

            await cluster.Platform.WaitAsync(70);

            Assert.Equal([Restart(0), Pause], cluster.Steps);
            Assert.Matches(
                @"^pause the rolling restart: the availability error budget burns at rate [\d.]+: \d+ of \d+ canary "
                    + @"probes failed in 30s \(1 of 4\); waiting for the burn rate of the availability error budget "
                    + "to fall below 10$",
                (await cluster.GetConditionAsync("Reconciling")).Message
            );
            Assert.Equal(1, cluster.Worker.ReadMetrics()["gitopskafka.sla.change.paused"]);

            cluster.Failing.Clear();
            var recoveredAt = cluster.Platform.Clock.GetUtcNow();
            var applied = Assert.IsType<PlatformEvent.ChangeApplied>(await change);

            Assert.Equal([Restart(0), Pause, Resume, Restart(1), Restart(2), Restart(3)], cluster.Steps);
            var pause = cluster.Events<PlatformEvent.ChangeProgressed>().Last(step => step.Pause is not null).Pause!;
            Assert.InRange((pause.Until!.Value - recoveredAt).TotalSeconds, 25, 31);
            Assert.Equal((long)(pause.Until.Value - pause.Since).TotalMilliseconds, applied.Clients!.PausedMs);
            Assert.InRange(applied.Clients.FailedProbes, 70 * Brokers, 100 * Brokers);
            Assert.Distinct(cluster.Bus.Records.Select(record => record.Event.EventId));
        });

    [Theory]
    [InlineData(240)]
    [InlineData(243)]
    [InlineData(246)]
    public void Long_pause_ends_as_soon_as_the_burn_rate_has_fallen(int faultSeconds) =>
        Run(async cluster =>
        {
            var change = cluster.Worker.ApplyAsync(Spec("2Gi"));
            await FailAfterFirstRestartAsync(cluster);
            await cluster.Platform.WaitAsync(faultSeconds);

            cluster.Failing.Clear();
            var recoveredAt = cluster.Platform.Clock.GetUtcNow();
            await change;

            var pause = cluster.Events<PlatformEvent.ChangeProgressed>().Last(step => step.Pause is not null).Pause!;
            Assert.InRange((pause.Until!.Value - recoveredAt).TotalSeconds, 25, 31);
        });

    [Fact]
    public void Slow_probes_pause_a_rolling_restart_until_a_commit_disables_pauses() =>
        Run(async cluster =>
        {
            using var superseded = new CancellationTokenSource();
            var change = cluster.Worker.ApplyAsync(Spec("2Gi"), superseded: superseded.Token);
            await cluster.WaitForStepAsync(Restart(0));
            cluster.Latency = TimeSpan.FromMilliseconds(400);
            await cluster.WaitForStepAsync(Pause);
            Assert.Contains("latency error budget", await ReadMessageAsync(cluster), StringComparison.Ordinal);

            Cancel(superseded);
            var outcome = Assert.IsType<PlatformEvent.ChangeSuperseded>(await change);
            Assert.NotNull(outcome.Clients);
            Assert.Contains(outcome.Effects!.Value, effect => effect.StartsWith("restart", StringComparison.Ordinal));
            Assert.Equal(0, cluster.Worker.ReadMetrics()["gitopskafka.sla.change.paused"]);
            await cluster.Worker.ApplyAsync(Spec("2Gi", """{"latencyP99": "250ms", "pauseChanges": false}"""));

            Assert.Equal([Restart(0), Pause, Restart(1), Restart(2), Restart(3)], cluster.Steps);
        });

    [Fact]
    public void Commit_that_continues_a_paused_restart_does_not_end_the_pause() =>
        Run(async cluster =>
        {
            using var superseded = new CancellationTokenSource();
            var first = cluster.Worker.ApplyAsync(Spec("2Gi"), superseded: superseded.Token);
            await FailAfterFirstRestartAsync(cluster);
            await cluster.Platform.WaitAsync(60);
            Cancel(superseded);
            await first;

            var second = cluster.Worker.ApplyAsync(Spec("2Gi", """{"availability": 99.5, "pauseWindow": "30s"}"""));
            await cluster.Platform.WaitAsync(60);

            Assert.Equal([Restart(0), Pause, Pause], cluster.Steps);
            cluster.Failing.Clear();
            Assert.IsType<PlatformEvent.ChangeApplied>(await second);
        });

    [Fact]
    public void Revert_of_a_harmful_change_is_not_paused() =>
        Run(async cluster =>
        {
            using var superseded = new CancellationTokenSource();
            var harmful = cluster.Worker.ApplyAsync(Spec("2Gi"), superseded: superseded.Token);
            await FailAfterFirstRestartAsync(cluster);
            Cancel(superseded);
            await harmful;

            Assert.IsType<PlatformEvent.ChangeApplied>(await cluster.Worker.ApplyAsync(Spec(), "revert"));

            Assert.Equal([Restart(0), Pause, Restart(0)], cluster.Steps);
        });

    [Fact]
    public void Change_is_not_paused_by_a_fault_that_preceded_it() =>
        Run(async cluster =>
        {
            cluster.FailAllProbes();
            await cluster.Platform.WaitAsync(60);

            var applied = Assert.IsType<PlatformEvent.ChangeApplied>(await cluster.Worker.ApplyAsync(Spec("2Gi")));

            Assert.Equal([Restart(0), Restart(1), Restart(2), Restart(3)], cluster.Steps);
            Assert.Equal(0, applied.Clients!.AvailabilityPercent);
        });

    [Fact]
    public void Broker_that_keeps_failing_restarts_out_of_order() =>
        Run(async cluster =>
        {
            var change = cluster.Worker.ApplyAsync(Spec("2Gi"));
            await cluster.WaitForStepAsync(Restart(0));
            cluster.Failing.Add(3);

            await cluster.WaitForStepAsync(Restart(3));
            cluster.Failing.Clear();

            Assert.Equal([Restart(0), Pause, Resume, Restart(3)], cluster.Steps);
            Assert.IsType<PlatformEvent.ChangeApplied>(await change);
        });

    [Fact]
    public void Rolling_restart_without_canary_data_is_not_paused() =>
        Run(async cluster =>
        {
            cluster.IsCanaryRunning = false;
            await cluster.Worker.DisposeAsync();

            var applied = Assert.IsType<PlatformEvent.ChangeApplied>(
                await cluster.StartWorker().ApplyAsync(Spec("2Gi"))
            );

            Assert.Equal([Restart(0), Restart(1), Restart(2), Restart(3)], cluster.Steps);
            Assert.Null(applied.Clients);
        });

    /// <summary>After the long downtime, the stored probes are too old, so the worker must wait for its own.</summary>
    [Theory]
    [InlineData(0)]
    [InlineData(120)]
    public void Pause_continues_after_a_worker_restart_and_the_outcome_covers_both_runs(int downtimeSeconds) =>
        Run(async cluster =>
        {
            var interrupted = cluster.Worker.ApplyAsync(Spec("2Gi"));
            await FailAfterFirstRestartAsync(cluster);
            await cluster.Worker.DisposeAsync();
            await Assert.ThrowsAnyAsync<OperationCanceledException>(() => interrupted);
            var failedBefore = (await cluster.GetStoredTotalsAsync()).Failed;
            await cluster.Platform.WaitAsync(downtimeSeconds);

            var resumed = cluster.StartWorker().ApplyAsync(Spec("2Gi"));
            await cluster.Platform.WaitAsync(40.5);

            Assert.Equal([Restart(0), Pause, Pause], cluster.Steps);
            cluster.Failing.Clear();
            var applied = Assert.IsType<PlatformEvent.ChangeApplied>(await resumed);
            Assert.True(failedBefore > 0);
            Assert.Equal(failedBefore + (40 * Brokers), applied.Clients!.FailedProbes);
        });

    [Fact]
    public void Rebalance_pauses_between_batches_without_a_throttle_and_stays_paused_for_the_next_worker() =>
        Run(async cluster =>
        {
            var change = await StartSlowDrainAsync(cluster);
            cluster.FailAllProbes();

            await cluster.WaitForStepAsync("pause the rebalance");
            await cluster.Platform.WaitAsync(15);

            Assert.Equal("pause the rebalance", cluster.Steps.Last());
            Assert.Empty(await cluster.Platform.Orders.ListReassignmentsAsync(default));
            Assert.Null(
                cluster.Platform.OrdersCluster.SettingsOf(0).GetValueOrDefault(MoveThrottle.FollowerRate)?.PerBroker
            );

            await cluster.Worker.DisposeAsync();
            await Assert.ThrowsAnyAsync<OperationCanceledException>(() => change);
            cluster.StartWorker();
            var resumed = ApplyPlannedAsync(cluster);
            await cluster.Platform.WaitAsync(20);

            Assert.Equal(["pause the rebalance", "pause the rebalance"], cluster.Steps.TakeLast(2));
            cluster.Failing.Clear();
            var applied = Assert.IsType<PlatformEvent.ChangeApplied>(await resumed);
            Assert.Contains("resume the rebalance", cluster.Steps);
            Assert.InRange(applied.Clients!.PausedMs, 45_000, 52_000);
        });

    [Fact]
    public void Moves_are_not_paused_by_a_fault_that_began_before_their_first_batch() =>
        Run(async cluster =>
        {
            await cluster.AnnotateAsync(MetadataKeys.Rebalance, "drain=3");
            cluster.FailAllProbes();
            await cluster.Platform.WaitAsync(45);

            Assert.IsType<PlatformEvent.ChangeApplied>(await ApplyPlannedAsync(cluster));

            Assert.Equal(["move partitions off broker 3"], cluster.Steps.Distinct());
        });

    [Fact]
    public void Pause_ends_when_a_user_delays_the_restarts() =>
        Run(async cluster =>
        {
            var change = cluster.Worker.ApplyAsync(Spec("2Gi"));
            await FailAfterFirstRestartAsync(cluster);

            await cluster.AnnotateAsync(MetadataKeys.Paused, "true");
            await cluster.Platform.WaitAsync(12);

            Assert.Equal([Restart(0), Pause, Resume], cluster.Steps);
            Assert.Equal(0, cluster.Worker.ReadMetrics()["gitopskafka.sla.change.paused"]);
            await cluster.Worker.DisposeAsync();
            await Assert.ThrowsAnyAsync<OperationCanceledException>(() => change);
        });

    [Fact]
    public void Drain_of_the_failing_broker_resumes_while_it_still_fails() =>
        Run(async cluster =>
        {
            var change = await StartSlowDrainAsync(cluster);
            cluster.Failing.Add(3);

            Assert.IsType<PlatformEvent.ChangeApplied>(await change);

            Assert.Equal(1, cluster.Steps.Count(step => step == "pause the rebalance"));
            Assert.DoesNotContain(
                (await cluster.Platform.Orders.DescribePlacementAsync(default)).Partitions,
                partition => partition.Replicas.Contains(3)
            );
        });

    private static string Restart(int broker) => $"restart orders-brokers-{broker}";

    private static async Task FailAfterFirstRestartAsync(MonitoredCluster cluster)
    {
        await cluster.WaitForStepAsync(Restart(0));
        cluster.FailAllProbes();
        await cluster.WaitForStepAsync(Pause);
    }

    /// <summary>
    /// Starts a drain of broker 3 that needs several batches, and returns its task after the first has begun.
    /// </summary>
    private static async Task<Task<PlatformEvent>> StartSlowDrainAsync(MonitoredCluster cluster)
    {
        await cluster.Platform.Orders.CreateTopicAsync("clicks.v1", 160, 3, new Dictionary<string, string>(), default);
        await cluster.AnnotateAsync(MetadataKeys.Rebalance, "drain=3");
        var change = ApplyPlannedAsync(cluster);
        await cluster.WaitForStepAsync("move partitions off broker 3");
        return change;
    }

    private static async Task<PlatformEvent> ApplyPlannedAsync(MonitoredCluster cluster)
    {
        var planned = await ShortLivedWorker.PlanAsync(cluster.Platform, Spec());
        return await cluster.Worker.ApplyAsync(Spec(), planned!.Id, [.. planned.Deltas]);
    }

    private static async Task<string> ReadMessageAsync(MonitoredCluster cluster)
    {
        await cluster.Platform.WaitAsync(3);
        return (await cluster.GetConditionAsync("Reconciling")).Message;
    }

    private static void Cancel(CancellationTokenSource source) => source.Cancel();
}
