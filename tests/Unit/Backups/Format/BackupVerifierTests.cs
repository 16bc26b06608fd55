using GitOpsKafka.Backup;
using GitOpsKafka.Backup.Format;
using GitOpsKafka.Backup.Verification;
using GitOpsKafka.Tests.Support.Backups;

namespace GitOpsKafka.Tests.Unit.Backups.Format;

public sealed class BackupVerifierTests
{
    private static readonly CancellationToken None = CancellationToken.None;

    private readonly MemoryObjectStore _store = new();

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Flipped_byte_in_any_object_is_reported_with_that_object(bool isEncrypted)
    {
        var backup = await CreateAsync(isEncrypted);
        await BackupReader.OpenPinnedAsync(backup.Repository, "undo", backup.Time, None);
        Assert.Empty((await backup.VerifyAsync()).Findings);

        foreach (var key in _store.Keys().Except(["probe"]))
        {
            var content = _store.Objects[key];
            var positions = Enumerable.Range(0, content.Length).Where(at => at % 41 == 0 || at >= content.Length - 9);
            foreach (var position in positions)
            {
                content[position] ^= 1;
                Assert.Equal($"{position}: {key}", $"{position}: {await FindDamageAsync(isEncrypted, download: true)}");
                content[position] ^= 1;
            }
        }
    }

    [Fact]
    public async Task Backup_without_a_recovery_point_is_not_intact()
    {
        var backup = await SampleBackup.CreateAsync(new MemoryObjectStore());

        Assert.Contains("nothing can be restored", Assert.Single((await backup.VerifyAsync()).Findings).Problem);
    }

    [Fact]
    public async Task Removed_object_is_reported_without_a_download()
    {
        await CreateAsync(isEncrypted: false);

        foreach (var key in _store.Keys().Except(["probe", .. _store.Keys("copies/")]))
        {
            _store.Objects.Remove(key, out var content);
            Assert.Equal(key, await FindDamageAsync(isEncrypted: false, download: false));
            _store.Objects[key] = content!;
        }
    }

    [Fact]
    public async Task Removed_horizon_is_named_as_a_possible_cause()
    {
        var backup = await CreateAsync(isEncrypted: false);
        await _store.DeleteAsync(_store.Keys("retention/")[0], None);
        await _store.DeleteAsync(_store.Keys("copies/retention/")[0], None);

        var finding = Assert.Single((await backup.VerifyAsync()).Findings);

        Assert.Contains("retention/ is missing", finding.Problem, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Loss_of_the_newest_checkpoint_is_found_by_its_hash_or_by_a_later_pack()
    {
        var backup = await CreateAsync(isEncrypted: false);
        var last = backup.Writer.Last!;
        Assert.True((await backup.VerifyAsync(expectedHash: last.Hash)).IsIntact);
        await _store.DeleteAsync(ObjectKeys.Checkpoint(4), None);
        await _store.DeleteAsync(Copies.KeyOf(ObjectKeys.Checkpoint(4)), None);

        Assert.Equal("checkpoints/", Assert.Single((await backup.VerifyAsync(expectedHash: last.Hash)).Findings).Key);
        backup.Produce("orders", 1);
        await backup.WritePacksAsync();
        Assert.Equal(ObjectKeys.Checkpoint(4), Assert.Single((await backup.VerifyAsync()).Findings).Key);
    }

    [Fact]
    public async Task Replaced_checkpoint_breaks_the_chain()
    {
        var backup = await CreateAsync(isEncrypted: false);
        var original = await backup.Repository.ReadCheckpointAsync(3, None);
        await backup.Repository.PutDocumentAsync(ObjectKeys.Checkpoint(3), original with { Commit = "other" }, None);

        var finding = Assert.Single((await backup.VerifyAsync(download: false)).Findings);

        Assert.Equal(ObjectKeys.Checkpoint(3), finding.Key);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(3)]
    public async Task Findings_name_the_affected_topics_of_folded_and_new_packs(int pack)
    {
        var backup = await CreateAsync(isEncrypted: false);
        var key = _store.Keys("packs/")[pack];

        _store.Objects[key][0] ^= 1;
        Assert.Equal(["orders"], Assert.Single((await backup.VerifyAsync()).Findings).Topics);
        await Assert.ThrowsAsync<BackupException>(() => backup.ReadAsync(4));

        _store.Objects[key] = _store.Objects[key][..^1];
        var truncated = Assert.Single((await backup.VerifyAsync(download: false)).Findings);
        Assert.Equal(["orders", "payments"], truncated.Topics);
    }

    [Fact]
    public async Task Objects_that_expire_during_the_verification_are_no_findings()
    {
        var backup = await RetentionTests.CreateRollingBackupAsync(_store, rounds: 10);
        _store.Before = async (verb, key) =>
        {
            if (verb != "read")
                return;
            _store.Before = (_, _) => Task.CompletedTask;
            await backup.Retention(minutes: 1).RunAsync(None);
        };

        var report = await backup.VerifyAsync();

        Assert.Single(_store.Keys("checkpoints/"));
        Assert.Empty(report.Findings);
    }

    /// <summary>Creates four checkpoints, of which the first has expired into a catalog.</summary>
    private async Task<SampleBackup> CreateAsync(bool isEncrypted)
    {
        var backup = await SampleBackup.CreateAsync(_store, isEncrypted);
        backup.CreateTopic("orders");
        backup.CreateTopic("payments");
        for (var round = 0; round < 4; round++)
        {
            backup.Produce("orders", 2);
            backup.Produce("payments", 1);
            await backup.CommitAsync();
        }

        await backup.Retention(minutes: 3).RunAsync(None);
        return backup;
    }

    private async Task<string?> FindDamageAsync(bool isEncrypted, bool download)
    {
        try
        {
            var repository = await BackupRepository.OpenAsync(_store, isEncrypted ? SampleBackup.Key : null, None);
            var report = await BackupVerifier.VerifyAsync(repository, download, expectedHash: null, None);
            return string.Join(' ', report.Findings.Select(finding => finding.Key));
        }
        catch (BackupException exception) when (Damage.Of(exception) is { Key: ObjectKeys.Format } damage)
        {
            return damage.Key;
        }
    }
}
