using GitOpsKafka.Backup;
using GitOpsKafka.Backup.Format.Checkpoints;
using GitOpsKafka.Backup.Restore;
using GitOpsKafka.Backup.Restore.Journal;
using GitOpsKafka.Core.BackupProtocol;
using GitOpsKafka.Tests.Support.Backups;

namespace GitOpsKafka.Tests.Unit.Backups.Restore;

public sealed class RestorePlannerTests
{
    private static readonly RestoreSettings Everything = new() { Id = "undo" };
    private static readonly RestoreSettings Both = Everything with { Topics = new() { Include = ["*", "payments"] } };

    [Fact]
    public async Task Without_a_point_a_deleted_topic_stays_deleted()
    {
        var plan = await PlanAsync(await CreateHistoryAsync(), Everything);

        Assert.Equal(["orders 3: 6"], Describe(plan));
        Assert.Contains("not restored: payments. To restore one, include", Assert.Single(plan.Warnings));
    }

    [Fact]
    public Task Pattern_that_matches_only_deleted_topics_asks_for_their_names() =>
        AssertInvalidAsync(Everything with { Topics = new() { Include = ["pay*"] } }, "not restored: payments.");

    [Fact]
    public async Task Without_a_point_a_named_topic_has_its_last_complete_checkpoint()
    {
        var plan = await PlanAsync(await CreateHistoryAsync(), Both);

        Assert.Equal(["orders 3: 6", "payments 2: 4"], Describe(plan));
        Assert.Equal(3, plan.Checkpoint.Sequence);
        Assert.StartsWith("Topic payments is not in the last checkpoint", Assert.Single(plan.Warnings));
    }

    [Theory]
    [InlineData("2026-03-01T12:00:59Z", null, null, "orders 1: 2", "payments 1: 4")]
    [InlineData("2026-03-01T12:01:00Z", null, null, "orders 2: 4", "payments 2: 4")]
    [InlineData("2026-03-01T12:03:30Z", null, null, "orders 3: 6")]
    [InlineData(null, 1L, null, "orders 1: 2", "payments 1: 4")]
    [InlineData(null, null, "AB12", "orders 1: 2", "payments 1: 4")]
    [InlineData(null, null, "ab34", "orders 3: 6", "payments 2: 4")]
    public async Task Point_selects_a_complete_checkpoint(
        string? time,
        long? checkpoint,
        string? commit,
        params string[] expected
    )
    {
        var plan = await PlanAsync(await CreateHistoryAsync(), At(time, checkpoint, commit));

        Assert.Equal(expected, Describe(plan));
    }

    [Theory]
    [InlineData("2026-03-01T11:59:59Z", null, null, "from checkpoint 1 (2026-03-01T12:00:00Z) to checkpoint 3 (")]
    [InlineData("2027-01-01T00:00:00Z", null, null, "which is in the future")]
    [InlineData(null, 4L, null, "checkpoint 4, which is incomplete")]
    [InlineData(null, 9L, null, "has no checkpoint 9. Its recovery points range from checkpoint 1")]
    [InlineData(null, null, "ab", "Commit ab is ambiguous. Use one of ab34ef, ab12cd.")]
    [InlineData(null, null, "ff", "Its newest commits are ab34ef, ab12cd.")]
    [InlineData(null, 1L, "ab12", "Set only one of")]
    public async Task Point_outside_the_backup_names_what_is_available(
        string? time,
        long? checkpoint,
        string? commit,
        string message
    ) => await AssertInvalidAsync(At(time, checkpoint, commit), message);

    [Theory]
    [InlineData("has no topic ordres. It has orders, payments.", "payments", "ordres")]
    [InlineData("has no topic that matches the selection. It has orders, payments.", "audit.*")]
    public async Task Selection_that_matches_nothing_names_the_topics(string message, params string[] include) =>
        await AssertInvalidAsync(Everything with { Topics = new() { Include = include } }, message);

    [Theory]
    [InlineData("orders", "payments", "Topics orders and payments would both be restored as payments")]
    [InlineData("*", "restored", "would both be restored as restored")]
    [InlineData("orders", "new orders", "cannot be restored as \"new orders\"")]
    [InlineData("orders", "..", "cannot be restored as \"..\"")]
    [InlineData("orders", "orders.*", "cannot be restored as \"orders.*\"")]
    [InlineData("orders", "__consumer_offsets", "internal topic")]
    [InlineData("orders", "__gitopskafka_canary", "topic of the canary")]
    [InlineData("*", "gitopskafka-drill.*", "drills delete topics")]
    [InlineData("*r*", "*", "several asterisks")]
    [InlineData("ordres", "restored", "matches none of the selected topics, which are orders, payments")]
    public async Task Invalid_rename_is_rejected(string from, string to, string message) =>
        await AssertInvalidAsync(Both with { Rename = [new() { From = from, To = to }] }, message);

    [Fact]
    public async Task Names_that_differ_only_in_dots_and_underscores_collide() =>
        await AssertInvalidAsync(
            Both with
            {
                Rename = [new() { From = "orders", To = "shop.v1" }, new() { From = "payments", To = "shop_v1" }],
            },
            "differ only in dots and underscores"
        );

    [Fact]
    public async Task Backup_without_a_complete_checkpoint_is_not_found()
    {
        var backup = await SampleBackup.CreateAsync(new MemoryObjectStore());
        await backup.CommitAsync(checkpoint => checkpoint with { IsComplete = false });

        var failure = await Assert.ThrowsAsync<BackupException>(() => PlanAsync(backup, Everything));

        Assert.Equal(BackupReasons.BackupNotFound, failure.Reason);
    }

    [Fact]
    public async Task Recreated_topic_points_to_the_checkpoint_of_the_earlier_one()
    {
        var backup = await CreateHistoryAsync();
        CreateTopic(backup, "payments");
        await backup.CommitAsync();

        var plan = await PlanAsync(backup, Everything with { Topics = new() { Include = ["pay*"] } });

        Assert.Equal(["payments 5: 0"], Describe(plan));
        Assert.EndsWith("To restore the earlier topic instead, choose checkpoint 2.", Assert.Single(plan.Warnings));
    }

    [Theory]
    [InlineData("empty", "payments", "is empty")]
    [InlineData("running", "*", "is from an unfinished restore")]
    [InlineData("canceled", "*", "is from an unfinished restore")]
    public async Task Placeholder_of_a_deleted_topic_needs_an_explicit_point(
        string state,
        string include,
        string problem
    )
    {
        var backup = await CreateHistoryAsync();
        CreateTopic(backup, "payments");
        var topic = backup.Topics["payments"];
        if (state == "running")
            backup.Topics["payments"] = topic with
            {
                Configuration = TopicConfigs.WithOverlay(topic.Configuration, null),
            };
        if (state == "canceled")
            await new RestoreJournal(backup.Repository, "first").AddAbandonedTopicsAsync([topic.Id], default);
        backup.Produce("payments", state == "empty" ? 0 : 1);
        await backup.CommitAsync();
        var settings = Everything with { Topics = new() { Include = [include] } };

        var failure = await Assert.ThrowsAsync<BackupException>(() => PlanAsync(backup, settings));

        Assert.EndsWith(
            $"{problem}. Choose checkpoint 2 for the earlier topic, or 5 for the newest one.",
            failure.Message
        );
        Assert.Contains(
            "payments 2: 4",
            Describe(await PlanAsync(backup, settings with { Point = new() { Checkpoint = 2 } }))
        );
        Assert.Equal(
            5,
            (await PlanAsync(backup, settings with { Point = new() { Checkpoint = 5 } })).Checkpoint.Sequence
        );
    }

    [Fact]
    public async Task Plan_reports_groups_gaps_and_unavailable_partitions()
    {
        var backup = await SampleBackup.CreateAsync(new MemoryObjectStore());
        CreateTopic(backup, "orders", partitions: 2);
        backup.Produce("orders", 3, partition: 1);
        backup.Update("orders", 0, state => state with { IsUnavailable = true });
        var gap = new BackupGap("orders", 0, 3, 9, SampleBackup.Start);
        await backup.CommitAsync(checkpoint =>
            checkpoint with
            {
                Gaps = [gap],
                Groups = [new("billing", [new("orders", 1, 2)]), new("test-1", [new("orders", 1, 1)])],
            }
        );

        var plan = await PlanAsync(backup, Everything with { Groups = new() { Exclude = ["test-*"] } });

        var topic = Assert.Single(plan.Topics);
        Assert.Equal([0, 3], topic.RecordsByPartition);
        Assert.InRange(topic.Bytes, 3 * 20, 3 * 40);
        Assert.Equal([gap], topic.Gaps);
        Assert.Equal(["billing"], plan.Groups);
        Assert.Collection(
            plan.Warnings,
            warning => Assert.Contains("offsets 3 to 8 of partition 0 before", warning),
            warning => Assert.EndsWith("unavailable at checkpoint 1: 0.", warning)
        );
    }

    [Theory]
    [InlineData("", "", 1)]
    [InlineData("retention.ms", "86400000", 2)]
    [InlineData("retention.ms", "-1", 0)]
    [InlineData("retention.bytes", "0", 4)]
    [InlineData("cleanup.policy", "compact", 0)]
    public async Task Plan_estimates_what_retention_deletes(string key, string value, long expected)
    {
        var backup = await SampleBackup.CreateAsync(new MemoryObjectStore());
        backup.BlockLength = 1;
        backup.CreateTopic("orders");
        backup.Topics["orders"] = backup.Topics["orders"] with
        {
            Configuration = new Dictionary<string, string> { [key] = value },
        };

        // The last record is old, but the one before it keeps it in the log.
        int[] agesInDays = [30, 3, 0, 30];
        foreach (var (offset, age) in agesInDays.Index())
        {
            var timestamp = SampleBackup.Start.AddDays(-age).ToUnixTimeMilliseconds();
            backup.Add("orders", 0, SampleRecord.At(offset) with { Timestamp = timestamp });
        }

        await backup.CommitAsync();
        var plan = await PlanAsync(backup, Everything);

        Assert.Equal(expected, plan.Topics[0].ExpiringRecords);
        var warnings = RestorePlanner.WithoutTarget(plan, backup.Time.GetUtcNow()).Warnings;
        Assert.Equal(expected > 0, warnings.Any(text => text.Contains($"about {expected} of the 4 records")));
    }

    [Fact]
    public async Task Records_that_Kafka_had_deleted_are_restored_only_from_an_earlier_point()
    {
        var backup = await SampleBackup.CreateAsync(new MemoryObjectStore());
        CreateTopic(backup, "orders");
        backup.Produce("orders", 5);
        await backup.CommitAsync();
        backup.Update("orders", 0, state => state with { LogStartOffset = 5 });
        await backup.CommitAsync();

        var latest = await PlanAsync(backup, Everything);

        Assert.Equal(0, latest.Records);
        Assert.EndsWith("choose an earlier point.", Assert.Single(latest.Warnings));
        Assert.Equal(5, (await PlanAsync(backup, At(null, 1, null))).Records);
    }

    [Fact]
    public async Task Schema_topic_accompanies_any_selection_and_keeps_its_name()
    {
        var backup = await CreateHistoryAsync();
        CreateTopic(backup, "_schemas");
        backup.Topics["_schemas"] = backup.Topics["_schemas"] with { IsSchemaTopic = true };
        await backup.CommitAsync();
        var orders = Everything with
        {
            Topics = new() { Include = ["orders"] },
            Rename = [new() { From = "*", To = "copy.*" }],
        };

        Assert.Equal(["_schemas", "copy.orders"], await TargetsAsync(orders));
        Assert.Equal(["copy.orders"], await TargetsAsync(orders with { Schemas = false }));
        Assert.Equal(
            ["copy.orders"],
            await TargetsAsync(orders with { Topics = orders.Topics with { Exclude = ["_*"] } })
        );
        Assert.Equal(["orders", "payments"], await TargetsAsync(Both with { Schemas = false }));
        Assert.Equal(
            ["_old", "orders"],
            await TargetsAsync(orders with { Rename = [new() { From = "_schemas", To = "_old" }] })
        );

        async Task<List<string>> TargetsAsync(RestoreSettings settings) =>
            [.. (await PlanAsync(backup, settings)).Topics.Select(topic => topic.TargetName)];
    }

    [Fact]
    public void Configuration_omits_what_belongs_to_the_source_or_to_an_earlier_restore()
    {
        var own = new Dictionary<string, string>
        {
            ["segment.ms"] = "60000",
            ["leader.replication.throttled.replicas"] = "0:7",
            ["message.format.version"] = "2.8",
        };
        var topic = new TopicState
        {
            Name = "orders",
            Id = "1",
            Partitions = [],
            IsCompacted = true,
            Configuration = TopicConfigs.WithOverlay(own, compression: null),
        };

        Assert.Equal(
            new Dictionary<string, string> { ["segment.ms"] = "60000", ["cleanup.policy"] = "compact" },
            TopicConfigs.FromBackup(topic)
        );
    }

    [Fact]
    public void Fingerprint_is_stable_and_ignores_settings_that_may_change_during_a_restore()
    {
        var changed = Everything with
        {
            ActiveGroups = ActiveGroups.RemoveMembers,
            Fence = false,
            MaxBytesPerSecond = 1,
        };

        Assert.Equal("80ff38426b2512d9", RestoreIds.Fingerprint(changed));
        Assert.NotEqual(RestoreIds.Fingerprint(changed), RestoreIds.Fingerprint(changed with { Acls = true }));
    }

    /// <summary>Checkpoints 1 to 3 are complete and 4 is not. Topic payments is deleted after checkpoint 2.</summary>
    private static async Task<SampleBackup> CreateHistoryAsync()
    {
        var backup = await SampleBackup.CreateAsync(new MemoryObjectStore());
        CreateTopic(backup, "orders");
        CreateTopic(backup, "payments");
        backup.Produce("payments", 4);
        for (var sequence = 1; sequence <= 4; sequence++)
        {
            if (sequence == 3)
                backup.Topics.Remove("payments");
            backup.Produce("orders", 2);
            var commit = sequence == 1 ? "ab12cd" : "ab34ef";
            await backup.CommitAsync(checkpoint => checkpoint with { Commit = commit, IsComplete = sequence < 4 });
        }

        return backup;
    }

    private static void CreateTopic(SampleBackup backup, string name, int partitions = 1)
    {
        backup.CreateTopic(name, partitions);
        backup.Topics[name] = backup.Topics[name] with
        {
            Configuration = new Dictionary<string, string> { ["retention.ms"] = "-1" },
        };
    }

    private static RestoreSettings At(string? time, long? checkpoint, string? commit) =>
        Everything with
        {
            Point = new RestorePoint
            {
                Time = time is null ? null : DateTimeOffset.Parse(time, formatProvider: null),
                Checkpoint = checkpoint,
                Commit = commit,
            },
        };

    private static Task<RestorePlan> PlanAsync(SampleBackup backup, RestoreSettings settings) =>
        RestorePlanner.PlanAsync(backup.Repository, settings, backup.Time.GetUtcNow(), CancellationToken.None);

    private static List<string> Describe(RestorePlan plan) =>
        [.. plan.Topics.Select(topic => $"{topic.Name} {topic.Checkpoint.Sequence}: {topic.Records}")];

    private static async Task AssertInvalidAsync(RestoreSettings settings, string message)
    {
        var backup = await CreateHistoryAsync();

        var failure = await Assert.ThrowsAsync<BackupException>(() => PlanAsync(backup, settings));

        Assert.Equal(BackupReasons.RestoreInvalid, failure.Reason);
        Assert.Contains(message, failure.Message);
    }
}
