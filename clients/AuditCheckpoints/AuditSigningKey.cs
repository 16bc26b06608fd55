using System.Security.Cryptography;
using GitOpsKafka.Core.Certificates;

namespace GitOpsKafka.Clients.AuditCheckpoints;

/// <summary>
/// The content of the Secret that signs audit checkpoints. It also lists the public keys that may have signed the
/// stored checkpoint, so that a worker can continue that checkpoint after a rotation. Not thread-safe.
/// </summary>
internal sealed class AuditSigningKey : IDisposable
{
    public const string SecretName = SignedCheckpoint.KeySecretName;
    public const string PrivateKeyEntry = "private-key.pem";
    public const string PublicKeysEntry = "public-keys.pem";

    private readonly string _pem;
    private readonly ECDsa _key;

    private AuditSigningKey(string pem, ECDsa key, ImmutableArray<AuditPublicKey> listed)
    {
        _pem = pem;
        _key = key;
        PublicKey = AuditPublicKey.Of(key);
        IsListed = listed.Contains(PublicKey);
        TrustedKeys = IsListed ? listed : listed.Add(PublicKey);
    }

    public AuditPublicKey PublicKey { get; }

    /// <summary>Whether the Secret already lists the public key. It does not after a rotation.</summary>
    public bool IsListed { get; }

    /// <summary>The listed keys and <see cref="PublicKey"/>.</summary>
    public ImmutableArray<AuditPublicKey> TrustedKeys { get; }

    public static ObjectKey KeyIn(string @namespace) => new(ResourceType.Secrets, @namespace, SecretName);

    /// <summary>Returns whether the API server rejects every change of the Secret's data.</summary>
    private static bool IsImmutable(KubeObject? secret) => secret?.At("immutable") is { ValueKind: JsonValueKind.True };

    /// <summary>Returns whether the Secret is immutable, or provides the key of another owner.</summary>
    public static bool IsReadOnly(KubeObject? secret) =>
        IsImmutable(secret)
        || (
            SecretText.Read(secret, PrivateKeyEntry) is { Length: > 0 }
            && InstallationObjects.IsForeignState(secret!, PrivateKeyEntry)
        );

    /// <summary>Reads the private key, or generates one if the Secret has none.</summary>
    /// <exception cref="AuditCheckpointException">The Secret has no usable key, and cannot get one.</exception>
    public static AuditSigningKey ReadOrGenerate(KubeObject? secret)
    {
        var listed = AuditPublicKey.ParseAll(SecretText.Read(secret, PublicKeysEntry));
        var pem = SecretText.Read(secret, PrivateKeyEntry);
        if (string.IsNullOrEmpty(pem) && IsImmutable(secret))
            throw new AuditCheckpointException(
                $"{secret} is immutable and has no {PrivateKeyEntry}; recreate it with that entry, or delete it so "
                    + "that the worker generates a key"
            );
        var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        if (string.IsNullOrEmpty(pem))
            return new AuditSigningKey(key.ExportPkcs8PrivateKeyPem() + "\n", key, listed);
        try
        {
            key.ImportFromPem(pem);
            // The import also accepts a public key, with which this call fails.
            key.SignData([], HashAlgorithmName.SHA256);
            return new AuditSigningKey(pem, key, listed);
        }
        catch (Exception failure) when (failure is CryptographicException or ArgumentException)
        {
            key.Dispose();
            throw new AuditCheckpointException(
                $"{PrivateKeyEntry} in {secret} is not an unencrypted ECDSA private key in PEM form; replace it, or "
                    + "remove it so that the worker generates a key",
                failure
            );
        }
    }

    public SignedCheckpoint Sign(AuditCheckpoint checkpoint) => SignedCheckpoint.Sign(checkpoint, _key);

    /// <summary>Returns the data of the Secret with these public keys.</summary>
    public JsonObject ToData(IEnumerable<AuditPublicKey> publicKeys) =>
        new()
        {
            [PrivateKeyEntry] = Encode(_pem),
            [PublicKeysEntry] = Encode(string.Concat(publicKeys.Select(key => key.Pem))),
        };

    public void Dispose() => _key.Dispose();

    private static string Encode(string text) => Convert.ToBase64String(Encoding.UTF8.GetBytes(text));
}
