using System.Security.Cryptography;
using Confluent.Kafka;
using GitOpsKafka.Tests.Integration.Backups;
using GitOpsKafka.Tests.Support.Backups;
using static GitOpsKafka.Tests.Integration.Compatibility.BackupRecording;

namespace GitOpsKafka.Tests.Integration.Compatibility;

/// <summary>Creates a <see cref="BackupRecording"/> with the programs under test.</summary>
internal static class BackupRecorder
{
    public static async Task RecordAsync(string folder)
    {
        await using var recording = await StartAsync(recording: null);
        var kafka = recording.Kafka;
        await File.WriteAllTextAsync(recording.KeyFile, RandomNumberGenerator.GetHexString(64));
        await kafka.CreateTopicAsync("shop.orders", partitions: 2);
        await kafka.CreateTopicAsync("shop.customers", partitions: 1, "cleanup.policy=compact");
        await kafka.CreateTopicAsync("shop.payments");
        await kafka.ProduceAsync("shop.orders", 0, "expired 0", "expired 1", "expired 2");
        await recording.BackUpAsync(Expired);
        var expiringPack = Assert.Single(Directory.GetFiles(recording.PathOf($"{Expired}/packs")));
        await kafka.Admin.DeleteRecordsAsync([new("shop.orders", 0, 3)]);

        await recording.ProduceAsync(round: 1, CompressionType.None);
        await recording.BackUpAsync(Encrypted);
        await recording.BackUpAsync(Expired);
        await ExpireAsync(recording, expiringPack);

        await recording.ProduceAsync(round: 2, CompressionType.Lz4);
        await kafka.CommitAsync(Group, "shop.orders", 0, 8);
        await kafka.CommitAsync(Group, "shop.payments", 0, 17);
        await recording.BackUpAsync(Encrypted);
        await recording.BackUpAsync(Expired);
        await InterruptRestoreAsync(recording);
        await recording.SaveAsync(folder);
    }

    private static async Task ExpireAsync(BackupRecording recording, string pack)
    {
        await using var process = new BackupProcess();
        await process.StartAsync(recording.CreateJob(Expired, retention: TimeSpan.FromSeconds(1)));
        await Eventually.TrueAsync(
            async () =>
            {
                await process.CheckpointAsync();
                return !File.Exists(pack);
            },
            "the first pack to expire"
        );
        Assert.True(await process.StopAsync());
    }

    /// <summary>Kills a restore in the middle of a partition. The rate limit holds it after its first batch.</summary>
    private static async Task InterruptRestoreAsync(BackupRecording recording)
    {
        using var logs = new TempFolder("interrupted-restore");
        string[] command = [.. recording.RestoreCommand(Expired, Unfinished), "--max-bytes-per-second=1"];
        await using var restore = ChildProcess.Start("restore", "dotnet", command, logs.File("log"));
        await restore.WaitUntilAsync(
            _ => Task.FromResult(HasCreatedTopics() && recording.Read(Unfinished).Count > 0),
            SourceKafka.Timeout,
            default
        );
        await restore.KillAsync();

        bool HasCreatedTopics() =>
            Directory.GetDirectories(recording.PathOf(Expired), "progress", SearchOption.AllDirectories).Length > 0;
    }
}
