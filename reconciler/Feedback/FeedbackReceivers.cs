using GitOpsKafka.Platform.Kinds.Sources;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Reconciler.Git;
using GitOpsKafka.Reconciler.Sources;

namespace GitOpsKafka.Reconciler.Feedback;

/// <summary>The clients for the feedback of one source. Immutable.</summary>
/// <param name="Statuses">Null if commit statuses are not enabled.</param>
/// <param name="Notifications">Null if notifications are not enabled.</param>
internal sealed record FeedbackReceivers(CommitStatusClient? Statuses, NotificationClient? Notifications)
{
    /// <summary>Creates the clients of a GitSource. They read only Secrets in its namespace.</summary>
    public static FeedbackReceivers Of(GitSource source, SourceAccess access, FeedbackHttp http, ConsoleLinks? links)
    {
        CommitStatusClient? statuses = null;
        if (source.Spec.CommitStatus is { } spec)
        {
            statuses = new CommitStatusClient(
                source.Key,
                source.Spec.Url,
                spec,
                (api, token) => access.ReadFeedbackAsync(spec.SecretRef, "token", api.IsOnGitHost, token),
                http,
                links
            );
        }

        NotificationClient? notifications = null;
        if (source.Spec.Notifications is { } webhook)
        {
            notifications = new NotificationClient(
                webhook.Format,
                token => access.ReadFeedbackAsync(webhook.SecretRef, "url", isOnGitHost: false, token),
                http,
                links
            );
        }

        return new FeedbackReceivers(statuses, notifications);
    }

    /// <summary>Creates the clients of the reconciler's own repository. A GitSource never uses these files.</summary>
    public static FeedbackReceivers Of(
        ResourceKey source,
        GitSourceOptions git,
        FeedbackOptions options,
        FeedbackHttp http,
        ConsoleLinks? links
    )
    {
        CommitStatusClient? statuses = null;
        if (FeedbackConsistencyValidator.Parse<GitProvider>(options.Provider) is { } provider)
        {
            var spec = new CommitStatusSpec
            {
                Provider = provider,
                ApiUrl = options.ApiUrl,
                Context = options.Context,
                TargetUrl = options.TargetUrl,
            };
            statuses = new CommitStatusClient(
                source,
                git.Url,
                spec,
                (api, _) =>
                    ReadFilesAsync(options.TokenFile!, options.ApiCaFile ?? (api.IsOnGitHost ? git.CaFile : null)),
                http,
                links
            );
        }

        NotificationClient? notifications = null;
        if (options.NotificationUrlFile is { } urlFile)
        {
            notifications = new NotificationClient(
                FeedbackConsistencyValidator.Parse<NotificationFormat>(options.NotificationFormat)!.Value,
                _ => ReadFilesAsync(urlFile, options.NotificationCaFile),
                http,
                links
            );
        }

        return new FeedbackReceivers(statuses, notifications);
    }

    private static Task<FeedbackSecret> ReadFilesAsync(string secretFile, string? caFile) =>
        Task.FromResult(
            new FeedbackSecret(GitCredentials.ReadFile(secretFile), caFile is null ? null : ServerTrust.Read(caFile))
        );
}
