using GitOpsKafka.Backup.Format;
using GitOpsKafka.Backup.Restore;
using GitOpsKafka.Backup.Restore.Expiration;
using GitOpsKafka.Core.BackupProtocol;
using GitOpsKafka.Tests.Support.Backups;

namespace GitOpsKafka.Tests.Unit.Backups.Restore;

/// <summary>Tests which losses stop a restore. One block has three records that are 170, 48 and 0 hours old.</summary>
public sealed class RecordLossTests
{
    private const string Week = "retention.ms=604800000";
    private const string Minute = "retention.ms=60000";
    private const string Forever = "retention.ms=-1";

    [Theory]
    [InlineData(Week, Week, 10, false, "up to 3 of the 3")]
    [InlineData(Week, Week, 16 * 60, false, "also exceed the retention of the source")]
    [InlineData(Week, Week, 17 * 60, true, "Checkpoint 1 is from 2026-03-01 12:00:00Z")]
    [InlineData(Week, Week, 30 * 24 * 60, true, "about 3 of the 3")]
    [InlineData(Minute, Minute, 59, false, "about 3 of the 3")]
    [InlineData(Minute, Minute, 61, true, "about 3 of the 3")]
    [InlineData(Minute, Week, 10, false, "up to 3 of the 3")]
    [InlineData(Forever, Week, 0, true, "The source had retention.ms=-1.")]
    [InlineData(null, Week, 0, true, "does not record the retention.ms of the source")]
    [InlineData(Forever, "retention.ms=700000000", 0, false, "expire earlier than in the source")]
    [InlineData($"{Week} segment.ms=2000", $"{Week} segment.ms=1000", 10, true, "The source had segment.ms=2000")]
    [InlineData($"{Week} segment.ms=2000", $"{Week} segment.ms=2000", 10, false, "up to 3 of the 3")]
    [InlineData("cleanup.policy=compact", Week, 0, true, "The source had cleanup.policy=compact")]
    public async Task Expiry_by_age_is_tolerated_only_as_the_continuation_of_the_source(
        string? source,
        string target,
        int minutesLater,
        bool stops,
        string message
    )
    {
        var loss = Assert.Single(await FindAsync(source, target, minutesLater));

        Assert.Equal(stops, loss.NeedsAcceptance);
        Assert.Contains(message, loss.Description);
    }

    [Theory]
    [InlineData(1L, false)]
    [InlineData(2L, true)]
    [InlineData(null, true)]
    public async Task Topic_at_its_size_limit_stops_only_if_it_has_blocks_of_format_1(long? batchesSince, bool stops)
    {
        const string Config = $"{Forever} retention.bytes=40";

        var loss = Assert.Single(await FindAsync(Config, Config, minutesLater: 0, batchesSince));

        Assert.Equal(stops, loss.NeedsAcceptance);
    }

    [Theory]
    [InlineData(20, true)]
    [InlineData(1_048_576, false)]
    public async Task Topic_at_its_size_limit_stops_if_it_fills_a_smaller_segment(int segmentBytes, bool stops)
    {
        const string Config = $"{Forever} retention.bytes=40 segment.bytes=";

        var loss = Assert.Single(await FindAsync($"{Config}1073741824", $"{Config}{segmentBytes}", minutesLater: 0));

        Assert.Equal(stops, loss.NeedsAcceptance);
        Assert.Equal(stops, loss.Description.Contains($"segment.bytes={segmentBytes}"));
    }

    [Theory]
    [InlineData(0, true)]
    [InlineData(86_400_000, false)]
    public async Task Target_that_compacts_sooner_than_the_source_stops(int lagMs, bool stops)
    {
        const string Config = "cleanup.policy=compact min.compaction.lag.ms=";

        var losses = await FindAsync($"{Config}86400000", $"{Config}{lagMs}", minutesLater: 0);

        Assert.Equal(stops, losses.Exists(loss => loss.NeedsAcceptance));
    }

    [Fact]
    public async Task Partition_that_the_source_kept_although_all_its_records_were_too_old_stops()
    {
        var loss = Assert.Single(await FindAsync(Minute, Minute, minutesLater: 0, newestHours: 1));

        Assert.True(loss.NeedsAcceptance);
        Assert.Contains("transaction markers", loss.Description);
    }

    [Theory]
    [InlineData(null, Forever)]
    [InlineData("cleanup.policy=compact", "cleanup.policy=compact")]
    [InlineData("cleanup.policy=compact", Forever)]
    [InlineData(Week, "cleanup.policy=")]
    public async Task Old_backup_loses_nothing_in_a_target_without_retention(string? source, string target) =>
        Assert.Empty(await FindAsync(source, target, minutesLater: 1_000_000));

    [Fact]
    public async Task Old_checkpoint_that_exceeds_a_default_size_limit_suggests_compression()
    {
        var losses = await FindAsync(
            source: null,
            $"{Forever} retention.bytes=40",
            minutesLater: 0,
            batchesSince: null
        );

        Assert.Contains("--compression", Assert.Single(losses).Description);
    }

    [Theory]
    [InlineData("producer", "uncompressed", true)]
    [InlineData("producer", "lz4", true)]
    [InlineData("producer", "zstd", false)]
    [InlineData("lz4", "lz4", false)]
    [InlineData("lz4", "producer", false)]
    public async Task Weaker_codec_under_a_size_limit_stops(string source, string target, bool stops)
    {
        const string Config = $"{Forever} retention.bytes=10000 compression.type=";

        var losses = await FindAsync(Config + source, Config + target, minutesLater: 0);

        Assert.Equal(stops, losses.Exists(loss => loss.NeedsAcceptance));
    }

    [Fact]
    public void Accepting_a_loss_keeps_the_id()
    {
        var settings = new RestoreSettings { Id = "" };

        Assert.Equal(
            RestoreIds.Derive(settings, "a"),
            RestoreIds.Derive(settings with { AcceptRecordLoss = true }, "a")
        );
    }

    private static async Task<List<RecordLoss>> FindAsync(
        string? source,
        string target,
        int minutesLater,
        long? batchesSince = 1,
        int newestHours = 0
    )
    {
        var backup = await SampleBackup.CreateAsync(new MemoryObjectStore());
        backup.CreateTopic("orders");
        backup.Topics["orders"] = backup.Topics["orders"] with { Defaults = source is null ? null : Parse(source) };
        backup.Add("orders", 0, Aged(0, hours: 170), Aged(1, hours: 48), Aged(2, newestHours));
        await backup.CommitAsync(checkpoint => checkpoint with { BatchesSince = batchesSince });

        var now = SampleBackup.Start.AddMinutes(minutesLater);
        var reader = await BackupReader.OpenAsync(backup.Repository, default);
        var plan = await RestorePlanner.PlanAsync(reader, new RestoreSettings { Id = "undo" }, now, default);
        var topic = plan.Topics[0] with { Cleanup = CleanupSettings.KafkaDefaults.With(Parse(target), "the test") };
        return [.. RecordLoss.Find((await RestorePlanner.CountAsync(reader, [topic], now, default))[0], now)];
    }

    private static SampleRecord Aged(long offset, int hours) =>
        SampleRecord.At(offset) with
        {
            Timestamp = SampleBackup.Start.AddHours(-hours).ToUnixTimeMilliseconds(),
        };

    private static Dictionary<string, string> Parse(string config) =>
        config.Split(' ').Select(entry => entry.Split('=')).ToDictionary(parts => parts[0], parts => parts[1]);
}
