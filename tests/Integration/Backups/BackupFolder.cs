using GitOpsKafka.Backup.Format;
using GitOpsKafka.Backup.Format.Blocks;
using GitOpsKafka.Backup.Format.Checkpoints;
using GitOpsKafka.Backup.Storage;
using GitOpsKafka.Core.BackupProtocol;

namespace GitOpsKafka.Tests.Integration.Backups;

/// <summary>A temporary folder with an unencrypted backup, whose records a test reads back.</summary>
internal sealed class BackupFolder : IDisposable
{
    private readonly TempFolder _folder = new("backup-store");

    /// <param name="location">Another store to use instead of the folder.</param>
    public BackupFolder(StorageLocation? location = null)
    {
        Location = location ?? new StorageLocation { Path = _folder.CreateFolder("backup") };
        Store = ObjectStores.Open(Location, TimeProvider.System);
    }

    public StorageLocation Location { get; }

    public IObjectStore Store { get; }

    /// <param name="sequence">Null for the newest checkpoint.</param>
    public async Task<Checkpoint> ReadCheckpointAsync(long? sequence = null)
    {
        var reader = await OpenAsync();
        return await reader.ReadCheckpointAsync(sequence ?? reader.LastSequence, default);
    }

    /// <summary>Returns the offsets and text values that a partition has at a checkpoint.</summary>
    public async Task<List<(long Offset, string Value)>> ReadAsync(
        Checkpoint checkpoint,
        string topic,
        int partition = 0
    )
    {
        var reader = await OpenAsync();
        var state = checkpoint.Topics.Single(candidate => candidate.Name == topic);
        var entries = reader.ListBlocksAsync(
            checkpoint,
            [state with { Partitions = [state.Partitions[partition]] }],
            default
        );
        var records = new List<(long, string)>();
        await foreach (var block in new BlockReader(reader.Repository).ReadAsync(entries, onDamage: null, default))
        {
            using (block)
            {
                foreach (var record in block)
                    records.Add((record.Offset, Encoding.UTF8.GetString(record.Value)));
            }
        }

        return records;
    }

    public async Task<List<string>> ReadValuesAsync(Checkpoint checkpoint, string topic, int partition = 0) =>
        (await ReadAsync(checkpoint, topic, partition)).ConvertAll(record => record.Value);

    public void Dispose()
    {
        Store.Dispose();
        _folder.Dispose();
    }

    private async Task<BackupReader> OpenAsync() =>
        await BackupReader.OpenAsync(await BackupRepository.OpenAsync(Store, key: null, default), default);
}
