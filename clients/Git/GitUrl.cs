using System.Text.RegularExpressions;
using GitOpsKafka.Core.Kinds.Sources;

namespace GitOpsKafka.Clients.Git;

/// <summary>The URL of a repository and its transport. Immutable.</summary>
/// <param name="Text">
/// The URL for requests, logs and events. The user name of an HTTPS URL is removed. A URL with any other
/// credentials fails validation, see <see cref="ContainsSecrets"/>.
/// </param>
public sealed partial record GitUrl(string Text, GitTransport Transport)
{
    /// <summary>The user name of an HTTPS URL such as <c>https://org@dev.azure.com/…</c>; otherwise null.</summary>
    public string? HttpsUser { get; private init; }

    /// <summary>Whether the URL uses HTTP, with or without TLS.</summary>
    public bool IsHttp => Transport is GitTransport.Http or GitTransport.Https;

    public bool IsSsh => Transport is GitTransport.Ssh;

    /// <summary>Whether the URL has the scp-like form <c>user@host:path</c>.</summary>
    public bool IsScp => IsSsh && !Text.Contains("://", StringComparison.Ordinal);

    /// <summary>Whether the URL has a password, a query, a fragment, or a user name that may be a token.</summary>
    public bool ContainsSecrets =>
        Transport is not GitTransport.Local && Strip(Text) != Text && !(IsSsh && SshWithUser().IsMatch(Text));

    /// <summary>
    /// The last path segment as a Kubernetes name: <c>https://git.example.com/platform/Kafka.git</c> is <c>kafka</c>.
    /// </summary>
    public string Name
    {
        get
        {
            var path = IsScp ? Scp().Match(Text).Groups["path"].Value : Text;
            var last = path.TrimEnd('/').Split('/', '\\')[^1];
            var withoutSuffix = last.EndsWith(".git", StringComparison.OrdinalIgnoreCase) ? last[..^4] : last;
            var characters = withoutSuffix
                .ToLowerInvariant()
                .Select(c => char.IsAsciiLetterOrDigit(c) || c == '.' ? c : '-');
            var safe = new string([.. characters.Take(63)]).Trim('-', '.');
            return safe.Length > 0 ? safe : "repository";
        }
    }

    public static GitUrl Parse(string text)
    {
        var transport = TransportOf(text);
        if (!HttpsWithUser().IsMatch(text))
            return new GitUrl(text, transport);
        var start = "https://".Length;
        var end = text.IndexOf('@', StringComparison.Ordinal);
        var user = Uri.UnescapeDataString(text[start..end]);
        var withoutUser = text.Remove(start, end + 1 - start);
        // After a second '@' the first part may be the start of a password.
        return Strip(withoutUser) == withoutUser
            ? new GitUrl(withoutUser, transport) { HttpsUser = user }
            : new GitUrl(text, transport);
    }

    /// <summary>Removes the user name, password, query and fragment, for messages about a rejected URL.</summary>
    public static string Strip(string text)
    {
        // The last '@' counts: a password may contain a slash or another '@' that was not encoded.
        var scheme = text.IndexOf("://", StringComparison.Ordinal);
        if (scheme < 0)
            return TransportOf(text) is GitTransport.Unsupported ? text[(text.LastIndexOf('@') + 1)..] : text;
        var start = scheme + 3;
        var query = text.IndexOfAny(['?', '#'], start);
        var withoutQuery = query >= 0 ? text[..query] : text;
        // If the '?' or '#' may be inside a password, no part of the URL is safe to show.
        if (query >= 0 && text.AsSpan(query).Contains('@') && withoutQuery.AsSpan(start).Contains(':'))
            return text[..start] + "...";
        var at = withoutQuery.LastIndexOf('@');
        return at >= start ? string.Concat(withoutQuery.AsSpan(0, start), withoutQuery.AsSpan(at + 1)) : withoutQuery;
    }

    /// <summary>Returns the server and path of an <c>ssh://</c>, scp-like or <c>git://</c> URL.</summary>
    public GitEndpoint ToEndpoint()
    {
        if (IsScp)
        {
            // Git sends the path of this form as it is: relative to the home directory, and not percent-decoded.
            var parts = Scp().Match(Text).Groups;
            int? port = parts["port"].Success ? int.Parse(parts["port"].ValueSpan) : null;
            return new GitEndpoint(parts["user"].Value, parts["host"].Value, port, parts["path"].Value);
        }

        var uri = new Uri(Text);
        var path = Uri.UnescapeDataString(uri.AbsolutePath);
        return new GitEndpoint(
            uri.UserInfo.Length > 0 ? uri.UserInfo : null,
            uri.DnsSafeHost,
            uri.Port > 0 ? uri.Port : null,
            path.StartsWith("/~", StringComparison.Ordinal) ? path[1..] : path
        );
    }

    private static GitTransport TransportOf(string text)
    {
        var scheme = text.IndexOf("://", StringComparison.Ordinal);
        if (scheme > 0)
        {
            return text[..scheme].ToLowerInvariant() switch
            {
                "https" => GitTransport.Https,
                "http" => GitTransport.Http,
                "git" => GitTransport.Git,
                "ssh" => GitTransport.Ssh,
                "file" => GitTransport.Local,
                _ => GitTransport.Unsupported,
            };
        }

        if (scheme < 0 && Scp().IsMatch(text))
            return GitTransport.Ssh;
        // A colon before the first slash follows a host name, unless it follows a Windows drive letter.
        var colon = text.IndexOf(':', StringComparison.Ordinal);
        var hasHost = colon > 1 && !text.AsSpan(0, colon).ContainsAny('/', '\\');
        return hasHost ? GitTransport.Unsupported : GitTransport.Local;
    }

    [GeneratedRegex($"^ssh://{RepositoryUrls.SshUser}@[^@?#]*$", RegexOptions.IgnoreCase)]
    private static partial Regex SshWithUser();

    [GeneratedRegex(RepositoryUrls.HttpsWithUser, RegexOptions.ExplicitCapture)]
    private static partial Regex HttpsWithUser();

    // A path that starts with '-' would be an option of git-upload-pack.
    [GeneratedRegex(
        $@"^((?<user>{RepositoryUrls.SshUser})@(?<host>[A-Za-z0-9._-]+)"
            + $@"|\[(?<user>{RepositoryUrls.SshUser})@(?<host>[A-Za-z0-9._-]+):(?<port>[0-9]{{1,5}})\])"
            + @":(?<path>[^-@?#\n][^@?#\n]*)\z",
        RegexOptions.ExplicitCapture
    )]
    private static partial Regex Scp();
}

public enum GitTransport
{
    Unsupported,
    Local,
    Git,
    Ssh,
    Http,
    Https,
}
