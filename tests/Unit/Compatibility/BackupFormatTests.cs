using GitOpsKafka.Backup.Format;
using GitOpsKafka.Backup.Format.Checkpoints;
using GitOpsKafka.Backup.Storage;
using GitOpsKafka.Backup.Verification;
using GitOpsKafka.Core.BackupProtocol;
using GitOpsKafka.TestCluster;
using GitOpsKafka.Tests.Support.Backups;

namespace GitOpsKafka.Tests.Unit.Compatibility;

/// <summary>
/// Tests copies of the recorded backups, which are never edited. With UPDATE_GOLDEN=1, a missing one is recorded.
/// </summary>
public sealed class BackupFormatTests : IDisposable
{
    private static readonly CancellationToken None = CancellationToken.None;

    private static readonly SampleRecord[] Unusual =
    [
        new(100, -1, Key: null, Value: "", Headers: "61;61=;00FF=01;"),
        new(101, 0, Key: "", Value: null),
        new(5_000_000_000, long.MaxValue, "01", "02", IsLogAppendTime: true),
    ];

    private static readonly Checkpoint Metadata = new()
    {
        Time = SampleBackup.Start.AddMinutes(2),
        IsComplete = true,
        Commit = "4f2a91c0",
        ClusterId = "production-id",
        Groups = [new GroupState("billing", [new GroupOffset("orders", 0, 7, "note")])],
        Acls = [new AclState(2, "orders", 3, "User:billing", "*", 3, 3)],
        Quotas =
        [
            new QuotaState(
                new Dictionary<string, string?> { ["user"] = null },
                new Dictionary<string, double> { ["request_percentage"] = 12.5 }
            ),
        ],
        Gaps = [new BackupGap("orders", 0, 40, 100, SampleBackup.Start)],
        CompletedRequests = ["delete-orders"],
    };

    private readonly TempFolder _folder = new("backup-format");

    [Theory]
    [InlineData("format-1/plain", false)]
    [InlineData("format-1/encrypted", true)]
    public async Task Recorded_backup_is_read_whole_and_can_be_continued(string name, bool isEncrypted)
    {
        var recording = Path.Combine(Checkout.Root, "tests", "Unit", "Compatibility", "Backups", name);
        if (Environment.GetEnvironmentVariable("UPDATE_GOLDEN") == "1" && !Directory.Exists(recording))
            await RecordAsync(recording, isEncrypted);
        using var store = new VolumeObjectStore(_folder.Path, TimeProvider.System);
        foreach (var file in Directory.GetFiles(recording, "*", SearchOption.AllDirectories))
            await store.PutAsync(Path.GetRelativePath(recording, file), await File.ReadAllBytesAsync(file), None);

        var backup = await SampleBackup.CreateAsync(store, isEncrypted);

        var last = backup.Writer.Last!;
        var records = await backup.ReadAsync(3);
        Assert.Equal(Enumerable.Range(20, 20).Select(at => SampleRecord.At(at)).Concat(Unusual), records["orders/0"]);
        Assert.Empty(records["orders/1"]);
        Assert.Equal([SampleRecord.At(0), SampleRecord.At(1)], records["_schemas/0"]);
        Assert.Equal(JsonSerializer.Serialize(ExpectedSchemaTopic()), JsonSerializer.Serialize(last.Topics[0]));
        Assert.Equal(
            JsonSerializer.Serialize(Metadata),
            JsonSerializer.Serialize(last with { Sequence = 0, PreviousHash = null, Topics = [], Packs = [] })
        );
        Assert.Equal(["undo"], await RestorePins.ListActiveAsync(backup.Repository, backup.Time, None));

        backup.Time.Advance(TimeSpan.FromDays(8));
        await backup.CommitAsync(draft => draft with { Topics = last.Topics });
        Assert.Equal(4, (await backup.Retention(minutes: 1).RunAsync(None)).First?.Sequence);
        Assert.Equal(records["orders/0"], (await backup.ReadAsync(4))["orders/0"]);
        Assert.Empty((await backup.VerifyAsync()).Findings);
    }

    /// <summary>The CLI recorded these backups of what kcat had written, with one codec in each partition.</summary>
    [Theory]
    [InlineData("format-2/plain", false)]
    [InlineData("format-2/encrypted", true)]
    public async Task Recorded_batches_are_read_whole(string name, bool isEncrypted)
    {
        var recording = Path.Combine(Checkout.Root, "tests", "Unit", "Compatibility", "Backups", name);
        using var store = new VolumeObjectStore(recording, TimeProvider.System);
        var repository = await BackupRepository.OpenAsync(store, isEncrypted ? SampleBackup.Key : null, None);

        var partitions = await SampleBackup.ReadAsync(await BackupReader.OpenAsync(repository, None), sequence: 1);

        var expected = Enumerable
            .Range(0, 50)
            .Select(number => Convert.ToHexString(Encoding.UTF8.GetBytes($"order {number} is ready for delivery")));
        Assert.Equal(5, partitions.Count);
        Assert.All(partitions.Values, records => Assert.Equal(expected, records.Select(record => record.Value)));
        Assert.True((await BackupVerifier.VerifyAsync(repository, download: true, expectedHash: null, None)).IsIntact);
    }

    public void Dispose() => _folder.Dispose();

    private static TopicState ExpectedSchemaTopic() =>
        new()
        {
            Name = "_schemas",
            Id = "id-_schemas-1",
            ReplicationFactor = 3,
            Configuration = new Dictionary<string, string> { ["cleanup.policy"] = "compact" },
            IsCompacted = true,
            IsSchemaTopic = true,
            Partitions =
            [
                new PartitionState
                {
                    Partition = 0,
                    Generation = 1,
                    NextOffset = 2,
                    LogStartOffset = 1,
                    LeaderEpoch = 4,
                    BeganAt = SampleBackup.Start,
                    CaughtUpAt = SampleBackup.Start.AddMinutes(1),
                    IsUnavailable = true,
                    PendingBase = new PendingBase(3, 2),
                },
            ],
        };

    /// <summary>Records every kind of object: the first checkpoint has expired, and a restore is unfinished.</summary>
    private static async Task RecordAsync(string folder, bool isEncrypted)
    {
        using var store = new VolumeObjectStore(folder, TimeProvider.System);
        var backup = await SampleBackup.CreateAsync(store, isEncrypted);
        backup.CreateTopic("orders", partitions: 2);
        backup.CreateTopic("_schemas", isCompacted: true);
        backup.Produce("orders", 20);
        backup.Produce("_schemas", 2);
        await backup.CommitAsync();

        backup.Produce("orders", 20);
        backup.Update("orders", 0, state => state with { LogStartOffset = 20 });
        await backup.CommitAsync();

        backup.Compress = false;
        backup.Add("orders", 0, Unusual);
        backup.AddToPendingBase("_schemas", SampleRecord.At(1));
        backup.Topics["_schemas"] = ExpectedSchemaTopic();
        await backup.CommitAsync(draft => Metadata with { Topics = draft.Topics, Packs = draft.Packs });
        await backup.Retention(minutes: 2).RunAsync(None);
        await BackupReader.OpenPinnedAsync(backup.Repository, "undo", backup.Time, None);
    }
}
