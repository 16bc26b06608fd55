using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace GitOpsKafka.Core.Certificates;

/// <summary>A loaded ECDSA or RSA private key. The key stays in memory until it is disposed.</summary>
internal sealed class SigningKey : IDisposable
{
    /// <summary>Current versions of Java and OpenSSL reject shorter RSA keys.</summary>
    public const int MinRsaBits = 2048;

    private readonly AsymmetricAlgorithm _key;

    private SigningKey(AsymmetricAlgorithm key, X509SignatureGenerator generator) =>
        (_key, Generator) = (key, generator);

    public X509SignatureGenerator Generator { get; }

    public bool IsTooShort => _key is RSA { KeySize: < MinRsaBits };

    /// <summary>The SubjectPublicKeyInfo, in hexadecimal.</summary>
    public string PublicKey => Convert.ToHexString(_key.ExportSubjectPublicKeyInfo());

    /// <summary>Exports the key as PKCS#8, the only format that Kafka reads.</summary>
    public PrivateKeyPem ToPkcs8() => new(_key.ExportPkcs8PrivateKeyPem() + "\n");

    /// <returns>Null if the text contains no unencrypted key in PKCS#8, PKCS#1 or SEC1 format.</returns>
    public static SigningKey? TryRead(PrivateKeyPem pem) => TryRead(ECDsa.Create(), pem) ?? TryRead(RSA.Create(), pem);

    public static SigningKey Of(ECDsa key) => new(key, X509SignatureGenerator.CreateForECDsa(key));

    public void Dispose() => _key.Dispose();

    private static SigningKey? TryRead(AsymmetricAlgorithm key, PrivateKeyPem pem)
    {
        try
        {
            key.ImportFromPem(pem.Reveal());
            return key is RSA rsa
                ? new SigningKey(rsa, X509SignatureGenerator.CreateForRSA(rsa, RSASignaturePadding.Pkcs1))
                : Of((ECDsa)key);
        }
        catch (Exception exception) when (exception is ArgumentException or CryptographicException)
        {
            // Discard the exception, because its message may quote key material.
            key.Dispose();
            return null;
        }
    }
}
