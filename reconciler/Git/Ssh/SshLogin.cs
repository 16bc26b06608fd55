using System.Diagnostics.CodeAnalysis;
using System.Text;
using GitOpsKafka.Platform.Ports;
using Renci.SshNet;

namespace GitOpsKafka.Reconciler.Git.Ssh;

/// <summary>
/// The private key for an SSH login, and the trusted host keys. The private key never appears in a message. Immutable.
/// </summary>
/// <param name="knownHosts">The text of an OpenSSH known_hosts file.</param>
/// <param name="location">The origin of both values, for messages.</param>
internal sealed class SshLogin(string privateKey, string knownHosts, string location)
{
    public const int DefaultPort = 22;

    /// <returns>Null when the options name no key.</returns>
    /// <exception cref="DesiredSourceException">A file cannot be read or is empty.</exception>
    public static SshLogin? Read(GitSourceOptions options) =>
        options is { SshKeyFile: { } key, KnownHostsFile: { } hostsFile }
            ? new SshLogin(GitCredentials.ReadFile(key), GitCredentials.ReadFile(hostsFile), key)
            : null;

    /// <summary>Connects to the server. Blocks for at most 30 seconds.</summary>
    /// <returns>The connection, which the caller must dispose.</returns>
    /// <exception cref="DesiredSourceException">The keys are invalid, or the server has no known host key.</exception>
    /// <exception cref="Renci.SshNet.Common.SshException">The server is unreachable or rejects the login.</exception>
    [SuppressMessage("Usage", "VSTHRD002", Justification = "The Git thread has no synchronization context.")]
    public SshClient Connect(GitEndpoint server, CancellationToken cancellationToken)
    {
        var (host, port) = (server.Host.ToLowerInvariant(), server.Port ?? DefaultPort);
        var (key, hostKeys) = LoadKeys(host, port);
        if (hostKeys.Count == 0)
            throw UnknownHostKey(host, null);
        var user = server.User ?? "git";
        var connection = new Renci.SshNet.ConnectionInfo(
            host,
            port,
            user,
            new PrivateKeyAuthenticationMethod(user, key)
        );
        KeepOnly(connection.HostKeyAlgorithms, [.. hostKeys.SelectMany(entry => AlgorithmsOf(entry.Type))]);
        var client = new SshClient(connection);
        var isUntrusted = false;
        client.HostKeyReceived += (_, received) =>
        {
            received.CanTrust = hostKeys.Exists(entry => entry.Key == Convert.ToBase64String(received.HostKey));
            isUntrusted |= !received.CanTrust;
        };
        try
        {
            client.ConnectAsync(cancellationToken).GetAwaiter().GetResult();
            return client;
        }
        catch (Exception failure)
        {
            client.Dispose();
            if (isUntrusted)
                throw UnknownHostKey(host, failure);
            throw;
        }
    }

    // An RSA key supports several signature algorithms. The one named ssh-rsa uses SHA-1 and is not accepted.
    private static string[] AlgorithmsOf(string type) => type == "ssh-rsa" ? ["rsa-sha2-512", "rsa-sha2-256"] : [type];

    // A server has host keys of several types, so negotiate only the types for which a key is known.
    private static void KeepOnly<T>(IDictionary<string, T> algorithms, HashSet<string> allowed)
    {
        foreach (var name in algorithms.Keys.Where(name => !allowed.Contains(name)).ToList())
            algorithms.Remove(name);
    }

    private (PrivateKeyFile Key, List<(string Type, string Key)> Known) LoadKeys(string host, int port)
    {
        try
        {
            return (
                new PrivateKeyFile(new MemoryStream(Encoding.UTF8.GetBytes(privateKey))),
                KnownHosts.KeysOf(knownHosts, host, port)
            );
        }
        catch (Exception failure)
        {
            // SSH.NET throws many exception types for a malformed key.
            throw new DesiredSourceException(
                GitReason.SecretUnusable,
                $"the SSH key in \"{location}\" or its known hosts cannot be used: {failure.Message}: "
                    + "provide a private key without a passphrase, and known hosts in the output format "
                    + "of ssh-keyscan",
                failure
            );
        }
    }

    private DesiredSourceException UnknownHostKey(string host, Exception? inner) =>
        new(
            GitReason.HostKeyUnknown,
            $"{host}: the server's host key is not in the known hosts for \"{location}\": "
                + "compare the output of ssh-keyscan with the key that the server's operator publishes, and add it",
            inner
        );
}
