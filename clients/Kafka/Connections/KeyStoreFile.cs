using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace GitOpsKafka.Clients.Kafka.Connections;

/// <summary>
/// A keystore or truststore in PEM, PKCS #12 or JKS format. The content determines the format, because Java also opens
/// a PKCS #12 file whose declared type is JKS. Immutable.
/// </summary>
/// <param name="prefix">The start of the store's property names, such as <c>ssl.truststore</c>.</param>
internal sealed class KeyStoreFile(string path, string prefix, string? password)
{
    private readonly byte[] _bytes = ConnectionFiles.Read(path, $"{prefix}.location");

    private bool IsPem => !JavaKeyStore.HasFormat(_bytes) && _bytes.AsSpan().IndexOf("-----BEGIN "u8) >= 0;

    /// <summary>Returns all certificates in PEM format.</summary>
    /// <exception cref="ConnectionException">The file is malformed or empty, or the password is wrong.</exception>
    public string ReadCertificates()
    {
        var pem = IsPem
            ? Encoding.UTF8.GetString(_bytes)
            : Decode(() =>
                JavaKeyStore.HasFormat(_bytes)
                    ? JavaKeyStore.Read(_bytes, password).CertificatesPem
                    : ReadPkcs12(PemText.Export)
            );
        return PemText.Certificates(pem, path);
    }

    /// <summary>Returns the settings with the first private key of the store and its certificate chain.</summary>
    /// <exception cref="ConnectionException">The file is malformed or has no key, or a password is wrong.</exception>
    public TlsSettings AddClientCertificate(TlsSettings tls, string? keyPassword)
    {
        var (chain, key) = IsPem
            ? (Encoding.UTF8.GetString(_bytes), Encoding.UTF8.GetString(_bytes))
            : Decode(() =>
                JavaKeyStore.HasFormat(_bytes)
                    ? JavaKeyStore.Read(_bytes, password).ReadKey(keyPassword ?? password ?? "")
                    : ReadPkcs12(ExportKey)
            );
        return PemText.WithClientCertificate(tls, chain, key, keyPassword, path);
    }

    private static (string Chain, string Key) ExportKey(X509Certificate2Collection certificates)
    {
        var leaf = certificates.FirstOrDefault(certificate => certificate.HasPrivateKey)
            ?? throw new CryptographicException("The store has no private key.");
        var chain = new List<X509Certificate2> { leaf };
        while (certificates.Except(chain).FirstOrDefault(next => next.Subject == chain[^1].Issuer) is { } issuer)
            chain.Add(issuer);
        return (PemText.Export(chain), PemText.ExportKey(leaf).Reveal());
    }

    private T ReadPkcs12<T>(Func<X509Certificate2Collection, T> export)
    {
        // A copy of Java's own truststore has more certificates than the default limit allows.
        var limits = new Pkcs12LoaderLimits(Pkcs12LoaderLimits.Defaults) { MaxCertificates = 2000 };
        var certificates = X509CertificateLoader.LoadPkcs12Collection(
            _bytes,
            password,
            X509KeyStorageFlags.Exportable,
            limits
        );
        try
        {
            return export(certificates);
        }
        finally
        {
            foreach (var certificate in certificates)
                certificate.Dispose();
        }
    }

    private T Decode<T>(Func<T> read)
    {
        try
        {
            return read();
        }
        catch (CryptographicException failure)
        {
            throw PropertyValues.Invalid(
                $"cannot open {path}: {failure.Message.TrimEnd('.')}; check {prefix}.password, and that the file has "
                    + "the format PEM, PKCS12 or JKS",
                failure
            );
        }
    }
}
