using GitOpsKafka.Core.Kinds.Backups;
using GitOpsKafka.Queries.Audit;

namespace GitOpsKafka.Tests.Unit.Queries;

/// <summary>Tests how <c>gitopskafka audit</c> shows checkpoints, drills and restores.</summary>
public sealed class BackupEventTextTests
{
    private static readonly ResourceKey Key = ResourceKey.Of(KafkaBackup.KindName, "streaming", "orders");
    private static readonly DateTimeOffset Time = new(2027, 3, 1, 12, 0, 0, TimeSpan.Zero);

    [Fact]
    public void Checkpoint_shows_its_whole_hash() =>
        Assert.Equal(
            "checkpoint.stored Neutral: checkpoint 7 at 2027-03-01 12:00:00Z, commit 69f74e14, hash "
                + new string('a', 64),
            Show(new PlatformEvent.CheckpointStored(Key, 7, Time, new string('a', 64), "69f74e14ab"))
        );

    [Fact]
    public void Drill_shows_its_recovery_time_or_its_failure()
    {
        var drill = new PlatformEvent.DrillFinished(Key, Time, 7, 1000, 1500, null, null);

        Assert.Equal("drill.finished Success: restored and verified 1000 records of checkpoint 7 in 1.5s", Show(drill));
        Assert.Equal(
            "drill.finished Error: packs/1 is missing [BackupCorrupt]",
            Show(drill with { Reason = "BackupCorrupt", Message = "packs/1 is missing" })
        );
    }

    [Fact]
    public void Restore_shows_its_plan_and_its_result()
    {
        var end = new PlatformEvent.RestoreFinished(Key, "uid-1", 2, 1000, 1, 1500, false, null, null);

        Assert.Equal(
            "restore.started Neutral: 1000 records of 2 topics from checkpoint 7, hash ab12",
            Show(new PlatformEvent.RestoreStarted(Key, "uid-1", 7, "ab12", 2, 1000))
        );
        Assert.Equal(
            "restore.finished Success: restored 1000 records of 2 topics and the offsets of 1 consumer group in 1.5s",
            Show(end)
        );
        Assert.Equal(
            "restore.finished Success: the restore had already completed, so nothing was written",
            Show(end with { WasAlreadyCompleted = true })
        );
        Assert.Equal(
            "restore.finished Error: stop the client [ForeignWrite]",
            Show(end with { Reason = "ForeignWrite", Message = "stop the client" })
        );
    }

    private static string Show(PlatformEvent data) =>
        $"{EventText.ShortType(data)} {EventText.LevelOf(data)}: {EventText.Describe(data)}";
}
