using GitOpsKafka.Cli.Simulation.Kubernetes;
using GitOpsKafka.Core.Kinds.Groups;
using GitOpsKafka.Tests.Simulation.Generated.Crashes.Injection;
using GitOpsKafka.Tests.Support.Generated;
using static GitOpsKafka.Tests.Simulation.Groups.GroupPlatform;

namespace GitOpsKafka.Tests.Simulation.Groups;

/// <summary>Crashes the worker before and after the writes of a reset.</summary>
public sealed class ResetCrashTests(ITestOutputHelper output)
{
    private static readonly Lazy<List<ProcessWrite>> Writes = new(RecordWrites);

    private static ProcessWrite TheMove => Writes.Value.Last(write => write.Operation == "set-group-offsets");

    /// <param name="consumed">The offsets that a consumer commits while the worker is down.</param>
    [Theory]
    [InlineData]
    [InlineData(50L, 50L, 50L)]
    [InlineData(70L)]
    public void Reset_moves_the_group_once_unless_it_is_reported_as_unconfirmed(params long[] consumed)
    {
        var faults = Writes
            .Value.Where(write => CampaignSettings.IsSoak || IsOfReset(write))
            .SelectMany(write => new Fault[] { new Fault.CrashBefore(write), new Fault.CrashAfter(write) })
            .ToList();

        output.WriteLine($"{faults.Count} crashes at {string.Join(", ", Writes.Value)}");
        Assert.InRange(faults.Count, 8, 100);
        Assert.All(faults, fault => Run(async group =>
            {
                await CrashAsync(group, fault, () => group.Consume(consumed));

                var isUnconfirmed = group.Result!.State == ResetState.Unconfirmed;
                Assert.True(!isUnconfirmed || consumed.Length == 3, "an untouched partition shows the result");
                Assert.InRange(group.Moves, isUnconfirmed ? 0 : 1, 1);
                Assert.Equal(isUnconfirmed ? "ResetUnconfirmed" : "GroupReady", group.Reason);
                var previous = group.Result.Previous![0].Offsets!;
                Assert.EndsWith($"0: {previous["0"]} → 0, 1: 50 → 0, 2: 50 → 0", group.AuditedMoves.Single());
            }));
    }

    [Fact]
    public void Unconfirmed_reset_is_neither_repeated_nor_requested_again() =>
        Run(async group =>
        {
            await CrashAsync(group, new Fault.CrashAfter(TheMove), () => group.Consume(50, 50, 50));
            var requests = group.Requests;

            await group.Platform.WaitAsync(TimeSpan.FromMinutes(30));

            Assert.Equal(("ResetUnconfirmed", "50 50 50", requests), (group.Reason, group.Offsets, group.Requests));
        });

    [Fact]
    public void Interrupted_reset_is_audited_although_a_new_reset_replaces_it() =>
        Run(async group =>
        {
            await CrashAsync(
                group,
                new Fault.CrashAfter(TheMove),
                () => group.Platform.Environment.LateKind = KafkaGroup.KindName,
                async () =>
                {
                    await group.PushAsync(Reset("second", to: "latest"));
                    await group.Platform.WaitAsync(TimeSpan.FromMinutes(1));
                    group.Platform.Kill(ControlledProcess.Worker);
                    await group.Platform.WaitAsync(TimeSpan.FromSeconds(1));
                    group.Platform.Environment.LateKind = null;
                }
            );

            Assert.Collection(
                group.AuditedMoves,
                first => Assert.EndsWith("2: 50 → 0", first),
                second => Assert.EndsWith("2: 0 → 100", second)
            );
        });

    [Fact]
    public void Edit_of_a_reset_that_Kafka_has_applied_is_reported_as_reused() =>
        Run(async group =>
        {
            await CrashAndPushAsync(group, new Fault.CrashAfter(TheMove), Reset("first", to: "latest"));

            Assert.Equal(("0 0 0", 1, "ResetIdReused"), (group.Offsets, group.Moves, group.Reason));
            Assert.Null(group.Result);
        });

    [Fact]
    public void Edit_of_a_running_reset_that_has_not_reached_Kafka_replaces_it() =>
        Run(async group =>
        {
            await CrashAndPushAsync(group, new Fault.CrashBefore(TheMove), Reset("first", to: "latest"));

            Assert.Equal(("100 100 100", 1, "GroupReady"), (group.Offsets, group.Moves, group.Reason));
        });

    [Theory]
    [InlineData(true, "Succeeded")]
    [InlineData(false, "Withdrawn")]
    public void Running_reset_that_is_removed_gets_the_result_that_Kafka_shows(bool hasArrived, string result) =>
        Run(async group =>
        {
            Fault fault = hasArrived ? new Fault.CrashAfter(TheMove) : new Fault.CrashBefore(TheMove);

            await CrashAndPushAsync(group, fault, spec: "");
            await group.Platform.WaitAsync(TimeSpan.FromMinutes(5));

            Assert.Equal(result, group.Platform.Events.OfType<PlatformEvent.OperationDecided>().Last().Decision);
            Assert.Equal(hasArrived ? "0 0 0" : "50 50 50", group.Offsets);
        });

    /// <summary>Kafka stores the other topics of a commit if the worker may not read one of them.</summary>
    [Fact]
    public void Reset_that_reached_only_some_partitions_is_unconfirmed()
    {
        OffsetMove[] moves = [new("allowed", 0, From: 5, To: 0), new("denied", 0, From: null, To: 0)];
        var started = new ResetRecord("first", [.. moves], IsShareGroup: false);
        var stored = new Dictionary<PartitionId, StoredOffset>
        {
            [moves[0].Id] = new(0, ResetEvidence.AppliedMark(started.Id)),
        };

        Assert.Equal(ResetState.Unconfirmed, ResetEvidence.Of(started, new GroupPosition(HasMembers: false, stored)));
    }

    [Fact]
    public void Untouched_topic_does_not_show_that_the_other_topics_were_not_reset()
    {
        OffsetMove[] moves = [new("allowed", 0, From: 5, To: 0), new("denied", 0, From: null, To: 0)];
        var started = new ResetRecord("first", [.. moves], IsShareGroup: false);
        var consumed = new Dictionary<PartitionId, StoredOffset> { [moves[0].Id] = new(3, null) };

        Assert.Equal(ResetState.Unconfirmed, ResetEvidence.Of(started, new GroupPosition(HasMembers: false, consumed)));
    }

    [Theory]
    [InlineData(true, "Succeeded")]
    [InlineData(false, "Canceled")]
    public void Cancellation_waits_for_a_write_that_may_be_on_its_way(bool arrives, string result) =>
        Run(async group =>
        {
            var api = group.Platform.Environment.Kubernetes;

            await CrashAsync(group, new Fault.CrashBefore(TheMove), Cancel, DeliverAsync);

            await group.Platform.WaitAsync(TimeSpan.FromMinutes(5));
            Assert.Equal(result, group.Platform.Events.OfType<PlatformEvent.OperationDecided>().Last().Decision);
            Assert.Equal(arrives ? "0 0 0" : "50 50 50", group.Offsets);

            void Cancel() =>
                api.Verbs.Update(
                    api.Store.List(ResourceType.KafkaOperations, null).Items.Single().Key,
                    new WriteRequest("kubectl-annotate", "", SimulatedUser.Person),
                    json => json["metadata"]!["annotations"] = new JsonObject { ["gitopskafka.io/cancel"] = "true" }
                );

            Task DeliverAsync()
            {
                var moved = new StoredOffset(0, ResetEvidence.AppliedMark("first"));
                var offsets = Enumerable.Range(0, 3).ToDictionary(number => new PartitionId(Topic, number), _ => moved);
                Assert.True(!arrives || group.Kafka.Groups.TrySetOffsets(Group, offsets));
                return Task.CompletedTask;
            }
        });

    private static bool IsOfReset(ProcessWrite write) =>
        write.Channel == WriteChannel.Kafka || write.Target.Contains("group-reset-", StringComparison.Ordinal);

    private static List<ProcessWrite> RecordWrites()
    {
        List<ProcessWrite> writes = [];
        Run(async group =>
        {
            var faults = new TargetedFaults(group.Platform.Environment);
            group.Platform.DecoratePorts = faults.Decorate;
            await group.CommitAsync(spec: null);
            faults.Arm(null);
            await group.CommitAsync(Reset("first"));
            writes.AddRange(
                faults.Writes.Select(found => found.Write).Where(write => write.Process == ControlledProcess.Worker)
            );
        });
        return writes;
    }

    /// <summary>Pushes another spec before a worker can continue the change that has crashed.</summary>
    private static Task CrashAndPushAsync(GroupPlatform group, Fault fault, string spec) =>
        CrashAsync(
            group,
            fault,
            () => group.Platform.Environment.LateKind = KafkaGroup.KindName,
            async () =>
            {
                await group.PushAsync(spec);
                await group.Platform.WaitAsync(TimeSpan.FromMinutes(1));
                group.Platform.Environment.LateKind = null;
                await group.Platform.WaitAsync(TimeSpan.FromMinutes(1));
            }
        );

    /// <param name="beforeRestart">Runs before the next worker sends its first request.</param>
    /// <param name="afterRestart">Runs before the wait for the platform to come to rest.</param>
    private static async Task CrashAsync(
        GroupPlatform group,
        Fault fault,
        Action beforeRestart,
        Func<Task>? afterRestart = null
    )
    {
        var faults = new TargetedFaults(group.Platform.Environment);
        var hasRestarted = false;
        group.Platform.DecoratePorts = (process, incarnation, ports) =>
        {
            if (faults.VersionAtTrigger is not null && !hasRestarted)
            {
                hasRestarted = true;
                beforeRestart();
            }

            return faults.Decorate(process, incarnation, ports);
        };
        await group.CommitAsync(spec: null);
        faults.Arm(fault);
        await group.PushAsync(Reset("first"));
        await group.Platform.WaitAsync(TimeSpan.FromMinutes(1));
        Assert.True(hasRestarted, "the worker did not crash");
        await (afterRestart?.Invoke() ?? Task.CompletedTask);
        Assert.True(await group.Platform.SettleAsync(), "the platform does not come to rest");
    }
}
