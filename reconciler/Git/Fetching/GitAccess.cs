using GitOpsKafka.Clients.Git;
using GitOpsKafka.Reconciler.Git.Signing;
using GitOpsKafka.Reconciler.Git.Ssh;

namespace GitOpsKafka.Reconciler.Git.Fetching;

/// <summary>
/// The URL, credentials and trusted keys for one poll of a repository. They are read again for each poll. Immutable.
/// </summary>
/// <param name="Trust">The trusted CAs; null for the system's trust store.</param>
internal sealed record GitAccess(GitUrl Url, GitCredentials? Credentials, ServerTrust? Trust)
{
    /// <summary>The SSH login, which every SSH connection requires; null for other transports.</summary>
    public SshLogin? Ssh { get; init; }

    /// <summary>The keys that may sign commits; null if signatures are not verified.</summary>
    public CommitSigners? Signers { get; init; }

    /// <exception cref="DesiredSourceException">A file that the options name cannot be used.</exception>
    public static GitAccess Read(GitUrl url, GitSourceOptions options) =>
        new(url, GitCredentials.Read(options), options.CaFile is { } caFile ? ServerTrust.Read(caFile) : null)
        {
            Ssh = SshLogin.Read(options),
            Signers = options.SignersFile is { } signersFile ? ReadSigners(signersFile) : null,
        };

    private static CommitSigners ReadSigners(string path)
    {
        try
        {
            return CommitSigners.Parse(File.ReadAllText(path), path);
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            throw new DesiredSourceException(
                GitReason.SignersUnusable,
                $"the allowed signers in \"{path}\" cannot be read: {failure.Message}",
                failure
            );
        }
    }
}
