using GitOpsKafka.Backup.Format;
using GitOpsKafka.Backup.Storage;

namespace GitOpsKafka.Cli.Backups;

/// <summary>A backup that a command has opened. Disposing it closes the stores that the repository uses.</summary>
internal sealed class OpenBackup(BackupRepository repository, IObjectStore store, IObjectStore? journal) : IDisposable
{
    public BackupRepository Repository => repository;

    public void Dispose()
    {
        store.Dispose();
        journal?.Dispose();
    }
}
