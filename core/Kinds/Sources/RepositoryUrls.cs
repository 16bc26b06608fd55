namespace GitOpsKafka.Core.Kinds.Sources;

/// <summary>
/// Patterns for the URLs that the clone buttons of Git hosts show. The schema, the rules, the admission policy and
/// the reconciler share them, so they are valid in .NET and in RE2. Those for CEL contain no backslash.
/// See https://git-scm.com/docs/git-clone#_git_urls.
/// </summary>
public static class RepositoryUrls
{
    /// <summary>
    /// Matches every URL that a GitSource accepts. None of the forms can contain a password or a query.
    /// </summary>
    public const string Any =
        $"^(((https?|git)://|https://{HttpsUser}@|ssh://({SshUser}@)?){Location}"
        + $"|https://{AzureOrganization}{Location}|{ScpServer}:{Location})$";

    /// <summary>The start of an HTTPS URL with a user name and no password.</summary>
    public const string HttpsWithUser = $"^https://({HttpsUser}@|{AzureOrganization})";

    /// <summary>The start of a URL in which Azure DevOps or Bitbucket always put a user name.</summary>
    public const string HostAddsUser = "^https://[^/@]+@(dev[.]azure[.]com/|bitbucket[.]org/|[^/]+/([^/]+/)?scm/)";

    /// <summary>The start of a URL whose user name has the prefix of a GitHub, GitLab or Bitbucket token.</summary>
    public const string TokenAsUser =
        "^https://(gh[pousr]_|github_pat_|gl(pat|dt|cbt|ptt)-|AT[AC]TT|ATBB|BBDC-)[^/@]*@";

    /// <summary>The user name in an SSH URL.</summary>
    public const string SshUser = "[A-Za-z0-9._-]+";

    // A name or an email address. Tokens of GitHub, Gitea and Azure DevOps have 40 characters or more.
    private const string HttpsUser = "([A-Za-z0-9._+-]{1,39}|[A-Za-z0-9._+-]+%40[A-Za-z0-9.-]+)";

    private const string AzureOrganization = "[A-Za-z0-9-]{1,50}@dev[.]azure[.]com/";

    // GitLab writes a port in brackets: [git@host:2222]:group/project.git.
    private const string ScpServer = $"({SshUser}@[A-Za-z0-9._-]+|\\[{SshUser}@[A-Za-z0-9._-]+:[0-9]+\\])";

    private const string Location = "[A-Za-z0-9._~:/%+()!-]+";
}
