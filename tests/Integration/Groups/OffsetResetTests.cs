using GitOpsKafka.Core.Kinds.Groups;
using GitOpsKafka.Tests.Integration.Backups;
using GitOpsKafka.Tests.Integration.Crashes;
using GitOpsKafka.Tests.Integration.ExternalClusters;
using static GitOpsKafka.Tests.Integration.Groups.GroupScenario;

namespace GitOpsKafka.Tests.Integration.Groups;

/// <summary>Resets the offsets of groups from Git, and checks the result with Kafka's own clients.</summary>
[Collection(CrashCollection.Name)]
public sealed class OffsetResetTests(CrashServers servers, ITestOutputHelper output)
{
    /// <summary>The first of these writes marks the previous offsets, and the second one moves them.</summary>
    private const string AfterTheMove = "set-group-offsets 2 after";

    [SkippableFact]
    [Trait("Category", "Soak")]
    public Task Reset_runs_once_although_the_worker_is_killed_and_the_resource_is_recreated() =>
        RunAsync(servers, output, "reset-killed", scenario => ResetKillAndRecreateAsync(scenario, AfterTheMove));

    [SkippableFact]
    [Trait("Category", "Soak")]
    public Task Reset_starts_again_if_the_worker_is_killed_just_before_the_move() =>
        RunAsync(servers, output, "reset-restarted", scenario =>
            ResetKillAndRecreateAsync(scenario, "set-group-offsets 2 before")
        );

    [SkippableFact]
    [Trait("Category", "Soak")]
    public async Task Old_Kafka_with_hidden_topics_supports_a_reset_and_rejects_group_configuration()
    {
        var skipReason = servers.SkipReason ?? TestDependencies.Current.KafkaVersionSkipReason("3.9.2");
        Skip.If(skipReason is not null, skipReason);
        await using var broker = await KafkaBroker.StartNewAsync(default, TestDependencies.Current.Kafka("3.9.2"));
        var versions = new OfferedVersions(OfferedVersions.Kafka);
        await using var proxy = RewritingProxy.WithHiddenTopics(broker.BootstrapServers, versions);

        await RunAsync(
            servers,
            output,
            "reset-kafka-3",
            async scenario =>
            {
                await ResetKillAndRecreateAsync(scenario, AfterTheMove);

                await scenario.PushAsync("config: {consumer.session.timeout.ms: 50000}");
                var rejected = await scenario.WaitForAsync("RefusedByKafka");
                Assert.Contains("Kafka 4.0", ReadyOf(rejected)!.Message);
                await scenario.RemoveAsync();
            },
            broker,
            proxy.Address
        );
        Assert.Empty(versions.Violations);
    }

    [SkippableFact]
    [Trait("Category", "Soak")]
    public Task Share_group_receives_the_records_from_the_time_of_its_reset() =>
        RunAsync(servers, output, "reset-share", async scenario =>
        {
            var name = scenario.Name;
            scenario.Environment.CreateWorker().Start();
            await scenario.WaitForClusterAsync();
            await scenario.PushAsync(scenario.Reset("new", "to: latest", isShareGroup: true));
            Assert.Null((await scenario.WaitForAsync("GroupReady")).OffsetReset!.Previous);
            var reset = scenario.Reset("back", $"to: '{scenario.Time}'", isShareGroup: true);

            Assert.Contains("skips up to 0 records and reads up to 10 again", await scenario.PlanAsync(reset));
            await scenario.PushAsync(reset);

            var result = (await scenario.WaitForAsync("GroupReady")).OffsetReset!;
            Assert.Equal(ResetState.Applied, result.State);
            Assert.Equal(EndOffsets, PreviousOf(result));
            Assert.Equal(
                ["0-4", "0-5", "0-6", "0-7", "0-8", "0-9", "1-6", "1-7", "1-8", "1-9"],
                (await scenario.Tools.ConsumeAsync(name, name, count: 10)).Order(StringComparer.Ordinal)
            );

            await scenario.PushAsync(scenario.Reset("wrong-type", "to: earliest"));
            var rejected = await scenario.WaitForAsync("InvalidReset");
            Assert.Contains("is a share group", ReadyOf(rejected)!.Message);
        });

    [SkippableFact]
    [Trait("Category", "Soak")]
    public Task Reset_to_what_Kafka_lacks_moves_nothing_and_can_be_corrected_under_the_same_id() =>
        RunAsync(servers, output, "reset-rejected", async scenario =>
        {
            scenario.Environment.CreateWorker().Start();
            await scenario.CommitAsync();
            await scenario.WaitForClusterAsync();
            (string Reset, string Problem)[] cases =
            [
                (scenario.Reset("one", "offsets: {'0': 2, '1': 11}"), "offset 11 is not in"),
                (scenario.Reset("one", "offsets: {'0': 2, '3': 0}"), "has no partition 3"),
                (scenario.Reset("one", "to: earliest}, {name: typo, to: latest"), "topic typo does not exist"),
                (scenario.Reset("one", "to: earliest", isShareGroup: true), "is not a share group"),
            ];

            foreach (var (reset, problem) in cases)
            {
                var plan = await scenario.PlanAsync(reset);
                Assert.True(plan.Contains(problem, StringComparison.Ordinal), plan);
                await scenario.PushAsync(reset);
                Assert.Contains(problem, ReadyOf(await scenario.WaitForAsync("InvalidReset"))!.Message);
                Assert.Equal(Committed, await scenario.ReadOffsetsAsync());
            }

            await scenario.PushAsync(scenario.Reset("one", "offsets: {'0': 2, '1': 10}"));
            await scenario.WaitForAsync("GroupReady");
            Assert.Equal(new long[] { 2, 10, 1 }, await scenario.ReadOffsetsAsync());
            Assert.Null(await scenario.Kafka.FindTopicAsync("typo"));
        });

    [SkippableFact]
    [Trait("Category", "Soak")]
    public Task Reset_that_comes_with_its_cluster_runs_after_an_approval() =>
        RunAsync(servers, output, "reset-approved", async scenario =>
        {
            // The reconciler reads the reset before a worker can create the cluster.
            await scenario.CommitAsync();
            await scenario.PushAsync(scenario.Reset("INC-4711", $"to: '{scenario.Time}'"));
            await Eventually.TrueAsync(
                async () =>
                    (await scenario.Environment.AuditLog.ReadEventsAsync()).Any(envelope =>
                        envelope.Data is PlatformEvent.RevisionObserved read
                        && read.Commit.Sha == scenario.Environment.Head
                    ),
                "the reconciler to read the commit"
            );
            scenario.Environment.CreateWorker().Start();
            var waiting = ReadyOf(await scenario.WaitForAsync("ApprovalRequired"))!;
            Assert.Equal(Committed, await scenario.ReadOffsetsAsync());

            string[] command =
            [
                Checkout.GetProgramPath("cli"),
                .. waiting.Message.Split("approve it: gitopskafka ")[1].Split(' ')[..5],
                $"--kubeconfig={servers.Plane.KubeconfigPath}",
            ];
            (await ToolRun.RunAsync("dotnet", command, default)).EnsureSuccess();

            await scenario.WaitForAsync("GroupReady");
            Assert.Equal(OffsetsAtTime, await scenario.ReadOffsetsAsync());
            Assert.Contains(await scenario.Environment.AuditLog.ReadEventsAsync(), envelope =>
                envelope.Data is PlatformEvent.OperationDecided { Decision: "Approved" }
            );
        });

    private static async Task ResetKillAndRecreateAsync(GroupScenario scenario, string killAt)
    {
        var reset = scenario.Reset("INC-4711", $"to: '{scenario.Time}'");
        var worker = scenario.Environment.CreateWorker(killAt: killAt);
        worker.Start();
        await scenario.CommitAsync();
        using (var member = scenario.Consume().Member)
        {
            await scenario.WaitForClusterAsync();
            var plan = await scenario.PlanAsync(reset);
            Assert.True(
                plan.Contains(
                    "skips up to 7 records and reads up to 6 again, in 3 partitions; the reset waits",
                    StringComparison.Ordinal
                ),
                plan
            );
            await scenario.PushAsync(reset);
            await scenario.WaitForAsync("GroupActive");
            Assert.Equal(Committed, await scenario.ReadOffsetsAsync());
            member.Close();
        }

        await Eventually.TrueAsync(() => Task.FromResult(!worker.IsRunning), "the worker to be killed");
        Assert.Contains($"set-group-offsets {scenario.Name}", worker.Log);
        Assert.Equal(killAt == AfterTheMove ? OffsetsAtTime : Committed, await scenario.ReadOffsetsAsync());
        scenario.Environment.CreateWorker().Start();
        Assert.Equal(ResetState.Applied, (await scenario.WaitForAsync("GroupReady")).OffsetReset!.State);

        var (resumed, firstOffsets) = scenario.Consume();
        using (resumed)
        {
            Assert.Equal(OffsetsAtTime, firstOffsets);
            resumed.Commit();
            resumed.Close();
        }

        await scenario.RemoveAsync();
        await scenario.PushAsync(reset);
        var result = (await scenario.WaitForAsync("GroupReady")).OffsetReset!;
        Assert.Equal(EndOffsets, await scenario.ReadOffsetsAsync());
        await AssertAuditedOnceAsync(scenario);

        await scenario.PushAsync(ResetOf("undo", JsonSerializer.Serialize(result.Previous, ResourceJson.Options)));
        await scenario.WaitForAsync("GroupReady");
        Assert.Equal(Committed, await scenario.ReadOffsetsAsync());
    }

    private static async Task AssertAuditedOnceAsync(GroupScenario scenario)
    {
        var events = await scenario.Environment.AuditLog.ReadEventsAsync();
        var moves = events
            .Select(envelope => envelope.Data)
            .OfType<PlatformEvent.ChangeApplied>()
            .SelectMany(applied => applied.Effects)
            .Where(effect => effect.Contains("by partition", StringComparison.Ordinal))
            .ToList();

        Assert.StartsWith("offsets of group", Assert.Single(moves));
        Assert.EndsWith("0: 10 → 4, 1: 1 → 6, 2: 1 → 3", moves[0]);
    }

    private static IEnumerable<long> PreviousOf(OffsetResetStatus result) =>
        Assert
            .Single(result.Previous!)
            .Offsets!.OrderBy(entry => entry.Key, StringComparer.Ordinal)
            .Select(entry => entry.Value);
}
