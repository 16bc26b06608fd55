namespace GitOpsKafka.Core.BackupProtocol;

/// <summary>
/// The file that configures a backup pod or a restore pod. Exactly one of <see cref="Backup"/> and
/// <see cref="Restore"/> is set. It refers to secrets by path and never contains one. Immutable.
/// </summary>
public sealed record BackupJob
{
    /// <summary>The HTTP port of the pod's probes and metrics.</summary>
    public const int Port = 8080;

    /// <summary>The HTTPS port of the pod's API. Sidecars often use 8443.</summary>
    public const int ApiPort = 8480;

    /// <summary>The route that takes a <see cref="SyncRequest"/> and returns a <see cref="JobReport"/>.</summary>
    public const string SyncRoute = "/v1/sync";

    public required KafkaConnection Kafka { get; init; }

    public required StorageLocation Storage { get; init; }

    /// <summary>Where a restore keeps its journal. Null to keep it in <see cref="Storage"/>.</summary>
    public StorageLocation? Journal { get; init; }

    /// <summary>The file with the encryption key. Null if the backup is not encrypted.</summary>
    public string? EncryptionKeyFile { get; init; }

    /// <summary>The file with the bearer token that callers of the HTTP API must send.</summary>
    public required string TokenFile { get; init; }

    public BackupSettings? Backup { get; init; }

    public RestoreSettings? Restore { get; init; }
}
