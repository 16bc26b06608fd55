using GitOpsKafka.Clients.Git;
using GitOpsKafka.Core.Certificates;
using GitOpsKafka.Core.Kinds.Sources;
using GitOpsKafka.Reconciler.Feedback;
using GitOpsKafka.Reconciler.Git;
using GitOpsKafka.Reconciler.Git.Fetching;
using GitOpsKafka.Reconciler.Git.Signing;
using GitOpsKafka.Reconciler.Git.Ssh;

namespace GitOpsKafka.Reconciler.Sources;

/// <summary>
/// Reads the Secrets of a GitSource. They are read again for each poll, so a rotated token takes effect immediately.
/// Their contents never appear in a message.
/// </summary>
internal sealed class SourceAccess(GitSource source, IKubernetesApi kubernetes)
{
    /// <exception cref="DesiredSourceException">
    /// A Secret does not exist, cannot be read, or lacks a required key.
    /// </exception>
    public async Task<GitAccess> ReadAsync(CancellationToken cancellationToken)
    {
        var url = GitUrl.Parse(source.Spec.Url);
        var secret = source.Spec.Credentials is { } credentials
            ? await GetSecretAsync(credentials.Name, cancellationToken)
            : null;
        var trust = await ReadTrustAsync(cancellationToken);
        return new GitAccess(url, secret is null || url.IsSsh ? null : ReadCredentials(secret), trust)
        {
            Ssh =
                secret is not null && url.IsSsh
                    ? new SshLogin(
                        GetRequiredText(secret, "ssh-privatekey"),
                        GetRequiredText(secret, "known_hosts"),
                        secret.Key.Name
                    )
                    : null,
            Signers = source.Spec.Signers is { } signers
                ? CommitSigners.Parse(await ReadValueAsync(signers, cancellationToken), LocationOf(signers))
                : null,
        };
    }

    /// <summary>Reads the API token or the webhook URL of the source's feedback, and the CAs of its server.</summary>
    /// <param name="isOnGitHost">Whether the CAs of the repository apply if the Secret has none.</param>
    /// <inheritdoc cref="ReadAsync"/>
    public async Task<FeedbackSecret> ReadFeedbackAsync(
        ObjectRef reference,
        string key,
        bool isOnGitHost,
        CancellationToken cancellationToken
    )
    {
        var secret = await GetSecretAsync(reference.Name, cancellationToken);
        var value = GetRequiredText(secret, key);
        if (GetText(secret, "ca.crt") is { } pem)
            return new FeedbackSecret(value, ServerTrust.Parse(pem, $"{reference.Name}/ca.crt"));
        return new FeedbackSecret(value, isOnGitHost ? await ReadTrustAsync(cancellationToken) : null);
    }

    private async Task<ServerTrust?> ReadTrustAsync(CancellationToken cancellationToken) =>
        source.Spec.TrustedCertificates is { } caReference
            ? ServerTrust.Parse(await ReadValueAsync(caReference, cancellationToken), LocationOf(caReference))
            : null;

    private static string LocationOf(SecretValue value) => $"{value.SecretKeyRef.Name}/{value.SecretKeyRef.Key}";

    private static GitCredentials ReadCredentials(KubeObject secret) =>
        (GetText(secret, "token") ?? GetText(secret, "password")) is { } password
            ? new GitCredentials(GetText(secret, "username"), password)
            : throw InvalidSecret(secret.Key.Name, "it has neither a token nor a password key: add one of them");

    private static string GetRequiredText(KubeObject secret, string key) =>
        GetText(secret, key) ?? throw InvalidSecret(secret.Key.Name, $"it has no {key} key: add the key");

    private static string? GetText(KubeObject secret, string key) =>
        SecretText.Read(secret, key)?.TrimStart('\uFEFF').Trim() is { Length: > 0 } text ? text : null;

    private async Task<string> ReadValueAsync(SecretValue value, CancellationToken cancellationToken) =>
        GetRequiredText(await GetSecretAsync(value.SecretKeyRef.Name, cancellationToken), value.SecretKeyRef.Key);

    private async Task<KubeObject> GetSecretAsync(string name, CancellationToken cancellationToken)
    {
        try
        {
            return await kubernetes.GetAsync(
                new ObjectKey(ResourceType.Secrets, source.Metadata.Namespace, name),
                cancellationToken
            ) ?? throw InvalidSecret(name, "it does not exist: create it in the namespace of the GitSource");
        }
        catch (KubernetesApiException failure)
        {
            throw InvalidSecret(name, $"it could not be read: {failure.Message}", failure);
        }
    }

    private static DesiredSourceException InvalidSecret(string name, string problem, Exception? inner = null) =>
        new(GitReason.SecretUnusable, $"Secret {name} cannot be used: {problem}", inner);
}
