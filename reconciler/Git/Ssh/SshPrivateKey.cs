using System.Security.Cryptography;
using Org.BouncyCastle.Crypto.Parameters;
using Org.BouncyCastle.Security;
using Renci.SshNet;
using Renci.SshNet.Security;

namespace GitOpsKafka.Reconciler.Git.Ssh;

/// <summary>Converts the private keys that OpenSSH accepts to the forms that SSH.NET reads correctly.</summary>
internal static class SshPrivateKey
{
    /// <summary>Throws one of many exception types if the key is malformed or has a passphrase.</summary>
    public static PrivateKeyFile Read(string text)
    {
        // OpenSSL writes the parameters of a curve before the key.
        for (
            var rest = text.AsSpan().TrimStart('\uFEFF');
            PemEncoding.TryFind(rest, out var pem);
            rest = rest[pem.Location.End..]
        )
        {
            if (rest[pem.Label].EndsWith("PRIVATE KEY", StringComparison.Ordinal))
                return Read(rest[pem.Label].ToString(), Convert.FromBase64String(rest[pem.Base64Data].ToString()));
        }

        return Open(text);
    }

    private static PrivateKeyFile Read(string label, byte[] content)
    {
        var pkcs8 = label == "PRIVATE KEY" ? PrivateKeyFactory.CreateKey(content) : null;
        // SSH.NET takes the ASN.1 header of the seed for a part of the seed, which yields another key.
        if (pkcs8 is Ed25519PrivateKeyParameters seed)
            return new PrivateKeyFile(new ED25519Key(seed.GetEncoded()));
        var pem = PemEncoding.WriteString(label, content);
        return Open(pkcs8 is ECPrivateKeyParameters || label == "EC PRIVATE KEY" ? WithNamedCurve(pem) : pem);
    }

    /// <summary>SSH.NET requires the name of the curve and the public point, which are both optional.</summary>
    private static string WithNamedCurve(string pem)
    {
        using var key = ECDsa.Create();
        key.ImportFromPem(pem);
        var parameters = key.ExportParameters(includePrivateParameters: true);
        // The import fails if the point is on another curve of this size.
        parameters.Curve = key.KeySize switch
        {
            256 => ECCurve.NamedCurves.nistP256,
            384 => ECCurve.NamedCurves.nistP384,
            _ => ECCurve.NamedCurves.nistP521,
        };
        key.ImportParameters(parameters);
        return key.ExportECPrivateKeyPem();
    }

    private static PrivateKeyFile Open(string text) => new(new MemoryStream(Encoding.UTF8.GetBytes(text)));
}
