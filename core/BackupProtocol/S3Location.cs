namespace GitOpsKafka.Core.BackupProtocol;

/// <summary>A prefix in a bucket of an S3-compatible store. Immutable.</summary>
public sealed record S3Location
{
    public required string Bucket { get; init; }

    /// <summary>The prefix of all keys. Empty for the root of the bucket.</summary>
    public string Prefix { get; init; } = "";

    /// <summary>The URL of the server. Null for Amazon S3.</summary>
    public string? Endpoint { get; init; }

    public string? Region { get; init; }

    /// <summary>Whether the bucket is part of the path. Null means true if <see cref="Endpoint"/> is set.</summary>
    public bool? ForcePathStyle { get; init; }

    /// <summary>The server-side encryption that each write requests. Null for the default of the bucket.</summary>
    public string? ServerSideEncryption { get; init; }

    /// <summary>The KMS key that each write requests. It implies <c>aws:kms</c>. Null for the default key.</summary>
    public string? KmsKeyId { get; init; }

    /// <summary>The PEM file with the CA certificates that verify the server. Null for the system's CAs.</summary>
    public string? CaFile { get; init; }

    /// <summary>The file with the access key ID. Null for the default credentials of the AWS SDK.</summary>
    public string? AccessKeyIdFile { get; init; }

    /// <summary>The file with the secret access key. Set together with <see cref="AccessKeyIdFile"/>.</summary>
    public string? SecretAccessKeyFile { get; init; }
}
