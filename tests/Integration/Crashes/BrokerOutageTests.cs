using System.Diagnostics;

namespace GitOpsKafka.Tests.Integration.Crashes;

/// <summary>Tests outages of a Kafka cluster that both holds the event topic and is managed by the product.</summary>
[Collection(CrashCollection.Name)]
[Trait("Category", "Soak")]
public sealed class BrokerOutageTests(CrashServers servers, ITestOutputHelper output)
{
    private static readonly TimeSpan ConvergenceTimeout = TimeSpan.FromMinutes(2);

    private static readonly TimeSpan OutageDuration = TimeSpan.FromSeconds(Campaign.IsSoak ? 60 : 10);

    private static readonly int KillCount = Campaign.IsSoak ? 10 : 1;

    [SkippableFact]
    public async Task Audit_log_is_intact_after_its_broker_is_stopped_and_killed_during_publishing()
    {
        Skip.If(servers.SkipReason is not null, servers.SkipReason);
        var campaign = new Campaign("broker stopped and killed");
        await using var environment = await CrashEnvironment.BuildAsync(servers, "broker-outage");
        using var kafka = new BrokerTopicReader(servers.Kafka.BootstrapServers);
        var workload = new TopicWorkload(environment, kafka);
        var (worker, reconciler) = (environment.CreateWorker(), environment.CreateReconciler());
        worker.Start();
        reconciler.Start();
        campaign.AddRow("what", "commits", "converged ms", "events");
        try
        {
            await workload.PushClusterAsync();
            await workload.PushRandomChangeAsync(campaign.Random);
            await ConvergeAsync(campaign, environment, workload, "begin");
            await PushDuringOutageAsync(campaign, workload);
            await ConvergeAsync(campaign, environment, workload, $"stopped for {OutageDuration.TotalSeconds:0} s");
            for (var kill = 1; kill <= KillCount; kill++)
            {
                var delay = await KillDuringPushesAsync(campaign, workload);
                await ConvergeAsync(
                    campaign,
                    environment,
                    workload,
                    $"killed {delay.TotalMilliseconds:0} ms after the first push"
                );
            }

            Assert.True(worker.IsRunning && reconciler.IsRunning, "a process did not survive the outage");
            var report = await environment.AuditLog.AssertConsistentAsync(producers: 2);
            Assert.Empty(report.Findings);
        }
        catch (Exception)
        {
            output.WriteLine(environment.ReadLogs());
            throw;
        }
        finally
        {
            await servers.Kafka.StartAsync(CancellationToken.None);
            output.WriteLine(campaign.ToString());
        }
    }

    /// <summary>Stops the broker, keeps pushing commits during the outage and restarts the broker.</summary>
    private async Task PushDuringOutageAsync(Campaign campaign, TopicWorkload workload)
    {
        await servers.Kafka.StopAsync(CancellationToken.None);
        var stopped = Stopwatch.GetTimestamp();
        while (Stopwatch.GetElapsedTime(stopped) < OutageDuration)
        {
            await workload.PushRandomChangeAsync(campaign.Random);
            await Task.Delay(TimeSpan.FromSeconds(1));
        }

        await servers.Kafka.StartAsync(CancellationToken.None);
    }

    /// <summary>
    /// Pushes a burst of commits and sends SIGKILL to the broker while their events are being published.
    /// </summary>
    private async Task<TimeSpan> KillDuringPushesAsync(Campaign campaign, TopicWorkload workload)
    {
        var delay = TimeSpan.FromMilliseconds(campaign.Random.Next(200, 2500));
        var killing = Task.Run(async () =>
        {
            await Task.Delay(delay);
            await servers.Kafka.KillAsync();
        });
        while (!killing.IsCompleted)
            await workload.PushRandomChangeAsync(campaign.Random);
        await killing;
        await servers.Kafka.StartAsync(CancellationToken.None);
        return delay;
    }

    private static async Task ConvergeAsync(
        Campaign campaign,
        CrashEnvironment environment,
        TopicWorkload workload,
        string phase
    )
    {
        var started = Stopwatch.GetTimestamp();
        await environment.ConvergeAsync(workload.FindPendingAsync, ConvergenceTimeout);
        campaign.AddRow(
            phase,
            workload.CommitCount,
            (long)Stopwatch.GetElapsedTime(started).TotalMilliseconds,
            (await environment.AuditLog.ReadRecordsAsync()).Count
        );
    }
}
