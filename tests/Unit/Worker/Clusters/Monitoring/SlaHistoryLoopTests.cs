using System.Net;
using GitOpsKafka.Tests.Support.Workers;
using GitOpsKafka.Tests.Unit.Core.Planning;
using static GitOpsKafka.Tests.Unit.Worker.Clusters.Monitoring.MonitoredCluster;

namespace GitOpsKafka.Tests.Unit.Worker.Clusters.Monitoring;

/// <summary>
/// Tests how a worker stores the results of the canary and reports them in the status and the metrics.
/// </summary>
public sealed class SlaHistoryLoopTests
{
    private const string HistoryWrite = "apply ConfigMap/streaming/orders.sla-history";

    [Fact]
    public void Healthy_cluster_causes_two_saves_a_minute_and_no_status_update_or_drift() =>
        Run(async cluster =>
        {
            var version = (await cluster.GetLiveAsync()).ResourceVersion;
            var writes = new List<string>();
            cluster.Worker.AfterWrite = writes.Add;

            await cluster.Platform.WaitAsync(120);

            Assert.Equal(Enumerable.Repeat(HistoryWrite, 4), writes);
            Assert.Equal(version, (await cluster.GetLiveAsync()).ResourceVersion);
            Assert.Equal("ObjectivesMet", (await cluster.GetConditionAsync("SlaHealthy")).Reason);
            Assert.Equal("100%", (await cluster.GetStatusAsync()).Sla!.AvailabilityBudgetRemaining);
            Assert.Null(await ShortLivedWorker.PlanAsync(cluster.Platform, Spec()));
        });

    [Fact]
    public void Burning_budget_sets_the_condition_and_the_metrics_but_the_cluster_stays_ready() =>
        Run(async cluster =>
        {
            await cluster.Worker.ApplyAsync(Spec(objectives: """{"availability": 99.9}"""));
            cluster.FailAllProbes();

            await cluster.Platform.WaitAsync(75);

            Assert.Equal(
                ["Ready True AllNodesReady", "SlaHealthy False ErrorBudgetBurning"],
                (await cluster.GetStatusAsync())
                    .Conditions.Where(condition =>
                        condition.Type is "Ready" or "Stalled" or "Reconciling" or "SlaHealthy"
                    )
                    .Select(condition => $"{condition.Type} {condition.Status} {condition.Reason}")
            );
            var metrics = cluster.Worker.ReadMetrics();
            Assert.InRange(metrics["gitopskafka.sla.burn.rate availability 1h"], 17, 23);
            Assert.InRange(metrics["gitopskafka.sla.error.budget.remaining.ratio availability"], 0.96, 0.98);
            Assert.Equal(0.999, metrics["gitopskafka.sla.objective.availability.ratio"]);
            Assert.DoesNotContain("gitopskafka.sla.burn.rate latency 1h", metrics.Keys);
        });

    [Fact]
    public void Handover_keeps_every_probe_and_moves_the_metrics() =>
        Run(async cluster =>
        {
            var first = cluster.Worker;
            first.Sink.RecordLoss(World.OrdersCluster, cluster.Platform.Clock.GetUtcNow(), 2);
            await cluster.Platform.WaitAsync(2);

            first.Assignment.SetOwnsAllOutsideGroup(false);
            var second = cluster.StartWorker();
            await cluster.Platform.WaitAsync(50);

            Assert.Empty(first.ReadMetrics());
            Assert.Equal(2, second.ReadMetrics()["gitopskafka.sla.recent.lost.records"]);
            Assert.Equal("RecordsLost", (await cluster.GetConditionAsync("SlaHealthy")).Reason);
            await second.DisposeAsync();
            Assert.Equal(first.ProbeCount + second.ProbeCount, (await cluster.GetStoredTotalsAsync()).Probes);
        });

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Failed_save_neither_loses_nor_duplicates_probes(bool isStoredAnyway)
    {
        Run(async cluster =>
        {
            var worker = cluster.Worker;
            if (isStoredAnyway)
                worker.AfterWrite = Fail;
            else
                worker.BeforeWrite = Fail;
            await cluster.Platform.WaitAsync(100);

            worker.BeforeWrite = worker.AfterWrite = null;
            await worker.DisposeAsync();

            Assert.Equal(worker.ProbeCount, (await cluster.GetStoredTotalsAsync()).Probes);
        });

        static void Fail(string write)
        {
            if (write == HistoryWrite)
                throw new KubernetesApiException(HttpStatusCode.GatewayTimeout, "Timeout", "the request timed out");
        }
    }

    [Fact]
    public void Change_of_a_topic_has_the_figures_of_its_cluster_only_if_it_lasts_for_a_probe() =>
        Run(async cluster =>
        {
            var quick = await cluster.Worker.ApplyAsync(Topic(replicas: 1));
            var slow = await cluster.Worker.ApplyAsync(Topic(replicas: 3));

            Assert.Null(Assert.IsType<PlatformEvent.ChangeApplied>(quick).Clients);
            Assert.Equal(100, Assert.IsType<PlatformEvent.ChangeApplied>(slow).Clients?.AvailabilityPercent);
            await cluster.Platform.WaitAsync(11);
            Assert.Null((await cluster.GetStatusAsync()).Sla!.LastChange);
        });

    [Fact]
    public void Disabling_the_canary_removes_the_condition_and_the_figures_and_restarts_nothing() =>
        Run(async cluster =>
        {
            cluster.IsCanaryRunning = false;

            await cluster.Worker.ApplyAsync(WithMonitoring("{}"));
            await cluster.Platform.WaitAsync(15);

            var status = await cluster.GetStatusAsync();
            Assert.Null(status.Sla);
            Assert.DoesNotContain(status.Conditions, condition => condition.Type == "SlaHealthy");
            Assert.Empty(cluster.Worker.ReadMetrics());
            Assert.Empty(cluster.Events<PlatformEvent.ChangeProgressed>());
        });

    private static DesiredResource Topic(int replicas) => World.Topic("refunds", partitions: 1, replicas: replicas);
}
