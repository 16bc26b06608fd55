using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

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
    /// <exception cref="InvalidDataException">The message names the unusable file and what is wrong with it.</exception>
    public static LoadedCertificate Read(
        string certificateFile,
        string keyFile,
        DateTimeOffset now,
        LoadedCertificate? current = null
    )
    {
        var certificates = ReadPemFile(certificateFile, "certificate-file");
        var key = ReadPemFile(keyFile, "key-file");
        var digest = Convert.ToHexString(SHA256.HashData(Encoding.UTF8.GetBytes(certificates + key)));
        if (current?.Digest == digest && now < current.NotAfter)
            return current;
        try
        {
            var loaded = new LoadedCertificate(certificates, key) { Digest = digest };
            CheckValidityPeriod(loaded.Certificate, certificateFile, now);
            return loaded;
        }
        catch (Exception exception) when (exception is CryptographicException or ArgumentException)
        {
            throw new InvalidDataException(
                $"key-file: {keyFile} contains no PEM private key that matches the certificate in "
                    + $"{certificateFile}: {exception.Message}",
                exception
            );
        }
    }

    private static void CheckValidityPeriod(X509Certificate2 certificate, string file, DateTimeOffset now)
    {
        if (certificate.NotAfter.ToUniversalTime() <= now.UtcDateTime)
            throw new InvalidDataException(
                $"certificate-file: {file} expired at {certificate.NotAfter.ToUniversalTime():u}"
            );
        if (certificate.NotBefore.ToUniversalTime() > now.UtcDateTime)
            throw new InvalidDataException(
                $"certificate-file: {file} is not valid before {certificate.NotBefore.ToUniversalTime():u}"
            );
    }

    private static string ReadPemFile(string file, string option)
    {
        try
        {
            if (new FileInfo(file) is { Exists: true, Length: > MaxFileBytes })
                throw new InvalidDataException($"{option}: {file} is larger than 1 MiB");
            var text = File.ReadAllText(file);
            return PemEncoding.TryFind(text, out _)
                ? text
                : throw new InvalidDataException($"{option}: {file} is not in PEM format");
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            throw new InvalidDataException($"{option}: {file} cannot be read: {exception.Message}", exception);
        }
    }
}
