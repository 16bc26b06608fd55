namespace GitOpsKafka.Backup.Capture;

/// <summary>A shard in another process. Thread-safe.</summary>
internal interface IRemoteShard
{
    /// <exception cref="BackupException">The shard is unreachable, or it failed.</exception>
    Task<CopyResult> CopyAsync(CopyRequest request, CancellationToken cancellationToken);
}
