using System.Text.RegularExpressions;
using GitOpsKafka.Backup.Storage;
using GitOpsKafka.Core.BackupProtocol;
using GitOpsKafka.Tests.Support.Backups;

namespace GitOpsKafka.Tests.Unit.Cli;

public sealed class BackupCommandTests : IDisposable
{
    private readonly CliHarness _harness = new();

    [Fact]
    public async Task List_shows_the_latest_checkpoints_the_gaps_and_the_recoverable_range()
    {
        await CreateAsync();

        var result = await _harness.RunAsync("backup", "list", "--from", "backup", "--limit", "2");

        Assert.Equal(0, result.Code);
        Assert.Equal(
            """
            CHECKPOINT   TIME                   COMMIT     STATE        TOPICS   RECORDS   SIZE   TOTAL RECORDS   TOTAL SIZE
            2            2026-03-01T12:01:00Z   4f2a91c0   complete     1        0         0 B    5               N B
            3            2026-03-01T12:02:00Z   <none>     incomplete   1        0         0 B    5               N B

            """,
            WithoutSizes(result.Output)
        );
        Assert.Equal(
            """
            warning: Kafka deleted offsets 3 to 8 of partition 0 of orders before the backup copied them
            2 of 3 checkpoints, recoverable from 2026-03-01T12:00:00Z to 2026-03-01T12:01:00Z

            """,
            result.Error
        );
    }

    [Fact]
    public async Task List_shows_until_when_a_deleted_topic_can_be_restored()
    {
        await CreateAsync();

        var result = await _harness.RunAsync("backup", "list", "--from", "backup", "--topics");

        Assert.Equal(
            """
            TOPIC      ID              FIRST                      LAST                       STATE     RECORDS   SIZE
            orders     id-orders-1     1 (2026-03-01T12:00:00Z)   2 (2026-03-01T12:01:00Z)   current   3         N B
            payments   id-payments-1   1 (2026-03-01T12:00:00Z)   1 (2026-03-01T12:00:00Z)   removed   2         N B

            """,
            WithoutSizes(result.Output)
        );
    }

    [Fact]
    public async Task List_reads_the_copy_of_a_damaged_checkpoint_with_a_warning()
    {
        await CreateAsync();
        _harness.Write("backup/checkpoints/000000000002", "");

        var result = await _harness.RunAsync("backup", "list", "--from", "backup", "-o", "json");

        var json = JsonElement.Parse(result.Output);
        Assert.Equal(1, result.Code);
        Assert.Equal(2, json.GetProperty("lastRecoverablePoint").GetProperty("sequence").GetInt32());
        Assert.Equal(5, json.GetProperty("checkpoints")[0].GetProperty("records").GetInt32());
        Assert.Contains("checkpoints/000000000002 is corrupt", result.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Verify_reads_an_encrypted_backup_only_with_its_key()
    {
        await CreateAsync(isEncrypted: true);
        _harness.Write("backup.key", SampleBackup.KeyText);

        var without = await _harness.RunAsync("backup", "verify", "--from", "backup");
        var result = await _harness.RunAsync(
            "backup",
            "verify",
            "--from",
            "backup",
            "--encryption-key-file",
            "backup.key"
        );

        Assert.Equal(2, without.Code);
        Assert.Contains($"is encrypted with the key {SampleBackup.Key.Id}", without.Error, StringComparison.Ordinal);
        Assert.Equal((0, ""), (result.Code, result.Output));
        Assert.EndsWith("records read: 5): intact\n", result.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Verify_names_a_missing_pack_and_its_topics()
    {
        await CreateAsync();
        var pack = Directory.GetFiles(Path.Combine(_harness.Folder, "backup/packs")).Single();
        File.Delete(pack);

        var text = await _harness.RunAsync("backup", "verify", "--from", "backup", "--quick");
        var json = await _harness.RunAsync("backup", "verify", "--from", "backup", "-o", "json");

        var key = $"packs/{Path.GetFileName(pack)}";
        Assert.Equal(1, text.Code);
        Assert.StartsWith($"{key} is missing; it affects orders, payments\n", text.Output, StringComparison.Ordinal);
        Assert.Matches($"orders +0 +0 to 2 +unknown +{key}\npayments +0 +0 to 1 +unknown +{key}\n", text.Output);
        Assert.False(JsonElement.Parse(json.Output).GetProperty("intact").GetBoolean());
        Assert.Equal(key, JsonElement.Parse(json.Output).GetProperty("findings")[0].GetProperty("key").GetString());
    }

    [Theory]
    [InlineData("no backup is specified")]
    [InlineData("no such folder", "--from", "gone")]
    [InlineData("contains no backup", "--from", ".")]
    [InlineData("expected s3://BUCKET/PREFIX or a folder", "--from", "gs://backups")]
    [InlineData("without a server or credentials", "--from", "s3://admin:hunter2@backups", "--endpoint", "none")]
    [InlineData("--region needs a bucket", "--from", ".", "--region", "eu-west-1")]
    [InlineData("--encryption-key-file: no such file", "--from", ".", "--encryption-key-file", "hunter2")]
    [InlineData("--limit must not be negative", "--from", ".", "--limit", "-1")]
    public async Task Invalid_flags_are_reported_without_secrets(string expected, params string[] flags)
    {
        var result = await _harness.RunAsync(["backup", "list", .. flags]);

        Assert.Equal(2, result.Code);
        Assert.Contains(expected, result.Error, StringComparison.Ordinal);
        Assert.DoesNotContain("hunter2", result.Error, StringComparison.Ordinal);
    }

    public void Dispose() => _harness.Dispose();

    private static string WithoutSizes(string table) => Regex.Replace(table, "[1-9][0-9]* B", "N B");

    private async Task CreateAsync(bool isEncrypted = false)
    {
        using var store = new VolumeObjectStore(Path.Combine(_harness.Folder, "backup"), _harness.Time);
        var backup = await SampleBackup.CreateAsync(store, isEncrypted);
        backup.CreateTopic("orders");
        backup.CreateTopic("payments");
        backup.Produce("orders", 3);
        backup.Produce("payments", 2);
        await backup.CommitAsync();
        backup.Topics.Remove("payments");
        var gap = new BackupGap("orders", 0, 3, 9, SampleBackup.Start);
        await backup.CommitAsync(draft => draft with { Commit = "4f2a91c0d3e5", Gaps = [gap] });
        await backup.CommitAsync(draft => draft with { IsComplete = false });
    }
}
