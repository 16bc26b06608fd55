using Confluent.Kafka;
using Confluent.Kafka.Admin;
using GitOpsKafka.Backup.Format;
using GitOpsKafka.Backup.Storage;
using static GitOpsKafka.Tests.Integration.Compatibility.BackupRecording;
using AclBinding = Confluent.Kafka.Admin.AclBinding;
using AclOperation = Confluent.Kafka.Admin.AclOperation;
using ResourceType = Confluent.Kafka.Admin.ResourceType;

namespace GitOpsKafka.Tests.Integration.Compatibility;

/// <summary>
/// The current programs take over the backups and the unfinished restore of an earlier release. With UPDATE_GOLDEN=1, a
/// missing release is recorded first.
/// </summary>
public sealed class BackupUpgradeTests
{
    [SkippableTheory]
    [InlineData("d2f827eb")]
    [InlineData("71dfeb77")]
    [InlineData("523cb95e")]
    [Trait("Category", "Soak")]
    public async Task Backups_verify_restore_and_continue_and_the_unfinished_restore_resumes(string release)
    {
        var skipReason = TestDependencies.Current.KafkaVersionSkipReason(KafkaVersion);
        Skip.If(skipReason is not null, skipReason);
        var folder = Path.Combine(Checkout.Root, "tests", "Unit", "Compatibility", "Backups", release);
        if (Environment.GetEnvironmentVariable("UPDATE_GOLDEN") == "1" && !Directory.Exists(folder))
            await BackupRecorder.RecordAsync(folder);
        await using var recording = await StartAsync(folder);
        var recorded = ReadContents(recording, Source);
        Assert.Equal((80, 63), (recorded.All.Count, recorded.Unread.Count));

        await RunAsync(recording.Command(Expired, "verify"));
        await RunAsync(recording.Command(Encrypted, "verify"));
        await AssertRestoresAsync(recording, Encrypted, "unchanged", recorded);

        await recording.ProduceAsync(round: 3, CompressionType.Zstd);
        var current = ReadContents(recording, Source);
        foreach (var backup in (string[])[Expired, Encrypted])
        {
            Assert.Equal(current.All.Count - recorded.All.Count, await ContinueAsync(recording, backup));
            await RunAsync(recording.Command(backup, "verify"));
            await AssertRestoresAsync(recording, backup, $"continued-{backup}", current);
        }

        // The restore keeps the checkpoint of its plan, although the backup now has later ones.
        Assert.Equal(10, recording.Read(Unfinished).Count);
        Assert.NotEmpty(await ListFenceAsync(recording));
        await AssertRestoresAsync(recording, Expired, Unfinished, recorded);
        Assert.Empty(await ListFenceAsync(recording));
        Assert.Empty(Directory.GetFiles(recording.PathOf($"{Expired}/pins")));
    }

    /// <returns>The number of records that the current release has added to the backup.</returns>
    private static async Task<long> ContinueAsync(BackupRecording recording, string backup)
    {
        using var store = new VolumeObjectStore(recording.PathOf(backup), TimeProvider.System);
        var key = EncryptionKey.Load(backup == Encrypted ? recording.KeyFile : null);
        var before = await OpenAsync();
        await recording.BackUpAsync(backup);
        var after = await OpenAsync();
        var records = 0L;
        for (var sequence = before.LastSequence + 1; sequence <= after.LastSequence; sequence++)
            records += (await after.ReadCheckpointAsync(sequence, default)).Packs.Sum(pack => pack.Records);
        return records;

        async Task<BackupReader> OpenAsync() =>
            await BackupReader.OpenAsync(await BackupRepository.OpenAsync(store, key, default), default);
    }

    private static async Task AssertRestoresAsync(
        BackupRecording recording,
        string backup,
        string prefix,
        Contents expected
    )
    {
        await RunAsync(recording.RestoreCommand(backup, prefix));
        var restored = ReadContents(recording, prefix);
        Assert.Equal(expected.All, restored.All);
        Assert.Equal(expected.Unread, restored.Unread);
    }

    private static async Task<List<AclBinding>> ListFenceAsync(BackupRecording recording)
    {
        var denials = new AclBindingFilter
        {
            PatternFilter = new() { Type = ResourceType.Any, ResourcePatternType = ResourcePatternType.Any },
            EntryFilter = new() { Operation = AclOperation.Any, PermissionType = AclPermissionType.Deny },
        };
        return (await recording.Kafka.Admin.DescribeAclsAsync(denials)).AclBindings;
    }

    private static Contents ReadContents(BackupRecording recording, string prefix) =>
        new(recording.Read(prefix), recording.Read(prefix, fromGroup: true));

    private static async Task RunAsync(string[] command) =>
        (await ToolRun.RunAsync("dotnet", command, default)).EnsureSuccess();

    /// <param name="Unread">The records that the consumer group has yet to read.</param>
    private sealed record Contents(List<string> All, List<string> Unread);
}
