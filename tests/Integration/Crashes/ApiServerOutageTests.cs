using System.Diagnostics;
using System.Net.Http.Json;

namespace GitOpsKafka.Tests.Integration.Crashes;

/// <summary>
/// Kills the API server while changes are in progress. After the restart, the resource versions from which the clients
/// were watching have been compacted.
/// </summary>
[Collection(CrashCollection.Name)]
[Trait("Category", "Soak")]
public sealed class ApiServerOutageTests(CrashServers servers, ITestOutputHelper output)
{
    private static readonly TimeSpan ConvergenceTimeout = TimeSpan.FromMinutes(2);

    [SkippableFact]
    public async Task Changes_in_progress_finish_after_the_api_server_is_killed()
    {
        Skip.If(servers.SkipReason is not null, servers.SkipReason);
        var campaign = new Campaign("API server killed, etcd compacted");
        await using var environment = await CrashEnvironment.BuildAsync(servers, "api-outage");
        await using var pods = new PodCreationCounter(servers.Plane, environment.Name);
        using var kafka = new BrokerTopicReader(servers.Kafka.BootstrapServers);
        var scenario = new PlatformScenario(environment, pods, kafka);
        var (worker, reconciler) = (environment.CreateWorker(), environment.CreateReconciler());
        worker.Start();
        reconciler.Start();
        campaign.AddRow("killed", "converged ms", "events");
        try
        {
            servers.Pods.ReadyAfter = TimeSpan.FromMilliseconds(500);
            await scenario.CreateAsync();
            await RunOutageAsync(campaign, environment, scenario, "during cluster creation", () =>
                pods.Creations.Count > 0
            );
            var before = pods.Creations.Values.Sum();
            await scenario.ConfigureAsync(72);
            await RunOutageAsync(campaign, environment, scenario, "during a rolling restart", () =>
                pods.Creations.Values.Sum() >= before + 2
            );
            Assert.True(worker.IsRunning && reconciler.IsRunning, "a process did not survive the outage");
            await environment.AuditLog.AssertConsistentAsync(producers: 2);
        }
        catch (Exception)
        {
            output.WriteLine(environment.ReadLogs());
            throw;
        }
        finally
        {
            servers.Pods.ReadyAfter = TimeSpan.Zero;
            await servers.Plane.StartApiServerAsync(CancellationToken.None);
            output.WriteLine(campaign.ToString());
        }
    }

    private async Task RunOutageAsync(
        Campaign campaign,
        CrashEnvironment environment,
        PlatformScenario scenario,
        string phase,
        Func<bool> shouldKill
    )
    {
        await Support.Eventually.TrueAsync(
            () => Task.FromResult(shouldKill()),
            $"the moment to kill the API server {phase}"
        );
        await servers.Plane.KillApiServerAsync();
        await CompactAsync();
        await Task.Delay(TimeSpan.FromSeconds(campaign.Random.NextDouble() * 3));
        await servers.Plane.StartApiServerAsync(CancellationToken.None);
        var started = Stopwatch.GetTimestamp();
        await environment.ConvergeAsync(scenario.FindPendingAsync, ConvergenceTimeout);
        await scenario.AssertWrittenOnceAsync();
        campaign.AddRow(
            phase,
            (long)Stopwatch.GetElapsedTime(started).TotalMilliseconds,
            (await environment.AuditLog.ReadRecordsAsync()).Count
        );
    }

    /// <summary>
    /// Discards all older revisions in etcd, so that a watch from such a revision gets status 410 and the client must
    /// list again. Source: https://etcd.io/docs/v3.4/dev-guide/api_grpc_gateway/.
    /// </summary>
    private async Task CompactAsync()
    {
        using var etcd = new HttpClient { BaseAddress = servers.Plane.EtcdServer };
        using var range = await etcd.PostAsJsonAsync("v3/kv/range", new { key = Convert.ToBase64String("/"u8) });
        var revision = JsonElement
            .Parse(await range.EnsureSuccessStatusCode().Content.ReadAsStringAsync())
            .GetProperty("header")
            .GetProperty("revision")
            .GetString();
        using var compaction = await etcd.PostAsJsonAsync("v3/kv/compaction", new { revision, physical = true });
        compaction.EnsureSuccessStatusCode();
    }
}
