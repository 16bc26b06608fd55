using GitOpsKafka.Core.Certificates;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Users.Rotations;
using GitOpsKafka.Core.Tenancy;

namespace GitOpsKafka.Core.Kinds.Users.Rules;

/// <summary>KU-40 to KU-42: validates graceful rotation, which gives a user further names in Kafka.</summary>
internal static class RotationRules
{
    private const int MaxCertificateUserName =
        DistinguishedNames.MaxCommonNameLength - RotationNames.CertificateSuffixLength;

    public static readonly ResourceIndex<KafkaUser> ByStem = new(user => RotationNames.StemOf(user.UserName ?? ""));

    public static IEnumerable<Rule> All { get; } =
    [
        Rule.State<KafkaUser>(
            "KU-40",
            Severity.Deny,
            "No KafkaUser has a name that another one uses for graceful rotation",
            "Two resources would keep overwriting each other's credentials and ACLs.",
            CheckNamesAreUnique
        ),
        Rule.State<KafkaUser>(
            "KU-41",
            Severity.Deny,
            "Graceful rotation is possible for the user and its cluster",
            "Each rotation moves clients to another name in Kafka. That name must be valid, must have the same "
                + "permissions, and must not belong to a client that GitOpsKafka does not know.",
            CheckRotationIsPossible
        ),
        Rule.State<KafkaUser>(
            "KU-42",
            Severity.Warn,
            "Graceful rotation of a certificate is used with authorization",
            "Kafka cannot revoke a certificate, so the worker removes the ACLs of its name instead. "
                + "Without an authorizer, the previous certificate keeps full access until it expires.",
            CheckCertificateCanBeRevoked
        ),
    ];

    private static FieldPath RotationPath => FieldPath.Spec.Field("authentication").Field("rotation");

    private static IEnumerable<Finding> CheckNamesAreUnique(KafkaUser user, RuleInput input)
    {
        foreach (var other in input.Related.ActiveSiblings(user, ByStem))
        {
            var owner = TenantAccess.IsHiddenFrom(user, other)
                ? "a KafkaUser in another namespace"
                : $"KafkaUser {other.Metadata.Namespace}/{other.Metadata.Name}";
            if (RotationNames.IsClaimedBy(other, user.UserName))
                yield return Finding.Duplicate(
                    UserNameRules.NamePath(user),
                    Print.Value(KafkaPrincipal.Of(user.UserName)),
                    $"reserved for the credential rotation of {owner}; choose another name"
                );
            if (RotationNames.IsClaimedBy(user, other.UserName))
                yield return Finding.Forbidden(
                    RotationPath,
                    $"needs the name {Print.Value(other.UserName)}, which {owner} manages; rename one of the users"
                );
        }
    }

    private static IEnumerable<Finding> CheckRotationIsPossible(KafkaUser user, RuleInput input)
    {
        if (user.Spec.Authentication is not { Rotation: not null, Type: var type })
            yield break;
        if (user.TryParentKey() is { Kind: not KafkaCluster.KindName })
            yield return Finding.Forbidden(RotationPath, "applies only to users of a KafkaCluster; remove it");
        if (type == ListenerAuthenticationType.Mtls && user.UserName.Length > MaxCertificateUserName)
            yield return Finding.Forbidden(
                RotationPath,
                $"requires a user name of at most {MaxCertificateUserName} characters for type mtls, "
                    + "because each rotation appends a suffix to the common name"
            );
        // TN-02 covers tenants, without revealing the super users outside their prefixes.
        if (TenantAccess.IsTenantResource(user))
            yield break;
        var superUsers = input.Related.ClusterOf(user)?.Spec.Authorization?.SuperUsers ?? [];
        var isSuperUser = superUsers.Contains(user.UserName, StringComparer.Ordinal);
        var alternate = RotationNames.AlternateOf(user.UserName);
        if (type == ListenerAuthenticationType.Mtls && isSuperUser)
            yield return Finding.Forbidden(
                RotationPath,
                "cannot be used for a super user of type mtls, because each certificate has a new name; "
                    + "grant the user ACLs instead"
            );
        if (
            type != ListenerAuthenticationType.Mtls
            && isSuperUser != superUsers.Contains(alternate, StringComparer.Ordinal)
        )
            yield return Finding.Forbidden(
                RotationPath,
                $"requires that the cluster's spec.authorization.superUsers lists both {Print.Value(user.UserName)} "
                    + $"and {Print.Value(alternate)}, or neither"
            );
    }

    private static IEnumerable<Finding> CheckCertificateCanBeRevoked(KafkaUser user, RuleInput input)
    {
        if (
            user.Spec.Authentication is { Type: ListenerAuthenticationType.Mtls, Rotation: not null }
            && input.Related.ClusterOf(user) is { Spec.Authorization: null } cluster
        )
            yield return Finding.FieldRemark(
                RotationPath,
                $"cannot revoke the previous certificate, because cluster {Print.Value(cluster.Metadata.Name)} "
                    + "has no authorizer; set its spec.authorization.type to simple"
            );
    }
}
