using System.Runtime.CompilerServices;
using GitOpsKafka.Backup.Storage;

namespace GitOpsKafka.Backup.Restore.Journal;

/// <summary>
/// The store of a backup as a restore uses it. With a separate journal, every write goes there and hides the backup's
/// object with the same key. The journals in the backup stay visible, so a completed restore does not run again, and
/// a restore whose store has filled up can continue. It owns neither store. Thread-safe.
/// </summary>
internal sealed class RestoreStore : IObjectStore
{
    /// <summary>The folder with a marker for each object of the backup that counts as deleted.</summary>
    private const string Deleted = "deleted/";

    private static readonly byte[] Marker = "deleted\n"u8.ToArray();

    private readonly IObjectStore _backup;
    private readonly IObjectStore? _journal;

    /// <summary>Restores of different backups can have the same ID, so each backup has its own folder.</summary>
    private readonly string _root;

    private RestoreStore(BackupRepository backup, IObjectStore? journal)
    {
        _backup = backup.Store;
        _journal = journal;
        _root = journal is null ? "" : $"journals/{backup.Format.Id}/";
    }

    public string Location => _backup.Location;

    private IObjectStore Writable => _journal ?? _backup;

    /// <summary>Opens a backup for a restore. It writes nothing.</summary>
    /// <param name="journal">Null to keep the journal in the backup.</param>
    public static async Task<BackupRepository> OpenAsync(
        IObjectStore backup,
        IObjectStore? journal,
        EncryptionKey? key,
        CancellationToken cancellationToken
    )
    {
        var repository = await BackupRepository.OpenAsync(backup, key, cancellationToken);
        return await BackupRepository.OpenAsync(new RestoreStore(repository, journal), key, cancellationToken);
    }

    public async Task<bool> CreateAsync(string key, ReadOnlyMemory<byte> content, CancellationToken cancellationToken)
    {
        if (_journal is not null && await GetFromBackupAsync(key, cancellationToken) is not null)
            return false;
        var creation = Writable.CreateAsync(_root + key, content, cancellationToken);
        await AddRemedyAsync(creation);
        return await creation;
    }

    public Task PutAsync(string key, ReadOnlyMemory<byte> content, CancellationToken cancellationToken) =>
        AddRemedyAsync(Writable.PutAsync(_root + key, content, cancellationToken));

    public async Task<byte[]?> GetAsync(string key, CancellationToken cancellationToken)
    {
        if (!IsRedirected(key))
            return await _backup.GetAsync(key, cancellationToken);
        return await Writable.GetAsync(_root + key, cancellationToken)
            ?? await GetFromBackupAsync(key, cancellationToken);
    }

    /// <summary>Reads from the backup, because only packs and catalogs are read in parts.</summary>
    public Task<int?> ReadAsync(string key, long position, Memory<byte> buffer, CancellationToken cancellationToken) =>
        _backup.ReadAsync(key, position, buffer, cancellationToken);

    public IAsyncEnumerable<StoredObject> ListAsync(string folder, CancellationToken cancellationToken) =>
        IsRedirected(folder) ? ListBothAsync(folder, cancellationToken) : _backup.ListAsync(folder, cancellationToken);

    public async Task DeleteAsync(string key, CancellationToken cancellationToken)
    {
        // The marker is written first, so that a crash cannot uncover the older object.
        if (_journal is not null && await GetFromBackupAsync(key, cancellationToken) is not null)
            await _journal.PutAsync(_root + Deleted + key, Marker, cancellationToken);
        await AddRemedyAsync(Writable.DeleteAsync(_root + key, cancellationToken));
    }

    public void Dispose() { }

    private bool IsRedirected(string key) =>
        _journal is not null
        && (
            key.StartsWith(ObjectKeys.Restores, StringComparison.Ordinal)
            || key.StartsWith(ObjectKeys.Pins, StringComparison.Ordinal)
        );

    private async Task<byte[]?> GetFromBackupAsync(string key, CancellationToken cancellationToken)
    {
        if (await _backup.GetAsync(key, cancellationToken) is not { } content)
            return null;
        return await Writable.GetAsync(_root + Deleted + key, cancellationToken) is null ? content : null;
    }

    private async IAsyncEnumerable<StoredObject> ListBothAsync(
        string folder,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        var objects = new SortedDictionary<string, StoredObject>(StringComparer.Ordinal);
        await foreach (var item in _backup.ListAsync(folder, cancellationToken))
            objects[item.Key] = item;
        await foreach (var marker in Writable.ListAsync(_root + Deleted + folder, cancellationToken))
            objects.Remove(marker.Key[(_root.Length + Deleted.Length)..]);
        await foreach (var item in Writable.ListAsync(_root + folder, cancellationToken))
        {
            var key = item.Key[_root.Length..];
            objects[key] = item with { Key = key };
        }

        foreach (var item in objects.Values)
            yield return item;
    }

    /// <summary>Servers report a full or read-only store in many ways, so every failed write gets the remedy.</summary>
    private async Task AddRemedyAsync(Task write)
    {
        try
        {
            await write.WaitAsync(CancellationToken.None);
        }
        catch (BackupException failure) when (_journal is null && failure.Reason != BackupReasons.BackupCorrupt)
        {
            throw new BackupException(
                failure.Reason,
                $"{failure.Message} To restore from a full or read-only store, keep the journal elsewhere with "
                    + "--journal or spec.journal.",
                failure
            );
        }
    }
}
