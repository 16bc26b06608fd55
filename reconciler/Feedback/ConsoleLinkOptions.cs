using System.ComponentModel.DataAnnotations;

namespace GitOpsKafka.Reconciler.Feedback;

/// <summary>Configures the links from commit statuses and notifications to the console.</summary>
public sealed class ConsoleLinkOptions
{
    public const string Section = "Console";

    /// <summary>The limit keeps the link to a commit within the 255 characters that GitLab accepts.</summary>
    private const string UrlPattern = "^https?://[A-Za-z0-9][A-Za-z0-9._~:/%-]{0,190}$";

    /// <summary>
    /// The URL at which users open the console. The commit statuses and notifications of all sources link to it.
    /// </summary>
    [RegularExpression(
        UrlPattern,
        ErrorMessage = "must be an HTTP or HTTPS URL of less than 200 characters, without credentials or a query"
    )]
    public string? Url { get; set; }
}

[OptionsValidator]
internal sealed partial class ConsoleLinkOptionsValidator : IValidateOptions<ConsoleLinkOptions>;
