using GitOpsKafka.Backup;
using GitOpsKafka.Backup.Format;
using GitOpsKafka.Core.BackupProtocol;
using GitOpsKafka.Tests.Support.Backups;

namespace GitOpsKafka.Tests.Unit.Backups.Format;

public sealed class BackupWriterTests
{
    private static readonly CancellationToken None = CancellationToken.None;

    private readonly MemoryObjectStore _store = new();

    [Fact]
    public async Task Another_owner_is_rejected_before_anything_is_written()
    {
        await SampleBackup.CreateAsync(_store);
        _store.Before = (verb, key) => verb == "write" ? throw new InvalidOperationException(key) : Task.CompletedTask;

        var error = await Assert.ThrowsAsync<BackupException>(() =>
            BackupRepository.OpenOrCreateAsync(_store, "streaming/production/rebuilt", null, TimeProvider.System, None)
        );

        Assert.Equal(BackupReasons.StorageNotOwned, error.Reason);
        Assert.Contains(SampleBackup.Owner, error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Writer_that_slept_through_the_retention_period_is_fenced()
    {
        var active = await SampleBackup.CreateAsync(_store);
        await active.CommitAsync();
        var paused = await SampleBackup.CreateAsync(_store);
        await active.CommitAsync();
        await active.CommitAsync();
        await active.Retention(minutes: 0).RunAsync(None);

        var error = await Assert.ThrowsAsync<BackupException>(() => paused.CommitAsync());

        Assert.Equal(BackupReasons.StorageNotOwned, error.Reason);
        Assert.Equal([ObjectKeys.Checkpoint(3)], _store.Keys("checkpoints/"));
    }

    [Fact]
    public async Task Retried_write_that_finds_its_own_object_succeeds()
    {
        var backup = await SampleBackup.CreateAsync(_store);

        Assert.True(await backup.Repository.CreateAsync("checkpoints/a", new byte[] { 1 }, None));
        Assert.True(await backup.Repository.CreateAsync("checkpoints/a", new byte[] { 1 }, None));
        Assert.False(await backup.Repository.CreateAsync("checkpoints/a", new byte[] { 2 }, None));
    }

    [Fact]
    public async Task Checkpoint_cannot_run_ahead_of_its_packs()
    {
        var backup = await SampleBackup.CreateAsync(_store);
        backup.CreateTopic("orders");
        backup.Produce("orders", 3);
        var draft = await backup.WritePacksAsync();
        await _store.DeleteAsync(draft.Packs[0].Key, None);

        await Assert.ThrowsAsync<BackupException>(() => backup.Writer.CommitAsync(draft, None));

        Assert.Empty(_store.Keys("checkpoints/"));
    }

    [Fact]
    public async Task Failed_upload_fails_the_round()
    {
        var backup = await SampleBackup.CreateAsync(_store);
        backup.BlockLength = backup.PackLength = 1;
        backup.CreateTopic("orders");
        backup.Produce("orders", 5);
        var writes = 0;
        _store.Before = (_, _) =>
            ++writes == 2 ? throw new BackupException(BackupReasons.StorageFull, "full") : Task.CompletedTask;

        var error = await Assert.ThrowsAsync<BackupException>(() => backup.CommitAsync());

        Assert.Equal(BackupReasons.StorageFull, error.Reason);
        Assert.Empty(_store.Keys("checkpoints/"));
    }

    [Fact]
    public async Task Records_that_were_already_committed_are_rejected()
    {
        var backup = await SampleBackup.CreateAsync(_store);
        backup.CreateTopic("orders");
        backup.Produce("orders", 3);
        await backup.CommitAsync();
        backup.Add("orders", 0, SampleRecord.At(2), SampleRecord.At(3));

        await Assert.ThrowsAsync<ArgumentException>(() => backup.CommitAsync());
    }

    [Fact]
    public async Task History_that_was_dropped_cannot_continue()
    {
        var backup = await SampleBackup.CreateAsync(_store);
        backup.CreateTopic("orders");
        await backup.CommitAsync();
        await backup.CommitAsync(draft => draft with { Topics = [] });

        await Assert.ThrowsAsync<ArgumentException>(() => backup.CommitAsync());
    }

    [Fact]
    public async Task Newer_format_is_rejected_whatever_its_other_fields_are()
    {
        _store.Objects["format.json"] = """{"version":3,"owner":{"uid":1}}"""u8.ToArray();

        var error = await Assert.ThrowsAsync<BackupException>(() => SampleBackup.CreateAsync(_store));

        Assert.Equal(BackupReasons.BackupFormatUnsupported, error.Reason);
        Assert.Equal(["format.json"], _store.Keys());
    }

    [Fact]
    public async Task Backup_that_lost_its_format_file_is_not_taken_over()
    {
        var backup = await SampleBackup.CreateAsync(_store);
        await backup.CommitAsync();
        await _store.DeleteAsync("format.json", None);
        await _store.DeleteAsync("copies/format.json", None);

        var error = await Assert.ThrowsAsync<BackupException>(() => SampleBackup.CreateAsync(_store));

        Assert.Equal(new DamagedObject("format.json", "is missing"), Damage.Of(error));
    }

    [Theory]
    [InlineData(true, null, "Provide that key")]
    [InlineData(true, "another key of exactly 32 bytes!", "Provide the original key")]
    [InlineData(false, "another key of exactly 32 bytes!", "is not encrypted")]
    public async Task Wrong_missing_or_unexpected_key_is_rejected(bool isEncrypted, string? text, string expected)
    {
        await SampleBackup.CreateAsync(_store, isEncrypted);
        var key = text is null ? null : EncryptionKey.Parse(Encoding.ASCII.GetBytes(text), "key");

        var error = await Assert.ThrowsAsync<BackupException>(() => BackupRepository.OpenAsync(_store, key, None));

        Assert.Equal(BackupReasons.EncryptionKeyInvalid, error.Reason);
        Assert.Contains(expected, error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Key_can_be_binary_base64_or_hexadecimal()
    {
        var bytes = Convert.FromBase64String(SampleBackup.KeyText);
        byte[][] forms =
        [
            bytes,
            Encoding.ASCII.GetBytes(SampleBackup.KeyText + "\n"),
            Encoding.ASCII.GetBytes(Convert.ToHexString(bytes) + "\r\n"),
        ];

        Assert.All(forms, form => Assert.Equal(SampleBackup.Key.Id, EncryptionKey.Parse(form, "key").Id));
    }

    [Fact]
    public void Malformed_key_is_rejected_without_quoting_it()
    {
        var error = Assert.Throws<BackupException>(() => EncryptionKey.Parse("hunter22"u8, "backup.key"));

        Assert.Equal(BackupReasons.EncryptionKeyInvalid, error.Reason);
        Assert.DoesNotContain("hunter22", error.ToString(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Encrypted_document_cannot_be_moved_to_another_key()
    {
        var backup = await SampleBackup.CreateAsync(_store, isEncrypted: true);
        await backup.Repository.PutDocumentAsync("restores/a/report", new JobFault("a", "b"), None);
        _store.Objects["restores/b/report"] = _store.Objects["restores/a/report"];

        var error = await Assert.ThrowsAsync<BackupException>(() =>
            backup.Repository.GetDocumentAsync<JobFault>("restores/b/report", None)
        );

        Assert.Contains("failed authentication", error.Message, StringComparison.Ordinal);
    }
}
