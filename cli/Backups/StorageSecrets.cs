using GitOpsKafka.Backup.Format;
using GitOpsKafka.Core.BackupProtocol;
using GitOpsKafka.Core.Kinds.Backups;

namespace GitOpsKafka.Cli.Backups;

/// <summary>
/// Reads the Secrets that give access to a backup. The S3 client reads its credentials from files, so they are kept in
/// a temporary folder that only the user can read, until this object is disposed. The encryption key stays in memory.
/// Not thread-safe.
/// </summary>
internal sealed class StorageSecrets(IKubernetesApi kubernetes, string @namespace) : IDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("gitopskafka-storage-");

    /// <exception cref="CommandException">The Secret or its key does not exist.</exception>
    public async Task<EncryptionKey> ReadKeyAsync(BackupEncryption encryption, CancellationToken cancellationToken)
    {
        var reference = encryption.Key.SecretKeyRef;
        return EncryptionKey.Parse(await ReadAsync(reference, cancellationToken), $"Secret {reference.Name}");
    }

    /// <summary>Returns the location of a backup. It is valid until this object is disposed.</summary>
    /// <exception cref="CommandException">A Secret or its key does not exist.</exception>
    public async Task<StorageLocation> LocateAsync(S3Storage s3, CancellationToken cancellationToken) =>
        new()
        {
            S3 = new S3Location
            {
                Bucket = s3.Bucket,
                Prefix = s3.Prefix ?? "",
                Endpoint = s3.Endpoint,
                Region = s3.Region,
                ForcePathStyle = s3.ForcePathStyle,
                ServerSideEncryption = s3.ServerSideEncryption,
                KmsKeyId = s3.KmsKeyId,
                CaFile = await SaveAsync(s3.Ca, "ca.crt", cancellationToken),
                AccessKeyIdFile = await SaveAsync(s3.Credentials?.AccessKeyId, "id", cancellationToken),
                SecretAccessKeyFile = await SaveAsync(s3.Credentials?.SecretAccessKey, "secret", cancellationToken),
            },
        };

    public void Dispose() => _folder.Delete(recursive: true);

    /// <returns>The path of the file; null if there is no value.</returns>
    private async Task<string?> SaveAsync(SecretValue? value, string file, CancellationToken cancellationToken)
    {
        if (value is null)
            return null;
        var path = Path.Combine(_folder.FullName, file);
        await File.WriteAllBytesAsync(path, await ReadAsync(value.SecretKeyRef, cancellationToken), cancellationToken);
        return path;
    }

    private async Task<byte[]> ReadAsync(SecretKeyRef reference, CancellationToken cancellationToken)
    {
        var key = new ObjectKey(ResourceType.Secrets, @namespace, reference.Name);
        var secret = await kubernetes.GetAsync(key, cancellationToken)
            ?? throw new CommandException($"{key} does not exist");
        return secret.At("data", reference.Key) is { ValueKind: JsonValueKind.String } value
            ? value.GetBytesFromBase64()
            : throw new CommandException($"{key} has no key {reference.Key}");
    }
}
