using System.Buffers.Text;
using System.Diagnostics.CodeAnalysis;
using System.Security.Cryptography;
using GitOpsKafka.Reconciler.Git.Signing;

namespace GitOpsKafka.Reconciler.Git.Ssh;

/// <summary>
/// The entries of an OpenSSH known_hosts file for one server. As in ssh, an invalid line is skipped, and the entries
/// without a port apply if the port has none. Immutable. See https://man.openbsd.org/sshd#SSH_KNOWN_HOSTS_FILE_FORMAT.
/// </summary>
internal sealed class KnownHosts
{
    private const string NoMarker = "";
    private const string CaMarker = "@cert-authority";
    private const string RevokedMarker = "@revoked";

    private readonly string _host;
    private readonly List<SshPublicKey> _caKeys;
    private readonly List<SshPublicKey> _revoked;

    /// <param name="host">In lowercase.</param>
    public KnownHosts(string text, string host, int port)
    {
        _host = host;
        var forHost = Read(text, host);
        var forPort = port == SshLogin.DefaultPort ? forHost : Read(text, $"[{host}]:{port}");
        Keys = [.. forPort.Contains(NoMarker) ? forPort[NoMarker] : forHost[NoMarker]];
        _caKeys = [.. forPort[CaMarker], .. forHost[CaMarker]];
        _revoked = [.. forPort[RevokedMarker].Concat(forHost[RevokedMarker]).Select(key => key.WithoutCertificate())];
    }

    /// <summary>The keys that are trusted without a certificate, unless they are revoked.</summary>
    public IReadOnlyList<SshPublicKey> Keys { get; }

    public bool HasCaKeys => _caKeys.Count > 0;

    public bool IsRevoked(SshPublicKey key) =>
        _revoked.Exists(key.WithoutCertificate().IsSameAs)
        || (key.Certificate is { } certificate && _revoked.Exists(certificate.Issuer.IsSameAs));

    /// <summary>SSH.NET checks the validity period of a certificate before it reports the key.</summary>
    public bool Trusts(SshPublicKey key) =>
        !IsRevoked(key) && (Keys.Any(key.WithoutCertificate().IsSameAs) || IsCertified(key.Certificate));

    private bool IsCertified(SshCertificate? certificate) =>
        certificate is { IsForHost: true, HasCriticalOptions: false }
        && _caKeys.Exists(certificate.Issuer.IsSameAs)
        && certificate.Principals.DefaultIfEmpty("*").Any(principal => SshPatterns.Matches(_host, principal));

    /// <returns>The keys of the lines that match the name, by their markers.</returns>
    private static ILookup<string, SshPublicKey> Read(string text, string name)
    {
        var entries = new List<(string Marker, SshPublicKey Key)>();
        foreach (var line in text.TrimStart('\uFEFF').Split('\n', StringSplitOptions.TrimEntries))
        {
            var words = line.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries);
            string[] fields = line.StartsWith('@') ? words : [NoMarker, .. words];
            if (line.StartsWith('#') || fields is not [var marker, var hosts, var type, var base64, ..])
                continue;
            if (MatchesHost(hosts, name) && SshPublicKey.TryParse(type, base64) is { } key)
                entries.Add((marker, key));
        }

        return entries.ToLookup(entry => entry.Marker, entry => entry.Key, StringComparer.Ordinal);
    }

    [SuppressMessage(
        "Security",
        "CA5350",
        Justification = "OpenSSH hashes host names with HMAC-SHA1. The hash authenticates nothing."
    )]
    private static bool MatchesHost(string hosts, string name)
    {
        // Unlike in ssh, a hashed name also counts in a list. Skipping such a line could ignore a revocation.
        var patterns = hosts.Split(',').Select(pattern => IsHashOfName(pattern) ? name : pattern.ToLowerInvariant());
        return SshPatterns.MatchesList(name, string.Join(',', patterns));

        bool IsHashOfName(string pattern) =>
            pattern.Split('|') is ["", "1", var salt, var hash]
            && Base64.IsValid(salt)
            && hash
                == Convert.ToBase64String(
                    HMACSHA1.HashData(Convert.FromBase64String(salt), Encoding.UTF8.GetBytes(name))
                );
    }
}
