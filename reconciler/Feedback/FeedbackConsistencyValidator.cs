using System.Text.RegularExpressions;
using GitOpsKafka.Core.Kinds.Sources;

namespace GitOpsKafka.Reconciler.Feedback;

/// <summary>Validates the feedback options against each other and against the URL of the repository.</summary>
/// <param name="cloneUrl">Null or empty if the reconciler has no repository of its own.</param>
internal sealed partial class FeedbackConsistencyValidator(string? cloneUrl) : IValidateOptions<FeedbackOptions>
{
    /// <summary>Returns the provider or the format with this name, or null if there is none.</summary>
    public static T? Parse<T>(string? name)
        where T : struct, Enum =>
        Enum.GetValues<T>()
            .Cast<T?>()
            .FirstOrDefault(value => string.Equals(value.ToString(), name, StringComparison.OrdinalIgnoreCase));

    public ValidateOptionsResult Validate(string? name, FeedbackOptions options)
    {
        string[] problems = [.. CheckCommitStatus(options), .. CheckNotifications(options)];
        return problems.Length == 0 ? ValidateOptionsResult.Success : ValidateOptionsResult.Fail(problems);
    }

    private IEnumerable<string> CheckCommitStatus(FeedbackOptions options)
    {
        if (options.Provider is null)
        {
            if (
                (options.TokenFile ?? options.ApiUrl ?? options.ApiCaFile ?? options.Context ?? options.TargetUrl)
                is not null
            )
                yield return "Provider: is required for commit statuses: set it to github, gitlab or gitea";
            yield break;
        }

        if (options.TokenFile is null)
            yield return "TokenFile: is required for commit statuses: set it to the file with the API token";
        if (options.Context is { } context && !IsValid(context, ContextPattern()))
            yield return $"Context: {CommitStatusSpec.ContextHint}, and have at most 255 characters";
        if (options.TargetUrl is { } link && !IsValid(link, TargetUrlPattern()))
            yield return $"TargetUrl: {CommitStatusSpec.TargetUrlHint}, and have at most 255 characters";
        if (Parse<GitProvider>(options.Provider) is not { } provider)
            yield return $"Provider: \"{options.Provider}\" is not supported: use github, gitlab or gitea";
        else if (string.IsNullOrEmpty(cloneUrl))
            yield return "Provider: requires Git:Url: for a GitSource, set spec.commitStatus instead";
        else if (CheckApi(provider, cloneUrl, options.ApiUrl) is { } problem)
            yield return $"ApiUrl: {problem}";
    }

    private IEnumerable<string> CheckNotifications(FeedbackOptions options)
    {
        if (Parse<NotificationFormat>(options.NotificationFormat) is null)
            yield return $"NotificationFormat: \"{options.NotificationFormat}\" is not supported: use slack or json";
        if (options is { NotificationUrlFile: null, NotificationCaFile: not null })
            yield return "NotificationCaFile: requires NotificationUrlFile: set both or neither";
        if (options.NotificationUrlFile is not null && string.IsNullOrEmpty(cloneUrl))
            yield return "NotificationUrlFile: requires Git:Url: for a GitSource, set spec.notifications instead";
    }

    private static bool IsValid(string text, Regex pattern) =>
        text.Length <= CommitStatusSpec.MaxTextLength && pattern.IsMatch(text);

    private static string? CheckApi(GitProvider provider, string repository, string? apiUrl)
    {
        try
        {
            ProviderApi.Of(provider, repository, apiUrl);
            return null;
        }
        catch (FormatException invalid)
        {
            return invalid.Message;
        }
    }

    [GeneratedRegex(CommitStatusSpec.ContextPattern, RegexOptions.ExplicitCapture)]
    private static partial Regex ContextPattern();

    [GeneratedRegex(CommitStatusSpec.TargetUrlPattern, RegexOptions.ExplicitCapture)]
    private static partial Regex TargetUrlPattern();
}
