using GitOpsKafka.Core.Certificates;
using GitOpsKafka.Core.Kinds.Clusters.Certificates;
using GitOpsKafka.Core.Kinds.Clusters.Rendering;
using GitOpsKafka.Core.Kinds.Clusters.Rules.Access;
using GitOpsKafka.Core.Kinds.ExternalClusters;
using GitOpsKafka.Core.Kinds.Users.Logins;
using GitOpsKafka.Core.Rules.General;
using GitOpsKafka.Core.Tenancy;

namespace GitOpsKafka.Core.Kinds.Users.Rules;

/// <summary>KU-03, KU-15, KU-18, KU-21, KU-101, KU-102 and KU-104: validates the name of a user in Kafka.</summary>
internal static class UserNameRules
{
    /// <summary>
    /// The characters that Java escapes with a backslash in a certificate subject (RFC 2253), from which brokers take
    /// the user name.
    /// </summary>
    private const string EscapedCharacters = ",=+<>#;\"\\";

    private const string NameIsReserved = "is reserved; choose another name";

    private static readonly ResourceIndex<KafkaUser> ByUserName = new(user => user.UserName);

    public static IEnumerable<Rule> All { get; } =
    [
        Rule.State<KafkaUser>(
            "KU-03",
            Severity.Deny,
            "An mTLS user name is a valid certificate common name",
            "Brokers take the user name from the common name, which is limited to 64 characters (RFC 5280). "
                + "Special characters are escaped, so brokers would read a different name.",
            CheckCommonName
        ),
        Rule.State<KafkaUser>(
            "KU-15",
            Severity.Deny,
            "Only one KafkaUser manages each user",
            "Two resources would keep overwriting each other's credentials and ACLs.",
            CheckNameIsUnique
        ),
        Rule.State<KafkaUser>(
                "KU-18",
                Severity.Deny,
                "The user name is not reserved for Kafka nodes or GitOpsKafka",
                "Both principals are super users, so a user with either name would have every permission.",
                CheckNotReserved
            )
            .InPolicy(
                NotReservedConstraint("metadata.name", "has(self.spec.userName) || has(self.spec.principal)"),
                NotReservedConstraint("spec.userName", "!has(self.spec.userName)")
            ),
        Rule.State<KafkaUser>(
            "KU-21",
            Severity.Warn,
            "The user name is the name that clients authenticate with",
            "Otherwise the ACLs and quotas apply to no client, or to all of them. Omit the prefix User:, "
                + "and use only the common name of a certificate.",
            CheckMatchesClient
        ),
        ImmutableNameRule.Create<KafkaUser>(
            "KU-101",
            "The user name is immutable",
            "Clients would keep using the old credential, and the old user's ACLs would no longer be managed.",
            "userName",
            user => user.Spec.UserName ?? user.Metadata.Name
        ),
        Rule.State<KafkaUser>(
            "KU-102",
            Severity.Warn,
            "An mTLS user is not named like a node",
            "If a user-provided clients CA is related to the cluster CA, such a certificate is a super user on the "
                + "internal ports, so the worker does not issue it.",
            CheckNotNode
        ),
        Rule.State<KafkaUser>(
            "KU-104",
            Severity.Deny,
            "A SCRAM user name has only ASCII characters",
            "Kafka stores a password for any name, but no client can log in with another one.",
            (user, _) =>
                ScramCredentials.FindNameProblem(user) is { } problem
                    ? [Finding.Invalid(NamePath(user), Print.Value(user.UserName), problem)]
                    : []
        ),
    ];

    private static IEnumerable<Finding> CheckNotNode(KafkaUser user, RuleInput input)
    {
        if (
            user.Spec.Authentication?.Type is not ListenerAuthenticationType.Mtls
            || user.TryParentKey() is not { } parent
            || !ServerPolicy.ForKindOf(parent).HasManagedSecurity
            || !NodePrincipalNames.Matches(parent.Name, user.UserName)
        )
            yield break;
        yield return Finding.Forbidden(
            NamePath(user),
            $"{Print.Value(user.UserName)} is reserved for a node of the cluster; choose another name"
        );
    }

    private static IEnumerable<Finding> CheckCommonName(KafkaUser user, RuleInput input)
    {
        if (user.Spec.Authentication?.Type is not ListenerAuthenticationType.Mtls)
            yield break;
        var name = user.UserName;
        if (name.Length > DistinguishedNames.MaxCommonNameLength)
            yield return new Finding(
                NamePath(user),
                FieldErrorType.TooLong,
                null,
                $"must have at most {DistinguishedNames.MaxCommonNameLength} characters for type mtls"
            );
        if (name.Any(EscapedCharacters.Contains) || name != name.Trim())
            yield return Finding.Invalid(
                NamePath(user),
                Print.Value(name),
                $"must not contain any of {EscapedCharacters} or start or end with a space for type mtls, "
                    + "because brokers would read a different name"
            );
    }

    private static IEnumerable<Finding> CheckMatchesClient(KafkaUser user, RuleInput input)
    {
        if (user.Spec.Principal is not null)
            yield break;

        var problem =
            user.UserName == "*"
                ? "is Kafka's wildcard principal, so these ACLs apply to every client"
                : PrincipalNames.FindProblem(user.UserName);
        if (problem is not null)
            yield return Finding.Invalid(NamePath(user), Print.Value(user.UserName), problem);
    }

    private static IEnumerable<Finding> CheckNameIsUnique(KafkaUser user, RuleInput input) =>
        input
            .Related.ActiveSiblings(user, ByUserName)
            .Select(other =>
                Finding.Duplicate(
                    NamePath(user),
                    Print.Value(KafkaPrincipal.Of(user.UserName)),
                    TenantAccess.IsHiddenFrom(user, other)
                        ? "also managed in another namespace"
                        : $"also managed by KafkaUser {other.Metadata.Namespace}/{other.Metadata.Name}"
                )
            );

    private static IEnumerable<Finding> CheckNotReserved(KafkaUser user, RuleInput input)
    {
        if (Principals.IsReserved(user.UserName) && ServerPolicy.ForKindOf(user.TryParentKey()).HasManagedSecurity)
            yield return Finding.Forbidden(NamePath(user), $"{Print.Value(user.UserName)} {NameIsReserved}");
    }

    /// <summary>Creates a policy constraint that rejects a reserved name in a field.</summary>
    /// <param name="skipCondition">A CEL condition that is true if a different field sets the name in Kafka.</param>
    private static CelConstraint NotReservedConstraint(string path, string skipCondition) =>
        new(
            path,
            $"{ExternalClusterExtensions.IsReferencedExpression} || "
                + $"{skipCondition} || !(self.{path} in ['{Principals.Node}', '{Principals.Operator}'])",
            FieldErrorType.Forbidden,
            $"\"%s\" {NameIsReserved}"
        )
        {
            Value = $"self.{path}",
        };

    public static FieldPath NamePath(KafkaUser user) =>
        user.Spec switch
        {
            { Principal: not null } => FieldPath.Spec.Field("principal"),
            { UserName: not null } => FieldPath.Spec.Field("userName"),
            _ => FieldPath.Name,
        };
}
