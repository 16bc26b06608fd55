using GitOpsKafka.Backup.Capture;
using GitOpsKafka.Backup.Restore.Journal;
using GitOpsKafka.Backup.Storage;

namespace GitOpsKafka.Backup.Hosting;

/// <summary>
/// Opens the store of a job on first use. A key or a CA file that is missing is therefore a fault that the pod
/// reports and retries, and not a crash. Thread-safe.
/// </summary>
internal sealed class JobStorage(BackupJob job, TimeProvider time) : IDisposable
{
    private readonly Lock _gate = new();
    private IObjectStore? _store;
    private IObjectStore? _journal;

    /// <summary>Opens an existing backup of any owner.</summary>
    public Task<BackupRepository> OpenAsync(CancellationToken cancellationToken) =>
        BackupRepository.OpenAsync(GetStore(), EncryptionKey.Load(job.EncryptionKeyFile), cancellationToken);

    /// <summary>Opens an existing backup together with the journal of the restore.</summary>
    public Task<BackupRepository> OpenForRestoreAsync(CancellationToken cancellationToken) =>
        RestoreStore.OpenAsync(GetStore(), GetJournal(), EncryptionKey.Load(job.EncryptionKeyFile), cancellationToken);

    /// <summary>Opens the backup of the job for writing, and creates it if the location has none.</summary>
    public Task<BackupRepository> OpenOrCreateAsync(BackupTakeover takeover, CancellationToken cancellationToken) =>
        takeover.OpenOrCreateAsync(GetStore(), EncryptionKey.Load(job.EncryptionKeyFile), cancellationToken);

    public void Dispose()
    {
        lock (_gate)
        {
            _store?.Dispose();
            _journal?.Dispose();
        }
    }

    private IObjectStore GetStore()
    {
        lock (_gate)
            return _store ??= ObjectStores.Open(job.Storage, time);
    }

    private IObjectStore? GetJournal()
    {
        if (job.Journal is null)
            return null;
        lock (_gate)
            return _journal ??= ObjectStores.Open(job.Journal, time);
    }
}
