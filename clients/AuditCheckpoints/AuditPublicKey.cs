using System.Security.Cryptography;

namespace GitOpsKafka.Clients.AuditCheckpoints;

/// <summary>An ECDSA public key that verifies audit checkpoints. Immutable.</summary>
public sealed record AuditPublicKey
{
    private const string Label = "PUBLIC KEY";

    private AuditPublicKey(ECDsa key)
    {
        Pem = key.ExportSubjectPublicKeyInfoPem() + "\n";
        Fingerprint = "sha256:" + Convert.ToHexStringLower(SHA256.HashData(key.ExportSubjectPublicKeyInfo()));
    }

    public string Pem { get; }

    /// <summary>The hash of the key in DER form, as <c>sha256:</c> and 64 hex digits.</summary>
    public string Fingerprint { get; }

    /// <summary>Returns the ECDSA public keys in a PEM text. It skips all other content.</summary>
    public static ImmutableArray<AuditPublicKey> ParseAll(string? pem)
    {
        var keys = ImmutableArray.CreateBuilder<AuditPublicKey>();
        var rest = pem.AsSpan();
        while (PemEncoding.TryFind(rest, out var fields))
        {
            if (rest[fields.Label] is Label && TryImport(rest[fields.Location]) is { } key)
                keys.Add(key);
            rest = rest[fields.Location.End..];
        }

        return keys.ToImmutable();
    }

    internal static AuditPublicKey Of(ECDsa key) => new(key);

    internal bool Verifies(byte[] data, ReadOnlySpan<byte> signature)
    {
        using var key = ECDsa.Create();
        key.ImportFromPem(Pem);
        return key.VerifyData(data, signature, HashAlgorithmName.SHA256, DSASignatureFormat.Rfc3279DerSequence);
    }

    /// <returns>Null if the block is damaged or contains another type of key.</returns>
    private static AuditPublicKey? TryImport(ReadOnlySpan<char> block)
    {
        using var key = ECDsa.Create();
        try
        {
            key.ImportFromPem(block);
            return new AuditPublicKey(key);
        }
        catch (Exception failure) when (failure is CryptographicException or PlatformNotSupportedException)
        {
            return null;
        }
    }
}
