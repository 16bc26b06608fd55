using System.Diagnostics;
using GitOpsKafka.Tests.EndToEnd.Fixtures.Load;

namespace GitOpsKafka.Tests.EndToEnd;

/// <summary>
/// Tests a Kafka upgrade of a cluster that is in use while one component after another fails. It takes about ten
/// minutes.
/// </summary>
[Collection(RealPlatformCollection.Name)]
[Trait("Category", "Soak")]
public sealed class UpgradeFaultTests(RealPlatform platform, ITestOutputHelper output)
{
    private const string OldVersion = "4.2.1";

    private const string NewVersion = "4.3.1";

    private const int WorkerKills = 10;

    /// <summary>
    /// The longest time that a worker runs before it is killed. Some workers live long enough to restart a pod, and ten
    /// lifetimes cover most of the rolling restart.
    /// </summary>
    private static readonly TimeSpan MaxWorkerLifetime = TimeSpan.FromSeconds(20);

    private readonly Campaign _campaign = new("upgrade under faults");

    private readonly long _started = Stopwatch.GetTimestamp();

    [SkippableFact]
    public async Task Upgrade_completes_without_data_loss_despite_failures()
    {
        Skip.If(platform.SkipReason is not null, platform.SkipReason);
        Skip.If(!platform.Cluster.IsLocal, "This test disrupts nodes, so it runs only on the harness's own cluster.");
        output.WriteLine($"{_campaign}");
        await using var express = new ExpressCluster(platform);
        await express.StartAsync(OldVersion, NewVersion);

        LoadReport report;
        try
        {
            await UpgradeAsync(express);
        }
        catch (Exception)
        {
            output.WriteLine(platform.Worker.LogTail());
            throw;
        }
        finally
        {
            report = await express.Load.StopAsync();
            output.WriteLine($"{report}\n{string.Join('\n', report.Errors)}");
        }

        report.AssertRecordsIntact();
    }

    private async Task UpgradeAsync(ExpressCluster express)
    {
        var podCount = (await express.Pods.ListReadyAsync()).Count;
        // Draw all random values before anything runs, so that the same seed gives the same faults.
        var lifetimes = Enumerable
            .Range(0, WorkerKills)
            .Select(_ => _campaign.Random.NextDouble() * MaxWorkerLifetime)
            .ToList();
        var (broker, node) = ($"express-brokers-{_campaign.Random.Next(3)}", _campaign.Random.Next(1, 4));
        var audited = await AuditedRun.BeginAsync(platform, express);
        LogStep($"pushing {OldVersion} → {NewVersion}; {podCount} pods must restart");
        await express.PushAsync(NewVersion);
        await Task.WhenAll(KillWorkerAsync(lifetimes), InjectFaultsAsync(express, broker, node));
        await express.WaitForVersionAsync(NewVersion, podCount);
        LogStep("all pods restarted");
        await express.WaitForMetadataVersionAsync("4.3-IV0");
        await platform.WaitForConditionAsync(
            ExpressCluster.Resource,
            "True",
            TimeSpan.FromMinutes(3),
            ExpressCluster.Namespace
        );
        LogStep("upgrade complete");
        output.WriteLine(string.Join('\n', await audited.WaitForAuditedRestartsAsync()));
        await platform.WaitForConditionAsync("kafkacluster/orders", "True");
    }

    /// <summary>
    /// Injects each fault after one more pod has been recreated, so that all faults occur during the rolling restart.
    /// </summary>
    private async Task InjectFaultsAsync(ExpressCluster express, string broker, int node)
    {
        var faults = new InfrastructureFaults(platform);
        // The controllers restart first, so all brokers are running at the first fault. The rolling restart waits
        // during every fault except the outage of the event topic, so that fault comes last.
        (string What, Func<Task> CauseAsync)[] injections =
        [
            ($"{broker} is killed", () => platform.Cluster.KillPodAsync(broker, CancellationToken.None)),
            ($"node{node} is powered off and on", () => faults.PowerCycleNodeAsync(node)),
            ("the API server restarts", () => platform.Cluster.RestartApiServerAsync(CancellationToken.None)),
            ("the event topic is unavailable for 60 s", () =>
                faults.InterruptEventBrokerAsync(TimeSpan.FromSeconds(60))
            ),
        ];
        foreach (var (index, injection) in injections.Index())
        {
            await express.WaitForPodsCreatedAsync(NewVersion, index + 1);
            LogStep($"recreated pods: {index + 1}; injecting fault: {injection.What}");
            await injection.CauseAsync();
            LogStep($"fault ended: {injection.What}");
        }
    }

    private async Task KillWorkerAsync(List<TimeSpan> lifetimes)
    {
        foreach (var (index, lifetime) in lifetimes.Index())
        {
            await Task.Delay(lifetime);
            LogStep(
                $"worker kill {index + 1} of {lifetimes.Count}, {lifetime.TotalSeconds:0.0} s after the worker started"
            );
            await platform.Worker.KillAndRestartAsync();
        }
    }

    private void LogStep(string step) =>
        output.WriteLine(
            string.Create(
                CultureInfo.InvariantCulture,
                $"{Stopwatch.GetElapsedTime(_started).TotalSeconds, 6:0.0} s  {step}"
            )
        );
}
