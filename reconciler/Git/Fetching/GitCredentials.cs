using System.Net.Http.Headers;
using System.Text.RegularExpressions;
using GitOpsKafka.Clients.Git;

namespace GitOpsKafka.Reconciler.Git.Fetching;

/// <summary>
/// The user name and the password or token for HTTPS. They are read again for every poll, so a rotated secret takes
/// effect immediately. Immutable.
/// </summary>
/// <param name="username">Null when only a token or password is configured.</param>
internal sealed partial class GitCredentials(string? username, string password)
{
    private const int MaxFileBytes = 64 << 10;

    /// <summary>Returns the Authorization header. The caller must use TLS.</summary>
    /// <param name="url">The repository, which determines the user name when none is configured.</param>
    public AuthenticationHeaderValue ToHeader(GitUrl url)
    {
        if (IsDataCenterToken(url))
            return new AuthenticationHeaderValue("Bearer", password);

        // GitHub, GitLab and Gitea accept any user name with a token.
        var login = $"{username ?? FindBitbucketUser(url) ?? url.HttpsUser ?? "git"}:{password}";
        return new AuthenticationHeaderValue("Basic", Convert.ToBase64String(Encoding.UTF8.GetBytes(login)));
    }

    /// <returns>Null when the options name no credentials.</returns>
    /// <exception cref="DesiredSourceException">A file cannot be read or is empty.</exception>
    public static GitCredentials? Read(GitSourceOptions options) =>
        (options.TokenFile ?? options.PasswordFile) is { } secretFile
            ? new GitCredentials(
                options.UsernameFile is { } file ? ReadFile(file) : options.Username,
                ReadFile(secretFile)
            )
            : null;

    /// <exception cref="DesiredSourceException">The file cannot be read or is empty.</exception>
    public static string ReadFile(string path, int maxBytes = MaxFileBytes)
    {
        try
        {
            var text = new FileInfo(path).Length <= maxBytes ? File.ReadAllText(path).Trim() : "";
            return text.Length > 0
                ? text
                : throw InvalidCredentials(path, $"it is empty or larger than {maxBytes} bytes", null);
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            throw InvalidCredentials(path, failure.Message, failure);
        }
    }

    /// <summary>Returns only the type name, so that credentials never appear in a log.</summary>
    public override string ToString() => nameof(GitCredentials);

    /// <summary>
    /// Returns the user name that Bitbucket Cloud requires for the type of the token, or null if there is none. It
    /// takes precedence over the URL, which has the name of the person who copied it. Sources:
    /// https://support.atlassian.com/bitbucket-cloud/docs/using-access-tokens/ and
    /// https://support.atlassian.com/bitbucket-cloud/docs/using-api-tokens/.
    /// </summary>
    private string? FindBitbucketUser(GitUrl url)
    {
        if (!url.Text.StartsWith("https://bitbucket.org/", StringComparison.OrdinalIgnoreCase))
            return null;
        if (password.StartsWith("ATATT", StringComparison.Ordinal))
            return "x-bitbucket-api-token-auth";
        var isAccessToken = password.StartsWith("ATCTT", StringComparison.Ordinal);
        return isAccessToken || url.HttpsUser is null ? "x-token-auth" : null;
    }

    /// <summary>
    /// Bitbucket Data Center accepts each of its tokens as a bearer token, and those of projects and repositories only
    /// as one. An older token has no prefix, so it counts only with a clone URL of that server and without a user name.
    /// Source: https://confluence.atlassian.com/bitbucketserver/personal-access-tokens-939515499.html.
    /// </summary>
    private bool IsDataCenterToken(GitUrl url) =>
        DataCenterToken().IsMatch(password)
        || (
            (username ?? url.HttpsUser) is null
            && url.Text.Contains("/scm/", StringComparison.Ordinal)
            && OlderDataCenterToken().IsMatch(password)
        );

    // A bearer token is not encoded, so it must consist of the characters that a header may contain.
    [GeneratedRegex(@"^BBDC-[!-~]+\z")]
    private static partial Regex DataCenterToken();

    [GeneratedRegex(@"^[A-Za-z0-9+/]{44}\z")]
    private static partial Regex OlderDataCenterToken();

    private static DesiredSourceException InvalidCredentials(string path, string problem, Exception? inner) =>
        new(
            GitReason.AuthenticationFailed,
            $"the credentials in \"{path}\" cannot be used: {problem}: check the file and the Secret that provides it",
            inner
        );
}
