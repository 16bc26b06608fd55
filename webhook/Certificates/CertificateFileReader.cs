using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text;

namespace GitOpsKafka.Webhook.Certificates;

/// <summary>Reads a certificate with its key and chain from PEM files.</summary>
internal static class CertificateFileReader
{
    // A chain of a dozen certificates takes 30 KiB.
    private const long MaxFileBytes = 1 << 20;

    /// <param name="current">
    /// The certificate in use. It is returned if it is still valid and the files are unchanged, because parsing them
    /// and building the chain takes milliseconds.
    /// </param>
    public static CertificateReadResult Read(
        string certificateFile,
        string keyFile,
        DateTimeOffset now,
        CertificateReadResult.Usable? current = null
    )
    {
        if (ReadPemFile(certificateFile, "certificate-file", out var certificates) is { } certificateError)
            return certificateError;
        if (ReadPemFile(keyFile, "key-file", out var key) is { } keyError)
            return keyError;
        var digest = Convert.ToHexString(SHA256.HashData(Encoding.UTF8.GetBytes(certificates + key)));
        if (current?.Digest == digest && now < current.NotAfter)
            return current;
        try
        {
            var certificate = X509Certificate2.CreateFromPem(certificates, key);
            if (CheckValidityPeriod(certificate, certificateFile, now) is { } invalid)
                return invalid;
            var chain = new X509Certificate2Collection();
            chain.ImportFromPem(certificates);
            return CertificateReadResult.Usable.Create(certificate, chain) with { Digest = digest };
        }
        catch (Exception exception) when (exception is CryptographicException or ArgumentException)
        {
            return new CertificateReadResult.Unusable(
                $"key-file: {keyFile} contains no PEM private key that matches the certificate in "
                    + $"{certificateFile}: {exception.Message}"
            );
        }
    }

    private static CertificateReadResult.Unusable? CheckValidityPeriod(
        X509Certificate2 certificate,
        string file,
        DateTimeOffset now
    )
    {
        if (certificate.NotAfter.ToUniversalTime() <= now.UtcDateTime)
            return new CertificateReadResult.Unusable(
                $"certificate-file: {file} expired at {certificate.NotAfter.ToUniversalTime():u}"
            );
        if (certificate.NotBefore.ToUniversalTime() > now.UtcDateTime)
            return new CertificateReadResult.Unusable(
                $"certificate-file: {file} is not valid before {certificate.NotBefore.ToUniversalTime():u}"
            );
        return null;
    }

    private static CertificateReadResult.Unusable? ReadPemFile(string file, string option, out string text)
    {
        text = "";
        try
        {
            if (new FileInfo(file) is { Exists: true, Length: > MaxFileBytes })
                return new CertificateReadResult.Unusable($"{option}: {file} is larger than 1 MiB");
            text = File.ReadAllText(file);
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            return new CertificateReadResult.Unusable($"{option}: {file} cannot be read: {exception.Message}");
        }

        return PemEncoding.TryFind(text, out _)
            ? null
            : new CertificateReadResult.Unusable($"{option}: {file} is not in PEM format");
    }
}
