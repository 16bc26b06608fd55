using GitOpsKafka.Core.Kinds.Sources;
using GitOpsKafka.Reconciler.Git;
using GitOpsKafka.Reconciler.Git.Fetching;
using GitOpsKafka.Reconciler.Sources;

namespace GitOpsKafka.Reconciler.Feedback;

/// <summary>Where the feedback of one source goes, and how its secrets are read. Immutable.</summary>
/// <param name="Statuses">Null if commit statuses are not enabled.</param>
/// <param name="Format">The format of notifications; null if they are not enabled.</param>
internal sealed record FeedbackReceivers(
    string CloneUrl,
    CommitStatusSpec? Statuses,
    Func<ProviderApi, CancellationToken, Task<FeedbackSecret>> ReadToken,
    NotificationFormat? Format,
    Func<CancellationToken, Task<FeedbackSecret>> ReadUrl
)
{
    /// <summary>Returns the receivers of a GitSource. They read only Secrets in its namespace.</summary>
    public static FeedbackReceivers Of(GitSourceSpec spec, SourceAccess access) =>
        new(
            spec.Url,
            spec.CommitStatus,
            (api, token) => access.ReadFeedbackAsync(spec.CommitStatus!.SecretRef, "token", api.IsOnGitHost, token),
            spec.Notifications?.Format,
            token => access.ReadFeedbackAsync(spec.Notifications!.SecretRef, "url", isOnGitHost: false, token)
        );

    /// <summary>Returns the receivers of the reconciler's own repository. A GitSource never uses these files.</summary>
    public static FeedbackReceivers Of(GitSourceOptions git, FeedbackOptions options)
    {
        var statuses = FeedbackConsistencyValidator.Parse<GitProvider>(options.Provider) is { } provider
            ? new CommitStatusSpec
            {
                Provider = provider,
                ApiUrl = options.ApiUrl,
                Context = options.Context,
                TargetUrl = options.TargetUrl,
            }
            : null;
        var format = FeedbackConsistencyValidator.Parse<NotificationFormat>(options.NotificationFormat);
        return new FeedbackReceivers(
            git.Url,
            statuses,
            (api, _) => ReadFilesAsync(options.TokenFile!, options.ApiCaFile ?? (api.IsOnGitHost ? git.CaFile : null)),
            options.NotificationUrlFile is null ? null : format,
            _ => ReadFilesAsync(options.NotificationUrlFile!, options.NotificationCaFile)
        );
    }

    private static Task<FeedbackSecret> ReadFilesAsync(string secretFile, string? caFile) =>
        Task.FromResult(
            new FeedbackSecret(GitCredentials.ReadFile(secretFile), caFile is null ? null : ServerTrust.Read(caFile))
        );
}
