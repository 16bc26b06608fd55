using System.Text.RegularExpressions;

namespace GitOpsKafka.Core.Kinds.Sources.Rules;

/// <summary>
/// Distinguishes a user name in an HTTPS URL from a token, which many Git hosts accept in the same position.
/// </summary>
public static partial class UrlUserName
{
    /// <summary>Whether the user name has the prefix of an access token.</summary>
    public static bool IsToken(string url) => TokenAsUser().IsMatch(url);

    /// <summary>
    /// Whether the URL has a user name that the host's clone button did not add. Without a separate password, such a
    /// user name is only useful as a token.
    /// </summary>
    public static bool NeedsCredentials(string url) => HttpsWithUser().IsMatch(url) && !HostAddsUser().IsMatch(url);

    [GeneratedRegex(RepositoryUrls.TokenAsUser, RegexOptions.ExplicitCapture)]
    private static partial Regex TokenAsUser();

    [GeneratedRegex(RepositoryUrls.HttpsWithUser, RegexOptions.ExplicitCapture)]
    private static partial Regex HttpsWithUser();

    [GeneratedRegex(RepositoryUrls.HostAddsUser, RegexOptions.ExplicitCapture)]
    private static partial Regex HostAddsUser();
}
