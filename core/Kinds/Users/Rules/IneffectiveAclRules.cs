namespace GitOpsKafka.Core.Kinds.Users.Rules;

/// <summary>
/// KU-19 and KU-20: ACLs that Kafka stores but never applies. An ineffective denial is an error, because the user
/// silently keeps access. An ineffective grant is a warning, because the client reports an authorization error.
/// Source: https://kafka.apache.org/documentation/#security_authz.
/// </summary>
internal static class IneffectiveAclRules
{
    private const string NoWildcards = "Kafka has no wildcards or regular expressions within names";

    public static IEnumerable<Rule> All { get; } =
    [
        Rule.State<KafkaUser>(
            "KU-19",
            Severity.Deny,
            "The resource name of an ACL can match a resource",
            "Kafka compares names as plain text, so a denial with a glob matches nothing and the user keeps "
                + "access. For a grant, the rule only warns.",
            CheckNamesCanMatch
        ),
        Rule.State<KafkaUser>(
            "KU-20",
            Severity.Deny,
            "Super users have no denials",
            "Kafka does not check ACLs for a super user, so the user keeps access.",
            CheckSuperUserHasNoDenials
        ),
    ];

    private static IEnumerable<Finding> CheckNamesCanMatch(KafkaUser user, RuleInput input)
    {
        foreach (var entry in AclEntry.Of(user))
        {
            if (entry.Resource is not { Name: { Length: > 0 } name, Type: not AclResourceType.Cluster })
                continue;
            var path = entry.ResourcePath.Field("name");
            var isDenial = entry.Acl.Permission == AclPermission.Deny;
            if (ExplainNoMatch(entry.Resource, name, isDenial) is { } problem)
            {
                var finding = Finding.Invalid(path, Print.Value(name), problem);
                yield return isDenial ? finding : finding.AsWarning();
            }
            else if (isDenial && name.AsSpan().ContainsAny("?^[\\"))
            {
                // Group and transactional ids may contain these characters, so this is only a warning.
                yield return Finding
                    .Invalid(
                        path,
                        Print.Value(name),
                        $"{NoWildcards}; list each name, or use a common prefix with patternType: prefixed"
                    )
                    .AsWarning();
            }
            else if (isDenial && entry.Resource.PatternType == AclPatternType.Literal && name[^1] is '.' or '-' or '_')
            {
                yield return Finding
                    .FieldRemark(
                        path,
                        $"denies only the exact name {Print.Value(name)}; "
                            + "to deny every name that starts with it, set patternType: prefixed"
                    )
                    .AsWarning();
            }
        }
    }

    private static string? ExplainNoMatch(AclResource resource, string name, bool isDenial)
    {
        var isPrefixed = resource.PatternType == AclPatternType.Prefixed;
        if (name == AclBinding.Wildcard)
        {
            // KU-10 reports the same mistake in a grant.
            return isPrefixed && isDenial ? "is not a wildcard with patternType: prefixed; remove patternType" : null;
        }

        if (name.Contains('*', StringComparison.Ordinal))
            return $"{NoWildcards}; {PrefixRemedy(name)}";
        if (resource.Type == AclResourceType.Topic && !name.All(IsTopicCharacter))
            return "matches no topic, because topic names contain only ASCII letters, digits, '.', '_' and '-'; "
                + "use one ACL per topic, or patternType: prefixed";
        if (resource.Type == AclResourceType.User && !isPrefixed && !name.Contains(':', StringComparison.Ordinal))
            return $"matches no user, because Kafka compares the whole principal; use {Print.Value($"User:{name}")}";
        return null;
    }

    private static string PrefixRemedy(string name)
    {
        var prefix = name[..name.IndexOf('*', StringComparison.Ordinal)];
        return prefix.Length > 0 && prefix.Length == name.Length - 1 && prefix.All(IsTopicCharacter)
            ? $"use name: {Print.Value(prefix)} with patternType: prefixed"
            : "list each name, or use a common prefix with patternType: prefixed";
    }

    private static bool IsTopicCharacter(char character) =>
        char.IsAsciiLetterOrDigit(character) || character is '.' or '_' or '-';

    private static IEnumerable<Finding> CheckSuperUserHasNoDenials(KafkaUser user, RuleInput input)
    {
        var cluster = input.Related.ClusterOf(user);
        if (cluster?.Spec.Authorization?.SuperUsers?.Contains(user.UserName, StringComparer.Ordinal) != true)
            return [];
        var detail =
            $"has no effect, because {Print.Value(user.UserName)} is a super user of cluster "
            + $"{Print.Value(cluster.Metadata.Name)}; remove the user from its spec.authorization.superUsers";
        return AclEntry
            .Of(user)
            .Where(entry => entry.Acl.Permission == AclPermission.Deny)
            .Select(entry => Finding.Forbidden(entry.Path.Field("permission"), detail));
    }
}
