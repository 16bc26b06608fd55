using System.Buffers;

namespace GitOpsKafka.Core.Kinds.Sources.Rules;

/// <summary>
/// GS-01 to GS-05: finds the errors in a GitSource that can be detected without contacting the Git server.
/// </summary>
internal static class SourceRules
{
    private const string SshKeyRequired = "an SSH URL requires a Secret with ssh-privatekey and known_hosts";
    private const string PasswordRequired =
        "the URL has a user name, which may be a token; remove it, or reference a Secret with the password";
    private const string TokenForbidden = "must not contain a token; put the token in the Secret of spec.credentials";
    private const string CredentialsRequireTls = "would be sent in clear text; use an https:// URL";
    private const string CertificatesRequireHttps = "applies only to HTTPS; use an https:// URL";

    private static readonly TimeSpan MaxInterval = TimeSpan.FromDays(1);

    /// <summary>
    /// The characters that Git does not allow in a branch name. Source: https://git-scm.com/docs/git-check-ref-format.
    /// </summary>
    private static readonly SearchValues<char> InvalidBranchCharacters = SearchValues.Create(" ~^:?*[\\\t\n");

    public static IEnumerable<Rule> All { get; } =
    [
        Rule.State<GitSource>(
                "GS-01",
                Severity.Deny,
                "Credentials and CA certificates match the protocol of the URL",
                "The http and git protocols send passwords in clear text and do not verify the server, "
                    + "and SSH requires a key. A token in the URL is visible to anyone who can read the GitSource.",
                CheckCredentials
            )
            .InPolicy(
                new CelConstraint(
                    "spec.credentials",
                    "has(self.spec.credentials) || self.spec.url.matches('^(https?|git)://')",
                    FieldErrorType.Required,
                    SshKeyRequired
                ),
                new CelConstraint(
                    "spec.credentials",
                    "!has(self.spec.credentials) || !self.spec.url.matches('^(http|git)://')",
                    FieldErrorType.Forbidden,
                    CredentialsRequireTls
                ),
                new CelConstraint(
                    "spec.credentials",
                    $"has(self.spec.credentials) || !self.spec.url.matches('{RepositoryUrls.HttpsWithUser}') "
                        + $"|| self.spec.url.matches('{RepositoryUrls.HostAddsUser}')",
                    FieldErrorType.Required,
                    PasswordRequired
                ),
                new CelConstraint(
                    "spec.url",
                    $"!self.spec.url.matches('{RepositoryUrls.TokenAsUser}')",
                    FieldErrorType.Forbidden,
                    TokenForbidden
                ),
                new CelConstraint(
                    "spec.trustedCertificates",
                    "!has(self.spec.trustedCertificates) || self.spec.url.startsWith('https://')",
                    FieldErrorType.Forbidden,
                    CertificatesRequireHttps
                )
            ),
        Rule.State<GitSource>(
            "GS-02",
            Severity.Deny,
            "The path is inside the repository",
            "The reconciler reads no files outside the repository, so it would find no manifests.",
            CheckPath
        ),
        Rule.State<GitSource>(
            "GS-03",
            Severity.Deny,
            "The branch is a valid short branch name",
            "The reconciler would never find a branch whose name starts with refs/ or is not allowed by Git.",
            CheckBranch
        ),
        Rule.State<GitSource>(
            "GS-04",
            Severity.Deny,
            "The interval is between 1s and 24h",
            "With a longer interval, an unreachable Git server would go unnoticed for too long. "
                + "For faster updates, use a push webhook instead of a shorter interval.",
            CheckInterval
        ),
        Rule.State<GitSource>(
            "GS-05",
            Severity.Deny,
            "The tag, the version range and the commit are valid",
            "The reconciler would never find a revision for a malformed name, range or SHA.",
            CheckRevision
        ),
    ];

    private static IEnumerable<Finding> CheckCredentials(GitSource source, RuleInput input)
    {
        var url = source.Spec.Url;
        if (source.Spec.Credentials is null && UrlUserName.NeedsCredentials(url))
            yield return Finding.Required(FieldPath.Spec.Field("credentials"), PasswordRequired);
        if (UrlUserName.IsToken(url))
            yield return Finding.Forbidden(FieldPath.Spec.Field("url"), TokenForbidden);
        if (url.StartsWith("https://", StringComparison.Ordinal))
            yield break;
        var isSsh =
            !url.StartsWith("http://", StringComparison.Ordinal) && !url.StartsWith("git://", StringComparison.Ordinal);
        if (isSsh && source.Spec.Credentials is null)
            yield return Finding.Required(FieldPath.Spec.Field("credentials"), SshKeyRequired);
        if (!isSsh && source.Spec.Credentials is not null)
            yield return Finding.Forbidden(FieldPath.Spec.Field("credentials"), CredentialsRequireTls);
        if (source.Spec.TrustedCertificates is not null)
            yield return Finding.Forbidden(FieldPath.Spec.Field("trustedCertificates"), CertificatesRequireHttps);
    }

    private static IEnumerable<Finding> CheckPath(GitSource source, RuleInput input)
    {
        if (
            source.Spec.Path is { } path
            && (path.StartsWith('/') || path.Contains('\\') || path.Split('/').Contains(".."))
        )
            yield return Finding.Invalid(
                FieldPath.Spec.Field("path"),
                Print.Value(path),
                "must be a relative path that uses '/' as the separator and does not contain '..'"
            );
    }

    private static IEnumerable<Finding> CheckBranch(GitSource source, RuleInput input)
    {
        if (source.Spec.Branch is not { } branch)
            yield break;
        if (branch.StartsWith("refs/", StringComparison.Ordinal))
            yield return Finding.Invalid(
                FieldPath.Spec.Field("branch"),
                Print.Value(branch),
                "must be the short name, such as main"
            );
        else if (IsInvalidName(branch))
            yield return Finding.Invalid(
                FieldPath.Spec.Field("branch"),
                Print.Value(branch),
                "is not a valid Git branch name"
            );
    }

    private static IEnumerable<Finding> CheckRevision(GitSource source, RuleInput input)
    {
        if (source.Spec.Tag is { } tag && (tag.StartsWith("refs/", StringComparison.Ordinal) || IsInvalidName(tag)))
            yield return Finding.Invalid(
                FieldPath.Spec.Field("tag"),
                Print.Value(tag),
                "must be the short name of a tag, such as v1.4.0; for a range, use spec.semver"
            );
        if (source.Spec.Semver is { } range && TagRange.TryParse(range) is null)
            yield return Finding.Invalid(FieldPath.Spec.Field("semver"), Print.Value(range), TagRange.Hint);
        if (source.Spec.Commit is { } commit && !GitRefs.IsSha(commit))
            yield return Finding.Invalid(
                FieldPath.Spec.Field("commit"),
                Print.Value(commit),
                "must be a full SHA of 40 lowercase hexadecimal digits"
            );
    }

    private static bool IsInvalidName(string name) =>
        name.AsSpan().ContainsAny(InvalidBranchCharacters)
        || name.Contains("..", StringComparison.Ordinal)
        || name.Split('/')
            .Any(part =>
                part.Length == 0
                || part.StartsWith('.')
                || part.EndsWith('.')
                || part.EndsWith(".lock", StringComparison.Ordinal)
            );

    private static IEnumerable<Finding> CheckInterval(GitSource source, RuleInput input)
    {
        if (
            DurationText.TryParse(source.Spec.Interval) is { } interval
            && (interval < TimeSpan.FromSeconds(1) || interval > MaxInterval)
        )
            yield return Finding.Invalid(
                FieldPath.Spec.Field("interval"),
                Print.Value(source.Spec.Interval),
                "must be between 1s and 24h"
            );
    }
}
