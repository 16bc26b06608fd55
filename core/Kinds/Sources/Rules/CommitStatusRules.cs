namespace GitOpsKafka.Core.Kinds.Sources.Rules;

/// <summary>GS-11: validates the commit status configuration of a GitSource.</summary>
internal static class CommitStatusRules
{
    public static IEnumerable<Rule> All { get; } =
    [
        Rule.State<GitSource>(
            "GS-11",
            Severity.Deny,
            "The API for commit statuses has an HTTPS URL",
            "The token is sent only over HTTPS, and that address cannot be derived from an http:// or git:// URL.",
            CheckApiUrl
        ),
    ];

    private static IEnumerable<Finding> CheckApiUrl(GitSource source, RuleInput input)
    {
        var url = source.Spec.Url;
        var isUnencrypted =
            url.StartsWith("http://", StringComparison.Ordinal) || url.StartsWith("git://", StringComparison.Ordinal);
        if (isUnencrypted && source.Spec.CommitStatus is { ApiUrl: null })
        {
            yield return Finding.Required(
                FieldPath.Spec.Field("commitStatus").Field("apiUrl"),
                "cannot be derived from an http:// or git:// URL; set the HTTPS URL of the API"
            );
        }
    }
}
