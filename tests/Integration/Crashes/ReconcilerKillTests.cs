using System.Diagnostics;

namespace GitOpsKafka.Tests.Integration.Crashes;

/// <summary>Sends SIGKILL to the reconciler at random moments while commits are being pushed.</summary>
[Collection(CrashCollection.Name)]
public sealed class ReconcilerKillTests(CrashServers servers, ITestOutputHelper output)
{
    private static readonly TimeSpan ConvergenceTimeout = TimeSpan.FromMinutes(2);

    /// <summary>
    /// The maximum time until the kill, measured from the start of the process or from its readiness.
    /// </summary>
    private static readonly TimeSpan MaxLifetime = TimeSpan.FromSeconds(3);

    [SkippableFact]
    [Trait("Category", "Soak")]
    public async Task Reconciler_killed_at_random_loses_no_commit()
    {
        Skip.If(servers.SkipReason is not null, servers.SkipReason);
        var campaign = new Campaign("reconciler killed at random");
        var (kills, commitsPerRun) = Campaign.IsSoak ? (50, 4) : (2, 4);
        await using var environment = await CrashEnvironment.BuildAsync(servers, "reconciler-kills");
        using var kafka = new BrokerTopicReader(servers.Kafka.BootstrapServers);
        var workload = new TopicWorkload(environment, kafka);
        try
        {
            environment.CreateWorker().Start();
            await workload.PushClusterAsync();
            campaign.AddRow("run", "lifetime ms", "killed", "commits pushed");
            for (var run = 0; run < kills; run++)
                await RunAndKillAsync(campaign, environment, workload, run, commitsPerRun);
            await AssertConvergesAsync(campaign, environment, workload, kills);
        }
        catch (Exception)
        {
            output.WriteLine(environment.ReadLogs());
            throw;
        }
        finally
        {
            output.WriteLine(campaign.ToString());
        }
    }

    /// <summary>
    /// Runs one reconciler process. Pushes some commits before it starts and some while it runs, and kills it at a
    /// random moment or at a random write.
    /// </summary>
    private static async Task RunAndKillAsync(
        Campaign campaign,
        CrashEnvironment environment,
        TopicWorkload workload,
        int run,
        int commits
    )
    {
        var random = campaign.Random;
        var killAt =
            random.Next(5) < 2 ? $"publish {random.Next(1, 4)} {(random.Next(2) == 0 ? "before" : "after")}" : null;
        var (killsDuringStartup, lifetime, commitsBeforeStart) = (
            killAt is null && random.Next(3) == 0,
            random.NextDouble() * MaxLifetime,
            random.Next(commits)
        );
        for (var commit = 0; commit < commitsBeforeStart; commit++)
            await workload.PushRandomChangeAsync(random);
        var (reconciler, started) = (environment.CreateReconciler(killAt), Stopwatch.GetTimestamp());
        reconciler.Start();
        while (!killsDuringStartup && reconciler.IsRunning && !await reconciler.IsReadyAsync(CancellationToken.None))
            await Task.Delay(50);
        var killing = Task.Run(async () =>
        {
            await Task.Delay(lifetime);
            await reconciler.KillAsync();
        });
        for (var commit = commitsBeforeStart; commit < commits; commit++)
        {
            await Task.Delay(lifetime / commits);
            await workload.PushRandomChangeAsync(random);
        }

        await killing;
        campaign.AddRow(
            run,
            (long)Stopwatch.GetElapsedTime(started).TotalMilliseconds,
            killAt ?? $"{lifetime.TotalMilliseconds:0} ms after {(killsDuringStartup ? "its start" : "it was ready")}",
            $"{commitsBeforeStart} before, {commits - commitsBeforeStart} during"
        );
    }

    private static async Task AssertConvergesAsync(
        Campaign campaign,
        CrashEnvironment environment,
        TopicWorkload workload,
        int kills
    )
    {
        var started = Stopwatch.GetTimestamp();
        environment.CreateReconciler().Start();
        await environment.ConvergeAsync(workload.FindPendingAsync, ConvergenceTimeout);
        var events = await environment.AuditLog.ReadEventsAsync();
        var report = await environment.AuditLog.AssertConsistentAsync(producers: 2);
        var requests = events.Select(envelope => envelope.Data).OfType<PlatformEvent.ChangeRequested>().ToList();
        AssertRepeatedRequestsHaveSameId(requests);
        workload.AssertRequested(requests);
        campaign.AddRow(
            "converged",
            (long)Stopwatch.GetElapsedTime(started).TotalMilliseconds,
            $"{kills} kills, {workload.CommitCount} commits, "
                + $"{events.Count(envelope => envelope.Data is PlatformEvent.RevisionObserved)} observed"
        );
        campaign.AddRow(
            "events",
            report.Records,
            $"{requests.Count} requests of {requests.Select(request => request.ChangeId).Distinct().Count()} "
                + $"changes, {report.Findings.Length} records repeated"
        );
    }

    /// <summary>
    /// Asserts that a request that is repeated after a crash, for the same commit and resource, has the same change id.
    /// </summary>
    private static void AssertRepeatedRequestsHaveSameId(IEnumerable<PlatformEvent.ChangeRequested> requests)
    {
        foreach (
            var repeated in requests.GroupBy(request =>
                (request.Cause.ActiveCommit.Sha, request.Resource, request.Operation)
            )
        )
            Assert.Single(repeated.Select(request => request.ChangeId).Distinct());
    }
}
