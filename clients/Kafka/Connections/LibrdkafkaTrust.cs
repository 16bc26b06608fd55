using System.Formats.Asn1;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using GitOpsKafka.Clients.Network;

namespace GitOpsKafka.Clients.Kafka.Connections;

/// <summary>
/// Makes librdkafka trust an issuing CA without its root. OpenSSL does that only for a certificate that has explicit
/// trust settings, and librdkafka reads those only from a file. Thread-safe. Source: "Trust Anchors" in
/// https://docs.openssl.org/3.0/man1/openssl-verification-options/.
/// </summary>
internal static class LibrdkafkaTrust
{
    private const string ServerAuthenticationOid = "1.3.6.1.5.5.7.3.1";

    private static readonly Lock Gate = new();

    /// <summary>Only this user can write to the directory, so no other user can add a CA.</summary>
    private static DirectoryInfo? _directory;

    /// <summary>Sets the property for the trusted CAs.</summary>
    /// <exception cref="IOException">The temporary directory is not writable.</exception>
    public static void Set(Dictionary<string, string> properties, string caPem)
    {
        var trusted = new X509Certificate2Collection();
        trusted.ImportFromPem(caPem);
        if (trusted.Any(certificate => TrustAnchors.LacksIssuer(certificate, trusted)))
            properties["ssl.ca.location"] = WriteFile(string.Join('\n', trusted.Select(ToTrustedPem)));
        else
            properties["ssl.ca.pem"] = caPem;
    }

    /// <summary>Appends OpenSSL's X509_CERT_AUX structure, which lists the trusted purposes.</summary>
    private static string ToTrustedPem(X509Certificate2 certificate)
    {
        var settings = new AsnWriter(AsnEncodingRules.DER);
        using (settings.PushSequence())
        using (settings.PushSequence())
            settings.WriteObjectIdentifier(ServerAuthenticationOid);
        return PemEncoding.WriteString("TRUSTED CERTIFICATE", [.. certificate.RawData, .. settings.Encode()]);
    }

    /// <summary>Names the file after its content, so that all clients of a cluster share one file.</summary>
    private static string WriteFile(string text)
    {
        var content = Encoding.ASCII.GetBytes(text + "\n");
        lock (Gate)
        {
            if (_directory is null || !Directory.Exists(_directory.FullName))
                _directory = CreateDirectory();
            var path = Path.Combine(_directory.FullName, $"{Convert.ToHexStringLower(SHA256.HashData(content))}.pem");
            if (new FileInfo(path) is not { Exists: true } file || file.Length != content.Length)
                File.WriteAllBytes(path, content);
            return path;
        }
    }

    private static DirectoryInfo CreateDirectory()
    {
        var directory = Directory.CreateTempSubdirectory("gitopskafka-ca-");
        AppDomain.CurrentDomain.ProcessExit += (_, _) =>
        {
            if (Directory.Exists(directory.FullName))
                directory.Delete(recursive: true);
        };
        return directory;
    }
}
