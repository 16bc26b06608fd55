using GitOpsKafka.Backup.Format;

namespace GitOpsKafka.Cli.Backups;

/// <summary>A backup that a command has opened. Disposing it closes the store.</summary>
internal sealed class OpenBackup(BackupRepository repository) : IDisposable
{
    public BackupRepository Repository => repository;

    public void Dispose() => repository.Store.Dispose();
}
