namespace GitOpsKafka.Core.BackupProtocol;

/// <summary>The root of one backup. Exactly one of the two properties is set. Immutable.</summary>
public sealed record StorageLocation
{
    public S3Location? S3 { get; init; }

    /// <summary>A folder, usually on a mounted volume.</summary>
    public string? Path { get; init; }
}
