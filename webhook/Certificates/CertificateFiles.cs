using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text;

namespace GitOpsKafka.Webhook.Certificates;

/// <summary>PEM files → certificate with its key and chain.</summary>
internal static class CertificateFiles
{
    // A chain of a dozen certificates has 30 KiB.
    private const long LargestFile = 1 << 20;

    /// <param name="current">Given back while it is valid and the files hold what it was read from: to parse them and build the chain takes milliseconds.</param>
    public static CertificateReading Read(string certificateFile, string keyFile, DateTimeOffset now, CertificateReading.Usable? current = null)
    {
        if (Text(certificateFile, "certificate-file", out var certificates) is { } noCertificate)
            return noCertificate;
        if (Text(keyFile, "key-file", out var key) is { } noKey)
            return noKey;
        var digest = Convert.ToHexString(SHA256.HashData(Encoding.UTF8.GetBytes(certificates + key)));
        if (current?.Digest == digest && now < current.NotAfter)
            return current;
        try
        {
            var certificate = X509Certificate2.CreateFromPem(certificates, key);
            if (OutOfTime(certificate, certificateFile, now) is { } invalid)
                return invalid;
            var chain = new X509Certificate2Collection();
            chain.ImportFromPem(certificates);
            return CertificateReading.Usable.Of(certificate, chain) with { Digest = digest };
        }
        catch (Exception failure) when (failure is CryptographicException or ArgumentException)
        {
            return new CertificateReading.Unusable($"key-file: {keyFile} holds no private key in PEM that fits the certificate in {certificateFile}: {failure.Message}");
        }
    }

    private static CertificateReading.Unusable? OutOfTime(X509Certificate2 certificate, string file, DateTimeOffset now)
    {
        if (certificate.NotAfter.ToUniversalTime() <= now.UtcDateTime)
            return new CertificateReading.Unusable($"certificate-file: {file} expired at {certificate.NotAfter.ToUniversalTime():u}");
        if (certificate.NotBefore.ToUniversalTime() > now.UtcDateTime)
            return new CertificateReading.Unusable($"certificate-file: {file} is not valid before {certificate.NotBefore.ToUniversalTime():u}");
        return null;
    }

    private static CertificateReading.Unusable? Text(string file, string option, out string text)
    {
        text = "";
        try
        {
            if (new FileInfo(file) is { Exists: true, Length: > LargestFile })
                return new CertificateReading.Unusable($"{option}: {file} is larger than 1 MiB");
            text = File.ReadAllText(file);
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            return new CertificateReading.Unusable($"{option}: {file} cannot be read: {failure.Message}");
        }

        return PemEncoding.TryFind(text, out _) ? null : new CertificateReading.Unusable($"{option}: {file} holds no PEM");
    }
}
