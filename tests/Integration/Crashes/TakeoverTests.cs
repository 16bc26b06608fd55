using System.Diagnostics;

namespace GitOpsKafka.Tests.Integration.Crashes;

/// <summary>
/// Runs two workers in one consumer group. One is killed during a rolling restart, and the other one continues it.
/// </summary>
[Collection(CrashCollection.Name)]
public sealed class TakeoverTests(CrashServers servers, ITestOutputHelper output)
{
    private static readonly TimeSpan ConvergenceTimeout = TimeSpan.FromMinutes(2);

    private static readonly int Rounds = Campaign.IsSoak ? 8 : 1;

    [SkippableFact]
    [Trait("Category", "Soak")]
    public async Task Second_worker_finishes_the_rolling_restart_of_a_killed_worker()
    {
        Skip.If(servers.SkipReason is not null, servers.SkipReason);
        var campaign = new Campaign("one of two workers killed during a rolling restart");
        await using var environment = await CrashEnvironment.BuildAsync(servers, "takeover");
        await using var pods = new PodCreationCounter(servers.Plane, environment.Name);
        using var kafka = new BrokerTopicReader(servers.Kafka.BootstrapServers);
        var scenario = new PlatformScenario(environment, pods, kafka);
        var workers = new[] { "worker-a", "worker-b" }.ToDictionary(
            name => name,
            name => environment.CreateWorker(name)
        );
        foreach (var worker in workers.Values)
            worker.Start();
        environment.CreateReconciler().Start();
        campaign.AddRow("killed", "restarts done", "taken over by", "after ms", "converged ms");
        try
        {
            await scenario.CreateAsync();
            await environment.ConvergeAsync(scenario.FindPendingAsync, ConvergenceTimeout);
            for (var round = 0; round < Rounds; round++)
            {
                await RunRoundAsync(campaign, environment, scenario, workers, 72 + round);
                await scenario.AssertWrittenOnceAsync();
            }

            var workerCount = (await environment.AuditLog.ReadEventsAsync())
                .Select(envelope => envelope.Data)
                .OfType<PlatformEvent.ChangeStarted>()
                .Select(started => started.Worker)
                .Distinct()
                .Count();
            await environment.AuditLog.AssertConsistentAsync(producers: 1 + workerCount);
        }
        catch (Exception)
        {
            output.WriteLine(environment.ReadLogs());
            throw;
        }
        finally
        {
            servers.Pods.ReadyAfter = TimeSpan.Zero;
            output.WriteLine(campaign.ToString());
        }
    }

    private static async Task RunRoundAsync(
        Campaign campaign,
        CrashEnvironment environment,
        PlatformScenario scenario,
        Dictionary<string, ProductProcess> workers,
        int retentionHours
    )
    {
        var restarts = campaign.Random.Next(1, 5);
        // Slow the pods down so that the kill happens during the rolling restart. The delay is removed after the
        // takeover.
        environment.Servers.Pods.ReadyAfter = TimeSpan.FromSeconds(3);
        await scenario.ConfigureAsync(retentionHours);
        var victim = await Eventually.GetAsync(
            () => FindActiveWorkerAsync(environment, restarts),
            $"a worker to restart {restarts} nodes",
            ConvergenceTimeout
        );
        await workers[victim].KillAsync();
        var killed = Stopwatch.GetTimestamp();
        var successor = await Eventually.GetAsync(
            () => FindSuccessorAsync(environment, victim),
            "the other worker to take over",
            ConvergenceTimeout
        );
        var takeoverTime = Stopwatch.GetElapsedTime(killed);
        environment.Servers.Pods.ReadyAfter = TimeSpan.Zero;
        await environment.ConvergeAsync(scenario.FindPendingAsync, ConvergenceTimeout);
        campaign.AddRow(
            victim,
            restarts,
            successor,
            (long)takeoverTime.TotalMilliseconds,
            (long)Stopwatch.GetElapsedTime(killed).TotalMilliseconds
        );
        (workers[victim] = environment.CreateWorker(victim)).Start();
    }

    /// <summary>
    /// Returns the worker that is applying the newest commit, once it has restarted the given number of nodes.
    /// </summary>
    private static async Task<string?> FindActiveWorkerAsync(CrashEnvironment environment, int restarts) =>
        await FindNewestChangeAsync(environment) is { Progress.Data: PlatformEvent.ChangeProgressed progress } change
        && progress.Done >= restarts
            ? WorkerOf(change)
            : null;

    private static async Task<string?> FindSuccessorAsync(CrashEnvironment environment, string victim) =>
        await FindNewestChangeAsync(environment) is { } change && WorkerOf(change) is var worker && worker != victim
            ? worker
            : null;

    private static async Task<ChangeHistory?> FindNewestChangeAsync(CrashEnvironment environment) =>
        (await environment.AuditLog.ReadProjectionAsync()).Changes.Values.FirstOrDefault(change =>
            change.Requested?.Data is PlatformEvent.ChangeRequested request
            && request.Cause.Commit.Sha == environment.Head
        );

    private static string? WorkerOf(ChangeHistory change) =>
        change.Started.LastOrDefault()?.Data is PlatformEvent.ChangeStarted started ? started.Worker : null;
}
