using GitOpsKafka.Clients.Git;
using GitOpsKafka.Core.Kinds.Sources;
using GitOpsKafka.Core.Kinds.Sources.Rules;
using GitOpsKafka.Reconciler.Rendering;
using LibGit2Sharp;

namespace GitOpsKafka.Reconciler.Git;

/// <summary>
/// Validates the constraints that span several options of a source, and reports all problems together. A message never
/// contains a credential.
/// </summary>
internal sealed class GitSourceConsistencyValidator : IValidateOptions<GitSourceOptions>
{
    public ValidateOptionsResult Validate(string? name, GitSourceOptions options)
    {
        string[] problems =
        [
            .. CheckUrl(options),
            .. CheckBranch(options),
            .. CheckRevision(options),
            .. CheckPath(options),
            .. CheckCredentials(options),
        ];
        problems = [.. problems, .. RenderOptionsValidator.Validate(options)];
        return problems.Length == 0 ? ValidateOptionsResult.Success : ValidateOptionsResult.Fail(problems);
    }

    private static IEnumerable<string> CheckUrl(GitSourceOptions options)
    {
        if (options.Url.Length == 0)
            yield break; // [Required] reports an empty URL.
        var url = GitUrl.Parse(options.Url);
        if (url.Transport is GitTransport.Unsupported)
            yield return $"Url: \"{GitUrl.Strip(options.Url)}\" is not supported: "
                + "use https://, ssh://user@host/path, user@host:path, http://, git://, file:// or a local path";
        var isUri = url.IsHttp || url.Transport is GitTransport.Git || (url.IsSsh && !url.IsScp);
        if (isUri && !Uri.TryCreate(url.Text, UriKind.Absolute, out _))
            yield return $"Url: \"{GitUrl.Strip(options.Url)}\" is not a valid URL: use the form https://host/path";
        var hasCredentials = (options.TokenFile ?? options.PasswordFile) is not null;
        if (
            url.ContainsSecrets
            || UrlUserName.IsToken(options.Url)
            || (!hasCredentials && UrlUserName.NeedsCredentials(options.Url))
        )
            yield return "Url: must not contain credentials, a query or a fragment: "
                + "remove them and set TokenFile, or Username and PasswordFile";
        if (options.CaFile is not null && url.Transport is not GitTransport.Https)
            yield return "CaFile: requires an https:// URL: remove it or use https://";
    }

    private static IEnumerable<string> CheckBranch(GitSourceOptions options)
    {
        if (options.Branch is not { } branch)
            yield break;
        if (branch.StartsWith("refs/", StringComparison.Ordinal))
            yield return $"Branch: \"{branch}\" is a full reference: use the short name, such as \"main\"";
        else if (!Reference.IsValidName("refs/heads/" + branch))
            yield return $"Branch: \"{branch}\" is not a valid Git branch name";
    }

    private static IEnumerable<string> CheckRevision(GitSourceOptions options)
    {
        if (
            options.Tag is { } tag
            && (tag.StartsWith("refs/", StringComparison.Ordinal) || !Reference.IsValidName(GitRefs.TagPrefix + tag))
        )
            yield return $"Tag: \"{tag}\" must be the short name of a tag, such as v1.4.0: for a range, set Semver";
        if (options.Semver is { } range && TagRange.TryParse(range) is null)
            yield return $"Semver: \"{range}\" {TagRange.Hint}";
        if (options.Commit is { } commit && !GitRefs.IsSha(commit))
            yield return $"Commit: \"{commit}\" must be a full SHA of 40 lowercase hexadecimal digits";
    }

    private static IEnumerable<string> CheckPath(GitSourceOptions options)
    {
        if (
            options.Path.StartsWith('/')
            || options.Path.Contains('\\', StringComparison.Ordinal)
            || options.Path.Split('/').Contains("..")
        )
            yield return $"Path: \"{options.Path}\" must be inside the repository: "
                + "use a relative path with '/' separators and without \"..\"";
    }

    private static IEnumerable<string> CheckCredentials(GitSourceOptions options)
    {
        var anyHttpsOption = options.Username ?? options.UsernameFile ?? options.PasswordFile ?? options.TokenFile;
        if (anyHttpsOption is not null && GitUrl.Parse(options.Url).Transport is not GitTransport.Https)
            yield return "Username, UsernameFile, PasswordFile and TokenFile require an https:// URL: "
                + "credentials are never sent unencrypted";
        if ((options.SshKeyFile ?? options.KnownHostsFile) is not null && !GitUrl.Parse(options.Url).IsSsh)
            yield return "SshKeyFile and KnownHostsFile require an SSH URL: remove them or use ssh://";
        if ((options.SshKeyFile is null) != (options.KnownHostsFile is null))
            yield return "SshKeyFile and KnownHostsFile must be set together: "
                + "without known hosts, the identity of the server cannot be verified";
        if (options is { TokenFile: not null, PasswordFile: not null })
            yield return "TokenFile and PasswordFile are mutually exclusive: remove one of them";
        if (options is { Username: not null, UsernameFile: not null })
            yield return "Username and UsernameFile are mutually exclusive: remove one of them";
        if (
            options is { PasswordFile: not null, Username: null, UsernameFile: null }
            && GitUrl.Parse(options.Url).HttpsUser is null
        )
            yield return "PasswordFile requires Username or UsernameFile";
        if (anyHttpsOption is not null && options is { PasswordFile: null, TokenFile: null })
            yield return "Username and UsernameFile require PasswordFile or TokenFile: set one of them";
    }
}
