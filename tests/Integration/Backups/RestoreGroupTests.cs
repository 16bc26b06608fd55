using Confluent.Kafka;
using GitOpsKafka.Backup.Format.Checkpoints;
using GitOpsKafka.Backup.Restore;
using GitOpsKafka.Core.BackupProtocol;
using GitOpsKafka.Tests.Support.Backups;
using static GitOpsKafka.Tests.Integration.Backups.RestoreScenario;

namespace GitOpsKafka.Tests.Integration.Backups;

/// <summary>Tests that consumer groups resume at the right record.</summary>
[Collection(SharedCaptureBrokers.Collection)]
public sealed class RestoreGroupTests(SharedCaptureBrokers brokers)
{
    [SkippableTheory]
    [MemberData(nameof(TestedVersions.All), MemberType = typeof(TestedVersions))]
    public async Task Groups_resume_exactly_in_a_renamed_topic_that_does_not_start_at_zero(string version)
    {
        var scenario = await CreateAsync((await brokers.GetAsync(version)).Kafka);
        var target = scenario.Name("restored");
        await scenario.Kafka.CreateTopicAsync(target, 1, "retention.ms=-1", "segment.ms=86400000");
        await scenario.Kafka.ProduceAsync(target, 0, "a", "b", "c");
        await scenario.Kafka.Admin.DeleteRecordsAsync([new TopicPartitionOffset(target, 0, 3)]);
        scenario.AddTopic(scenario.Orders, partitions: 2, "retention.ms=1000");
        long[] offsets = [8, 10, 11, 15, 16, 40];
        scenario.Backup.Add(scenario.Orders, 0, [.. offsets.Select(SampleRecord.At)]);
        scenario.Backup.Update(scenario.Orders, 0, state => state with { LogStartOffset = 10, NextOffset = 42 });
        (long Committed, long? Next)[] groups = [(2, 10), (11, 11), (12, 15), (17, 40), (41, null), (50, null)];
        await scenario.CommitAsync([
            .. groups.Select(group => new GroupState(
                NameOf(group.Committed),
                [new(scenario.Orders, 0, group.Committed)]
            )),
            new(scenario.Billing, [new(scenario.Orders, 1, 7, "stream-time")]),
            new(scenario.Name("excluded"), [new(scenario.Orders, 0, 11)]),
        ]);
        scenario.Settings = scenario.Settings with
        {
            Rename = [new() { From = "orders-*", To = "restored-*" }],
            Groups = new() { Exclude = ["excluded-*"] },
        };

        var report = await scenario.RestoreAsync();

        Assert.Equal(Renumber(offsets[1..].Select(SampleRecord.At), first: 3), scenario.Read(target));
        foreach (var (committed, next) in groups)
        {
            var expected = next is { } offset ? SampleRecord.At(offset).Value : null;
            Assert.Equal(expected, scenario.ReadNext(NameOf(committed), target)?.Value);
        }

        Assert.Equal(
            [new(new PartitionId(target, 1), 0, "stream-time")],
            await scenario.ReadOffsetsAsync(scenario.Billing)
        );
        Assert.Empty(await scenario.ReadOffsetsAsync(scenario.Name("excluded")));
        Assert.Equal(groups.Length + 1, report.Groups);
        Assert.Null(await scenario.Kafka.FindTopicAsync(scenario.Orders));
        await scenario.AssertConfigAsync(target, "retention.ms=-1", "segment.ms=86400000");

        string NameOf(long committed) => scenario.Name($"at-{committed}");
    }

    [SkippableFact]
    public async Task Restore_waits_for_an_active_group_and_never_commits_another_group_twice()
    {
        var scenario = await CreateAsync((await brokers.GetAsync()).Kafka);
        var idle = scenario.Name("idle");
        await scenario.BackUpOrdersAsync(10);
        await scenario.CommitAsync(
            new(scenario.Billing, [new(scenario.Orders, 0, 5)]),
            new(idle, [new(scenario.Orders, 0, 2)])
        );
        using var consumer = await JoinAsync(scenario, GroupProtocol.Classic);

        using (var first = scenario.CreateRunner())
        {
            using var stop = new CancellationTokenSource();
            var run = first.RunAsync(stop.Token);
            var waiting = await Eventually.GetAsync(
                () =>
                    Task.FromResult(first.Report is { Fault.Reason: BackupReasons.GroupActive } report ? report : null),
                "the restore to wait for the group"
            );
            await stop.CancelAsync();
            await Assert.ThrowsAnyAsync<OperationCanceledException>(() => run);

            Assert.Contains($"group {scenario.Billing} has members", waiting.Fault!.Message);
            Assert.Equal(
                (RestorePhase.Committing, 1, true),
                (waiting.Restore!.Phase, waiting.Restore.Groups, waiting.Restore.IsFenced)
            );
        }

        await scenario.Kafka.CommitAsync(idle, scenario.Orders, 0, 9);
        consumer.Close();
        Assert.Equal(2, (await scenario.RestoreAsync()).Groups);
        Assert.Equal(SampleRecord.At(5), scenario.ReadNext(scenario.Billing, scenario.Orders));
        Assert.Equal(SampleRecord.At(9), scenario.ReadNext(idle, scenario.Orders));
    }

    [SkippableFact]
    public async Task Restore_warns_if_it_overwrites_the_offsets_of_a_reset()
    {
        var scenario = await CreateAsync((await brokers.GetAsync()).Kafka);
        var untouched = scenario.Name("untouched");
        await scenario.BackUpOrdersAsync(10);
        await scenario.CommitAsync(
            new(scenario.Billing, [new(scenario.Orders, 0, 5)]),
            new(untouched, [new(scenario.Orders, 0, 2)])
        );
        await scenario.Kafka.CreateTopicAsync(scenario.Orders, 1, "retention.ms=-1");
        await scenario.Kafka.CommitAsync(scenario.Billing, scenario.Orders, 0, 0);

        var report = await scenario.RestoreAsync();

        Assert.Contains($"already had: {scenario.Billing} (was at 0 in {scenario.Orders}-0). If", report.Warnings[0]);
        Assert.Equal(SampleRecord.At(5), scenario.ReadNext(scenario.Billing, scenario.Orders));
    }

    [SkippableFact]
    public async Task Recreated_topic_does_not_rewind_the_group_in_other_topics()
    {
        var scenario = await CreateAsync((await brokers.GetAsync()).Kafka);
        var audit = scenario.Name("audit");
        scenario.AddTopic(audit);
        scenario.Backup.Produce(audit, 10);
        await scenario.BackUpOrdersAsync(10);
        await scenario.CommitAsync(new GroupState(scenario.Billing, [new(scenario.Orders, 0, 5), new(audit, 0, 2)]));
        scenario.Store.Before = (verb, key) =>
            verb == "write" && key.EndsWith("/progress/000000000004", StringComparison.Ordinal)
                ? Task.FromException(RestoreErrors.Invalid("The test has stopped the restore after the commit."))
                : Task.CompletedTask;
        await scenario.FailAsync(BackupReasons.RestoreInvalid);
        scenario.Store.Before = (_, _) => Task.CompletedTask;
        await scenario.Kafka.CommitAsync(scenario.Billing, audit, 0, 9);
        await scenario.Kafka.DeleteTopicAsync(scenario.Orders);

        await scenario.RestoreAsync();

        Assert.Equal(SampleRecord.At(5), scenario.ReadNext(scenario.Billing, scenario.Orders));
        Assert.Equal(SampleRecord.At(9), scenario.ReadNext(scenario.Billing, audit));
    }

    [SkippableTheory]
    [MemberData(nameof(TestedVersions.All), MemberType = typeof(TestedVersions))]
    public Task Members_of_a_classic_group_are_removed(string version) =>
        RemoveMembersAsync(version, GroupProtocol.Classic);

    [SkippableFact]
    public Task Members_with_the_consumer_protocol_are_removed() => RemoveMembersAsync("4.3.1", GroupProtocol.Consumer);

    /// <summary>Joins the group with a subscription to another topic.</summary>
    private static async Task<IConsumer<byte[]?, byte[]?>> JoinAsync(RestoreScenario scenario, GroupProtocol protocol)
    {
        var other = scenario.Name("other");
        await scenario.Kafka.CreateTopicAsync(other);
        await scenario.Kafka.CommitAsync(scenario.Billing, other, 0, 0);
        var consumer = scenario.CreateConsumer(scenario.Billing, protocol);
        consumer.Subscribe(other);
        Assert.True(consumer.Consume(SourceKafka.Timeout).IsPartitionEOF);
        return consumer;
    }

    private async Task RemoveMembersAsync(string version, GroupProtocol protocol)
    {
        var scenario = await CreateAsync((await brokers.GetAsync(version)).Kafka);
        await scenario.BackUpOrdersAsync(10);
        scenario.Settings = scenario.Settings with { ActiveGroups = ActiveGroups.RemoveMembers };
        using var consumer = await JoinAsync(scenario, protocol);
        using var runner = scenario.CreateRunner(rejoinDelay: TimeSpan.FromHours(1));
        using var stop = new CancellationTokenSource();

        var run = runner.RunAsync(stop.Token);
        await Eventually.TrueAsync(
            () => Task.FromResult(run.IsCompleted || runner.Report.Restore!.Groups == 1),
            "the commit"
        );

        Assert.Null(runner.Report.Fault);
        Assert.Equal(2, (await scenario.ReadAclsAsync(scenario.Orders)).Count);
        await stop.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => run);
        await scenario.RestoreAsync();
        Assert.Equal(SampleRecord.At(5), scenario.ReadNext(scenario.Billing, scenario.Orders));
        Assert.Equal(2, (await scenario.ReadOffsetsAsync(scenario.Billing)).Count);
    }
}
