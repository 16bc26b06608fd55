using System.Security.Cryptography;

namespace GitOpsKafka.Clients.AuditCheckpoints;

/// <summary>
/// An audit checkpoint as its ConfigMap stores it. The signature covers the exact text, so that <c>openssl dgst</c>
/// can verify it too. Immutable.
/// </summary>
/// <param name="Content">The <see cref="AuditCheckpoint"/> as JSON.</param>
/// <param name="Signature">The ECDSA signature with SHA-256, in DER form and base64.</param>
/// <param name="PublicKey">The PEM public key that the checkpoint claims to be signed with.</param>
public sealed record SignedCheckpoint(string? Content, string? Signature, string? PublicKey)
{
    public const string ConfigMapName = "gitopskafka-audit-checkpoint";

    /// <summary>The name of the Secret with the signing key.</summary>
    public const string KeySecretName = "gitopskafka-audit-key";

    private const string ContentEntry = "checkpoint.json";
    private const string SignatureEntry = "signature";
    private const string PublicKeyEntry = "public-key.pem";

    public static ObjectKey KeyIn(string @namespace) => new(ResourceType.ConfigMaps, @namespace, ConfigMapName);

    public static SignedCheckpoint Read(KubeObject configMap) =>
        new(Entry(configMap, ContentEntry), Entry(configMap, SignatureEntry), Entry(configMap, PublicKeyEntry));

    /// <summary>Verifies the signature, and returns the content and the key that signed it.</summary>
    /// <param name="trustedKeys">The keys that may have signed it. Null accepts the key that is stored with it.</param>
    /// <exception cref="AuditCheckpointException">The signature is missing or invalid, or the content is.</exception>
    public (AuditCheckpoint Checkpoint, AuditPublicKey Key) Verify(IReadOnlyCollection<AuditPublicKey>? trustedKeys)
    {
        if (string.IsNullOrEmpty(Content))
            throw new AuditCheckpointException($"it has no {ContentEntry}");
        if (string.IsNullOrWhiteSpace(Signature))
            throw new AuditCheckpointException("it has no signature");
        var signature = new byte[Signature.Length];
        if (!Convert.TryFromBase64String(Signature, signature, out var length))
            throw new AuditCheckpointException("its signature is not base64");

        var data = Encoding.UTF8.GetBytes(Content);
        bool HasSigned(AuditPublicKey candidate) => candidate.Verifies(data, signature.AsSpan(0, length));
        if (trustedKeys?.FirstOrDefault(HasSigned) is { } trusted)
            return (AuditCheckpoint.Parse(Content), trusted);
        var stored = AuditPublicKey.ParseAll(PublicKey).FirstOrDefault(HasSigned)
            ?? throw new AuditCheckpointException("its signature does not match its content and public key");
        if (trustedKeys is not null)
            throw new AuditCheckpointException($"it is signed with the untrusted key {stored.Fingerprint}");
        return (AuditCheckpoint.Parse(Content), stored);
    }

    internal static SignedCheckpoint Sign(AuditCheckpoint checkpoint, ECDsa key) => Sign(checkpoint.Serialize(), key);

    internal static SignedCheckpoint Sign(string content, ECDsa key)
    {
        var signature = key.SignData(
            Encoding.UTF8.GetBytes(content),
            HashAlgorithmName.SHA256,
            DSASignatureFormat.Rfc3279DerSequence
        );
        return new SignedCheckpoint(content, Convert.ToBase64String(signature), AuditPublicKey.Of(key).Pem);
    }

    internal JsonObject ToData() =>
        new()
        {
            [ContentEntry] = Content,
            [SignatureEntry] = Signature,
            [PublicKeyEntry] = PublicKey,
        };

    private static string? Entry(KubeObject configMap, string name) => configMap.At("data")?.Text(name);
}
