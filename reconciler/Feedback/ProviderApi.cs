using GitOpsKafka.Clients.Git;
using GitOpsKafka.Core.Kinds.Sources;

namespace GitOpsKafka.Reconciler.Feedback;

/// <summary>The address of a repository in the REST API of its Git server. Immutable.</summary>
/// <param name="RepositoryUrl">Such as <c>https://api.github.com/repos/example/platform</c>.</param>
/// <param name="IsOnGitHost">Whether the API has the host name of the clone URL.</param>
internal sealed record ProviderApi(string RepositoryUrl, bool IsOnGitHost)
{
    /// <param name="apiUrl">The base URL of the API; null to derive it from the clone URL.</param>
    /// <exception cref="FormatException">The URLs do not identify a repository in an HTTPS API.</exception>
    public static ProviderApi Of(GitProvider provider, string cloneUrl, string? apiUrl)
    {
        var url = GitUrl.Parse(cloneUrl);
        if (url.Transport is GitTransport.Local or GitTransport.Unsupported)
            throw new FormatException("commit statuses need a repository on a Git server");
        var endpoint = url.ToEndpoint();
        var path = endpoint.Path.TrimEnd('/');
        if (path.EndsWith(".git", StringComparison.OrdinalIgnoreCase))
            path = path[..^".git".Length];
        var segments = path.Split('/', StringSplitOptions.RemoveEmptyEntries);
        if (segments.Length < 2 || segments.Any(segment => segment is "." or ".."))
            throw new FormatException(
                "the repository URL must end with an owner and a name, such as team/platform.git"
            );

        var baseUrl = apiUrl?.TrimEnd('/') ?? DeriveBaseUrl(provider, url, endpoint.Host, segments);
        if (!Uri.TryCreate(baseUrl, UriKind.Absolute, out var api) || !IsPlainHttps(api))
            throw new FormatException($"the API URL {CommitStatusSpec.ApiUrlHint}");
        var repository =
            provider == GitProvider.GitLab
                ? $"projects/{Uri.EscapeDataString(GitLabProject(url, segments, api))}"
                : $"repos/{Escape(segments[^2..])}";
        return new ProviderApi(
            $"{baseUrl}/{repository}",
            api.DnsSafeHost.Equals(endpoint.Host, StringComparison.OrdinalIgnoreCase)
        );
    }

    private static bool IsPlainHttps(Uri api) =>
        api.Scheme == Uri.UriSchemeHttps && api is { UserInfo: "", Query: "", Fragment: "" };

    private static string DeriveBaseUrl(GitProvider provider, GitUrl url, string gitHost, string[] segments)
    {
        if (url.Transport is not (GitTransport.Https or GitTransport.Ssh))
            throw new FormatException("the API URL cannot be derived from an http:// or git:// URL; set it");
        var host = gitHost.ToLowerInvariant();
        // The port and the path prefix of an SSH URL say nothing about the web server.
        var server = url.IsSsh ? $"https://{host}" : new Uri(url.Text).GetLeftPart(UriPartial.Authority);
        return provider switch
        {
            GitProvider.GitHub when host is "github.com" or "www.github.com" or "ssh.github.com" =>
                "https://api.github.com",
            GitProvider.GitHub when host.EndsWith(".ghe.com", StringComparison.Ordinal) => $"https://api.{host}",
            GitProvider.GitHub => $"{server}/api/v3",
            GitProvider.GitLab when host == "altssh.gitlab.com" => "https://gitlab.com/api/v4",
            GitProvider.GitLab => $"{server}/api/v4",
            _ when !url.IsSsh && segments.Length > 2 => $"{server}/{Escape(segments[..^2])}/api/v1",
            _ => $"{server}/api/v1",
        };
    }

    /// <summary>
    /// Returns the path of a project with all its groups. If GitLab is installed under a path, the API URL and an HTTP
    /// clone URL both start with that path, which is not a group.
    /// </summary>
    private static string GitLabProject(GitUrl url, string[] segments, Uri api)
    {
        var prefix = api.AbsolutePath.Split('/', StringSplitOptions.RemoveEmptyEntries).SkipLast(2).ToArray();
        var hasPrefix =
            url.IsHttp && segments.Length >= prefix.Length + 2 && segments.Take(prefix.Length).SequenceEqual(prefix);
        return string.Join('/', hasPrefix ? segments[prefix.Length..] : segments);
    }

    private static string Escape(string[] segments) => string.Join('/', segments.Select(Uri.EscapeDataString));
}
