namespace GitOpsKafka.Reconciler.Feedback;

/// <summary>
/// Configures the commit statuses and notifications of the reconciler's own repository, and the timing for all sources.
/// </summary>
public sealed class FeedbackOptions
{
    public const string Section = "Feedback";

    /// <summary>The software of the Git server, which enables commit statuses.</summary>
    /// <value><c>github</c>, <c>gitlab</c> or <c>gitea</c>. Use <c>gitea</c> for Forgejo.</value>
    public string? Provider { get; set; }

    /// <summary>The file with the API token. It is read again for every status.</summary>
    public string? TokenFile { get; set; }

    /// <summary>The base URL of the API. By default, it is derived from the URL of the repository.</summary>
    public string? ApiUrl { get; set; }

    /// <summary>
    /// The file with the CA certificates of the API. By default, <c>Git:CaFile</c> applies to an API on the host of the
    /// repository, and the system's trust store to any other.
    /// </summary>
    public string? ApiCaFile { get; set; }

    /// <summary>The name of the status. By default, it is <c>gitopskafka/NAMESPACE/SOURCE</c>.</summary>
    public string? Context { get; set; }

    /// <summary>
    /// The link of the status. It can contain <c>{commit}</c>, <c>{branch}</c>, <c>{namespace}</c> and <c>{source}</c>.
    /// </summary>
    public string? TargetUrl { get; set; }

    /// <summary>
    /// The file with the HTTPS URL of a webhook, which enables notifications. It is read again for every notification.
    /// </summary>
    public string? NotificationUrlFile { get; set; }

    /// <summary>The format of notifications: <c>slack</c> or <c>json</c>.</summary>
    public string NotificationFormat { get; set; } = "slack";

    /// <summary>The file with the CA certificates of the webhook. The default is the system's CAs.</summary>
    public string? NotificationCaFile { get; set; }

    /// <summary>How long new problems are collected before they are notified.</summary>
    [DurationRange("0s", "1h")]
    public TimeSpan NotificationDelay { get; set; } = TimeSpan.FromSeconds(10);

    /// <summary>The minimum time between two notifications of one source.</summary>
    [DurationRange("0s", "1h")]
    public TimeSpan NotificationInterval { get; set; } = TimeSpan.FromMinutes(1);

    /// <summary>
    /// The time after which a change is reported as failed if it has not started, or if one of its pods keeps failing.
    /// A resource that is not ready for another reason gets twice this time.
    /// </summary>
    [DurationRange("1s", "1d")]
    public TimeSpan ApplyTimeout { get; set; } = TimeSpan.FromMinutes(5);

    /// <summary>
    /// The time without progress after which a running change, such as a rolling restart or a restore, is reported as
    /// failed.
    /// </summary>
    [DurationRange("1s", "7d")]
    public TimeSpan ProgressTimeout { get; set; } = TimeSpan.FromHours(1);

    /// <summary>The time limit for one request to a Git server's API or to a webhook.</summary>
    [DurationRange("1s", "5m")]
    public TimeSpan Timeout { get; set; } = TimeSpan.FromSeconds(10);
}
