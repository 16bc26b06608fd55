namespace GitOpsKafka.Reconciler.Feedback;

/// <summary>The flags for commit statuses and notifications, of the reconciler and of <c>gitopskafka run</c>.</summary>
internal static class FeedbackSwitches
{
    public static IReadOnlyList<Switch> All { get; } =
    [
        new(
            "--commit-status-provider",
            "Feedback:Provider",
            "Set a status on each commit, with the API of github, gitlab or gitea.",
            "NAME"
        ),
        new("--commit-status-token-file", "Feedback:TokenFile", "Path to the API token for commit statuses.", "FILE"),
        new(
            "--commit-status-api-url",
            "Feedback:ApiUrl",
            "The base URL of the API. By default, it is derived from the repository URL.",
            "URL"
        ),
        new(
            "--commit-status-context",
            "Feedback:Context",
            "The name of the status. Defaults to gitopskafka/NAMESPACE/SOURCE.",
            "NAME"
        ),
        new(
            "--commit-status-target-url",
            "Feedback:TargetUrl",
            "The link of the status, with {commit}, {branch}, {namespace} and {source} as placeholders.",
            "URL"
        ),
        new(
            "--notification-url-file",
            "Feedback:NotificationUrlFile",
            "Path to the URL of a webhook that receives failures, blocked changes and drift.",
            "FILE"
        ),
        new(
            "--notification-format",
            "Feedback:NotificationFormat",
            "The format of notifications: slack or json. Defaults to slack.",
            "FORMAT"
        ),
        new(
            "--console-url",
            "Console:Url",
            "The URL of the console, to which commit statuses and notifications link.",
            "URL"
        ),
    ];
}
