using System.Diagnostics.CodeAnalysis;
using GitOpsKafka.Clients.Git;
using GitOpsKafka.Reconciler.Git.Fetching;
using Renci.SshNet;
using Renci.SshNet.Common;
using Renci.SshNet.Security;

namespace GitOpsKafka.Reconciler.Git.Ssh;

/// <summary>
/// The private key for an SSH login, and the trusted host keys. The private key never appears in a message. Immutable.
/// </summary>
/// <param name="knownHosts">The text of an OpenSSH known_hosts file.</param>
/// <param name="location">The origin of both values, for messages.</param>
internal sealed class SshLogin(string privateKey, string knownHosts, string location)
{
    public const int DefaultPort = 22;

    private const int MaxKnownHostsBytes = 4 << 20;

    /// <returns>Null when the options name no key.</returns>
    /// <exception cref="DesiredSourceException">A file cannot be read or is empty.</exception>
    public static SshLogin? Read(GitSourceOptions options) =>
        options is { SshKeyFile: { } key, KnownHostsFile: { } hostsFile }
            ? new SshLogin(GitCredentials.ReadFile(key), GitCredentials.ReadFile(hostsFile, MaxKnownHostsBytes), key)
            : null;

    /// <summary>Connects to the server. Blocks for at most two attempts of 30 seconds.</summary>
    /// <returns>The connection, which the caller must dispose.</returns>
    /// <exception cref="DesiredSourceException">The keys are invalid, or the server has no known host key.</exception>
    /// <exception cref="SshException">The server is unreachable or rejects the login.</exception>
    public SshClient Connect(GitEndpoint server, CancellationToken cancellationToken)
    {
        var (host, port) = (server.Host.ToLowerInvariant(), server.Port ?? DefaultPort);
        var user = server.User ?? "git";
        var key = LoadKey();
        var known = new KnownHosts(knownHosts, host, port);
        // SSH.NET disconnects at an expired certificate, where ssh falls back to the known keys.
        var client = known.HasCaKeys ? Attempt(allowsCertificates: true) : null;
        if (client is null && known.Keys.Count > 0)
            client = Attempt(allowsCertificates: false);
        var problem = known.HasCaKeys ? "has no valid certificate for this host, and is not" : "is not";
        return client ?? throw UnknownHostKey(host, problem, null);

        SshClient? Attempt(bool allowsCertificates)
        {
            var candidate = new SshClient(host, port, user, key);
            var check = new HostKeyCheck(known);
            check.Attach(candidate, allowsCertificates);
            return TryConnect(candidate, check, cancellationToken) ? candidate : null;
        }
    }

    /// <returns>False if the host key is not trusted. A client that has not connected is disposed.</returns>
    [SuppressMessage("Usage", "VSTHRD002", Justification = "The Git thread has no synchronization context.")]
    private bool TryConnect(SshClient client, HostKeyCheck check, CancellationToken cancellationToken)
    {
        var host = client.ConnectionInfo.Host;
        try
        {
            client.ConnectAsync(cancellationToken).GetAwaiter().GetResult();
            return true;
        }
        catch (Exception failure)
        {
            client.Dispose();
            cancellationToken.ThrowIfCancellationRequested();
            if (check.IsRevoked)
                throw UnknownHostKey(host, "or its CA is marked as @revoked", failure);
            if (check.HasFailed)
                return false;
            throw;
        }
    }

    private Sha1Last LoadKey()
    {
        try
        {
            return new Sha1Last(SshPrivateKey.Read(privateKey));
        }
        catch (Exception failure)
        {
            // The libraries throw many exception types for a malformed key.
            throw new DesiredSourceException(
                GitReason.SecretUnusable,
                $"the SSH key in \"{location}\" cannot be used: {failure.Message}: "
                    + "provide an Ed25519, ECDSA or RSA private key without a passphrase",
                failure
            );
        }
    }

    private DesiredSourceException UnknownHostKey(string host, string problem, Exception? inner) =>
        new(
            GitReason.HostKeyUnknown,
            $"{host}: the server's host key {problem} in the known hosts for \"{location}\": "
                + "compare the output of ssh-keyscan with the key that the server's operator publishes, and add it",
            inner
        );

    /// <summary>
    /// SSH.NET tries an RSA key with SHA-1 first. GitHub accepts that login and then refuses the fetch, so SHA-1 is left
    /// for the servers that know nothing else.
    /// </summary>
    private sealed class Sha1Last(PrivateKeyFile key) : IPrivateKeySource
    {
        public IReadOnlyCollection<HostAlgorithm> HostKeyAlgorithms { get; } =
        [.. key.HostKeyAlgorithms.OrderBy(algorithm => algorithm.Name == "ssh-rsa")];
    }
}
