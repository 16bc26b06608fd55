using System.Diagnostics.CodeAnalysis;
using System.Security.Cryptography;
using System.Text;

namespace GitOpsKafka.Reconciler.Git.Ssh;

/// <summary>
/// Reads host keys from an OpenSSH known_hosts file. See https://man.openbsd.org/sshd#SSH_KNOWN_HOSTS_FILE_FORMAT.
/// </summary>
internal static class KnownHosts
{
    private const string HashedPrefix = "|1|";

    /// <returns>The key type and the base64 key of each line that matches the server.</returns>
    /// <exception cref="FormatException">A line does not consist of a host, a key type and a key.</exception>
    public static List<(string Type, string Key)> KeysOf(string text, string host, int port)
    {
        var name = port == SshLogin.DefaultPort ? host : $"[{host}]:{port}";
        var lines = text.Split('\n')
            .Select(line => line.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries))
            .Where(words => words.Length > 0 && words[0][0] != '#')
            .ToList();
        // Markers are rejected, because silently skipping one could accept a revoked key.
        if (lines.Exists(words => words.Length < 3 || words[0][0] == '@'))
            throw new FormatException(
                "a line does not consist of a host, a key type and a key; markers such as @revoked are not supported"
            );
        return
        [
            .. lines
                .Where(words => words[0].Split(',').Any(hostEntry => MatchesHost(hostEntry, name)))
                .Select(words => (words[1], words[2])),
        ];
    }

    [SuppressMessage(
        "Security",
        "CA5350",
        Justification = "OpenSSH hashes host names with HMAC-SHA1. The hash authenticates nothing."
    )]
    private static bool MatchesHost(string hostEntry, string name)
    {
        if (!hostEntry.StartsWith(HashedPrefix, StringComparison.Ordinal))
            return hostEntry.Equals(name, StringComparison.OrdinalIgnoreCase);
        var parts = hostEntry[HashedPrefix.Length..].Split('|');
        return parts.Length == 2
            && Convert.ToBase64String(
                HMACSHA1.HashData(Convert.FromBase64String(parts[0]), Encoding.UTF8.GetBytes(name))
            ) == parts[1];
    }
}
