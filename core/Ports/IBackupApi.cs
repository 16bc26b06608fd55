using GitOpsKafka.Core.BackupProtocol;

namespace GitOpsKafka.Core.Ports;

/// <summary>The HTTP API of backup pods and restore pods. Thread-safe.</summary>
public interface IBackupApi
{
    /// <summary>The value of <see cref="ServerApiException.Server"/> in the failures of this API.</summary>
    const string Server = "Backup";

    /// <summary>Sends a request to the first pod of a backup or a restore, and returns its report.</summary>
    /// <param name="token">The bearer token that the pod requires.</param>
    /// <exception cref="ServerApiException">The pod did not respond with a valid report.</exception>
    Task<JobReport> SyncAsync(
        ResourceKey resource,
        Password token,
        SyncRequest request,
        CancellationToken cancellationToken
    );
}
