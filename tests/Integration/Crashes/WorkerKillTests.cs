using System.Diagnostics;

namespace GitOpsKafka.Tests.Integration.Crashes;

/// <summary>
/// Repeatedly sends SIGKILL to the worker immediately before or after one of its writes, while it applies commits.
/// </summary>
[Collection(CrashCollection.Name)]
public sealed class WorkerKillTests(CrashServers servers, ITestOutputHelper output)
{
    /// <summary>The timeout for one commit, during which the worker may be killed many times.</summary>
    private static readonly TimeSpan ConvergenceTimeout = TimeSpan.FromMinutes(Campaign.IsSoak ? 15 : 3);

    /// <summary>The writes that are most likely to be repeated or lost. See <see cref="SoakKillPoints"/>.</summary>
    private static readonly string[] KillPoints = ["create-topic 1", "publish 3", "apply 1 after", "delete-topic 1"];

    /// <summary>
    /// Each kind of write, in the order in which the commits of <see cref="PushCommitsAsync"/> cause them. A process
    /// reaches "publish 3" when it has finished one change and starts the next. The apply that follows therefore writes
    /// the resource itself, while all of its generated objects are still outdated.
    /// </summary>
    private static readonly string[] SoakKillPoints =
    [
        "publish 2",
        "apply 1",
        "create-topic 1",
        "status 1",
        "apply 4",
        "event 1",
        "publish 3",
        "apply 1 after",
        "apply 2",
        "delete 1",
        "delete 3",
        "publish 3",
        "apply 1 after",
        "add-partitions 1",
        "alter-topic 1",
        "delete-topic 1",
        "delete 1",
    ];

    /// <summary>
    /// The kinds of write for random kill points. Half of the entries match any write, so that rare writes are hit by
    /// chance. The others are the writes that every commit causes.
    /// </summary>
    private static readonly string[] RandomWriteKinds =
    [
        "any",
        "any",
        "any",
        "any",
        "apply",
        "status",
        "event",
        "publish",
    ];

    [SkippableFact]
    [Trait("Category", "Soak")]
    public async Task Worker_killed_before_and_after_its_writes_applies_each_change_exactly_once()
    {
        Skip.If(servers.SkipReason is not null, servers.SkipReason);
        var campaign = new Campaign("worker killed at its writes");
        await using var environment = await CrashEnvironment.BuildAsync(servers, "worker-kills");
        await using var pods = new PodCreationCounter(servers.Plane, environment.Name);
        using var kafka = new BrokerTopicReader(servers.Kafka.BootstrapServers);
        var scenario = new PlatformScenario(environment, pods, kafka);
        environment.CreateReconciler().Start();
        await using var supervisor = new KillSupervisor(
            killAt => environment.CreateWorker(killAt: killAt),
            PlanKillPoints(campaign)
        );
        campaign.AddRow("commit", "kills", "converged ms", "events", "killed");
        try
        {
            await PushCommitsAsync(campaign, environment, scenario, supervisor);
            Assert.Equal(supervisor.PlannedKillPoints, supervisor.Kills.Select(kill => kill.KillPoint));
            var report = await environment.AuditLog.AssertConsistentAsync(producers: 2);
            campaign.AddRow("all", supervisor.Kills.Count, "", report.Records, $"{report.Findings.Length} repeated");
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

    private static IEnumerable<string> PlanKillPoints(Campaign campaign)
    {
        var planned = (Campaign.IsSoak ? SoakKillPoints : KillPoints).Select(write =>
            write.Count(letter => letter == ' ') == 2 ? write : $"{write} {BeforeOrAfter(campaign)}"
        );
        var random = Enumerable
            .Range(0, Campaign.IsSoak ? 100 : 0)
            .Select(_ => RandomWriteKinds[campaign.Random.Next(RandomWriteKinds.Length)])
            .Select(kind => $"{kind} {campaign.Random.Next(1, kind == "any" ? 9 : 3)} {BeforeOrAfter(campaign)}");
        return planned.Concat(random);
    }

    private static string BeforeOrAfter(Campaign campaign) => campaign.Random.Next(2) == 0 ? "before" : "after";

    private static async Task PushCommitsAsync(
        Campaign campaign,
        CrashEnvironment environment,
        PlatformScenario scenario,
        KillSupervisor supervisor
    )
    {
        (string Message, Func<Task> Push)[] commits =
        [
            ("create", () => scenario.CreateAsync()),
            ("scale", () => scenario.ScaleAsync(4)),
            ("config", () => scenario.ConfigureAsync(72)),
            ("upgrade", () => scenario.UpgradeAsync("4.3.1")),
            ("partitions", () => scenario.AddPartitionsAsync(scenario.OrdersTopic, 3)),
            ("retention", () => scenario.SetRetentionAsync(scenario.PaymentsTopic, 3_600_000)),
            ("delete topic", () => scenario.DeleteTopicAsync(scenario.PaymentsTopic)),
        ];
        foreach (var commit in commits)
            await CommitAsync(campaign, environment, scenario, supervisor, commit.Message, commit.Push);
        for (var extra = 0; !supervisor.IsComplete && extra < 150; extra++)
        {
            var (message, push) = CommitThatCauses(
                supervisor.PlannedKillPoints.ElementAtOrDefault(supervisor.Kills.Count)?.Split(' ')[0],
                scenario,
                extra
            ) ?? RandomCommit(campaign, scenario, extra);
            await CommitAsync(campaign, environment, scenario, supervisor, message, push);
        }
    }

    /// <summary>
    /// Returns a commit that causes a write of the given kind. Returns null if every commit causes such a write, or if
    /// no kill is pending.
    /// </summary>
    private static (string Message, Func<Task> Push)? CommitThatCauses(
        string? write,
        PlatformScenario scenario,
        int number
    ) =>
        write switch
        {
            "create-topic" => ("create topic", () => scenario.CreateTopicAsync($"worker-kills.extra-{number}")),
            "add-partitions" => ("partitions", () => scenario.AddPartitionsAsync(scenario.OrdersTopic, 1)),
            "alter-topic" => ("retention", () => scenario.SetRetentionAsync(scenario.OrdersTopic, 1_000_000 + number)),
            "delete-topic" when scenario.Topics.Count > 1 => ("delete topic", () =>
                scenario.DeleteTopicAsync(scenario.Topics.First(topic => topic != scenario.OrdersTopic))
            ),
            "delete-topic" => ("create topic", () => scenario.CreateTopicAsync($"worker-kills.extra-{number}")),
            "delete" => ("config", () => scenario.ConfigureAsync(200 + number)),
            _ => null,
        };

    private static (string Message, Func<Task> Push) RandomCommit(
        Campaign campaign,
        PlatformScenario scenario,
        int number
    ) =>
        campaign.Random.Next(10) switch
        {
            0 => ("scale", () => scenario.ScaleAsync(scenario.Brokers + 1)),
            < 5 => ("config", () => scenario.ConfigureAsync(200 + number)),
            5 => ("retention", () => scenario.SetRetentionAsync(scenario.OrdersTopic, 1_000_000 + number)),
            6 => ("partitions", () => scenario.AddPartitionsAsync(scenario.OrdersTopic, 1)),
            7 when scenario.Topics.Count > 1 => ("delete topic", () =>
                scenario.DeleteTopicAsync(scenario.Topics.First(topic => topic != scenario.OrdersTopic))
            ),
            _ => ("create topic", () => scenario.CreateTopicAsync($"worker-kills.extra-{number}")),
        };

    private static async Task CommitAsync(
        Campaign campaign,
        CrashEnvironment environment,
        PlatformScenario scenario,
        KillSupervisor supervisor,
        string message,
        Func<Task> push
    )
    {
        var (started, previousKills) = (Stopwatch.GetTimestamp(), supervisor.Kills.Count);
        await push();
        await environment.ConvergeAsync(
            () => supervisor.Failure is { } failure ? throw failure : scenario.FindPendingAsync(),
            ConvergenceTimeout
        );
        await scenario.AssertWrittenOnceAsync();
        var kills = supervisor.Kills.Skip(previousKills).ToList();
        campaign.AddRow(
            message,
            kills.Count,
            (long)Stopwatch.GetElapsedTime(started).TotalMilliseconds,
            (await environment.AuditLog.ReadRecordsAsync()).Count,
            string.Join("; ", kills.Select(kill => kill.Location))
        );
    }
}
