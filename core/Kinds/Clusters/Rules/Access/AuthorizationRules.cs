namespace GitOpsKafka.Core.Kinds.Clusters.Rules.Access;

/// <summary>
/// KC-040, KC-041, KC-101 to KC-103 and KC-106: authorization, and how nodes authenticate to each other.
/// </summary>
internal static class AuthorizationRules
{
    private const string MustBeName = "must be a name without the prefix \"User:\" and without ';'";
    private const string HasNoAuthorizer = "self.spec.?authorization.?type.orValue('none') == 'none'";

    public static IEnumerable<Rule> All { get; } =
    [
        Rule.Forbid<KafkaCluster>(
            "KC-040",
            "Authorization requires an authenticated listener",
            "If all clients are anonymous, ACLs cannot grant permissions to individual users.",
            cluster =>
                cluster.Spec.Authorization is not null
                && cluster.Spec.EffectiveListeners.All(listener => listener?.Authentication is null),
            new CelConstraint(
                "spec.authorization",
                $"{HasNoAuthorizer} || has(self.spec.listeners) && "
                    + "self.spec.listeners.exists(listener, listener.?authentication.?type.orValue('none') != 'none')",
                FieldErrorType.Forbidden,
                "requires at least one authenticated listener"
            )
        ),
        Rule.State<KafkaCluster>(
            "KC-041",
            Severity.Warn,
            "With authorization, every listener requires authentication",
            "All clients of an unauthenticated listener act as User:ANONYMOUS, "
                + "so anyone who can connect gets the permissions of that principal.",
            CheckAnonymousListeners
        ),
        Rule.Forbid<KafkaCluster>(
            "KC-101",
            "Authorization requires internalTls",
            "Nodes authenticate to each other with certificates. "
                + "Without them, the authorizer would deny replication.",
            cluster => cluster.Spec is { Authorization: not null, InternalTls: false },
            new CelConstraint(
                "spec.authorization",
                $"{HasNoAuthorizer} || self.spec.?internalTls.orValue(false)",
                FieldErrorType.Forbidden,
                "requires internalTls: true, so that nodes can authenticate to each other"
            )
        ),
        Rule.ForbidChange<KafkaCluster>(
            "KC-102",
            "internalTls is immutable with ZooKeeper",
            "Nodes with and without TLS cannot communicate, and only KRaft nodes can be converted.",
            (old, cluster) =>
                old.Spec.InternalTls != cluster.Spec.InternalTls
                && (old.Spec.Zookeeper ?? cluster.Spec.Zookeeper) is not null,
            new CelConstraint(
                "spec.internalTls",
                "self.spec.?internalTls.orValue(false) == oldSelf.spec.?internalTls.orValue(false) || "
                    + "!has(self.spec.zookeeper) && !has(oldSelf.spec.zookeeper)",
                FieldErrorType.Forbidden,
                "cannot change with ZooKeeper; migrate to KRaft first"
            )
        ),
        Rule.State<KafkaCluster>(
                "KC-103",
                Severity.Deny,
                "Super user names have no User: prefix or semicolon",
                "GitOpsKafka adds the prefix and joins the names with semicolons, "
                    + "so super.users would list the wrong principals.",
                CheckSuperUserNames
            )
            .InPolicy(
                new CelConstraint(
                    "spec.authorization.superUsers",
                    "!has(self.spec.authorization) || !has(self.spec.authorization.superUsers) || "
                        + "self.spec.authorization.superUsers.all(name, !name.startsWith('User:') && "
                        + "!name.contains(';'))",
                    FieldErrorType.Invalid,
                    MustBeName
                )
            ),
        Rule.State<KafkaCluster>(
            "KC-106",
            Severity.Warn,
            "Super users are named by the common name of their certificate",
            "mTLS listeners map a subject to its common name, so a distinguished name matches no client.",
            CheckCommonNames
        ),
    ];

    private static FieldPath Path => FieldPath.Spec.Field("authorization");

    public static IEnumerable<(FieldPath Path, string Item)> SuperUsersOf(KafkaCluster cluster) =>
        Path.Field("superUsers").Items(cluster.Spec.Authorization?.SuperUsers);

    private static IEnumerable<Finding> CheckAnonymousListeners(KafkaCluster cluster, RuleInput input) =>
        cluster.Spec.Authorization is null
            ? []
            : cluster
                .Spec.EffectiveListeners.Index()
                .Where(entry => entry.Item is { Authentication: null })
                .Select(entry =>
                    Finding.Remark(
                        FieldPath.Spec.Field("listeners").Index(entry.Index),
                        $"listener {Print.Value(entry.Item.Name ?? "")} has no authentication: "
                            + "clients act as User:ANONYMOUS under the authorizer"
                    )
                );

    private static IEnumerable<Finding> CheckCommonNames(KafkaCluster cluster, RuleInput input) =>
        from entry in SuperUsersOf(cluster)
        where entry.Item.StartsWith("CN=", StringComparison.OrdinalIgnoreCase)
        let problem = PrincipalNames.FindProblem(entry.Item)
        where problem is not null
        select Finding.Invalid(entry.Path, Print.Value(entry.Item), problem);

    private static IEnumerable<Finding> CheckSuperUserNames(KafkaCluster cluster, RuleInput input) =>
        from entry in SuperUsersOf(cluster)
        where entry.Item.StartsWith("User:", StringComparison.Ordinal) || entry.Item.Contains(';')
        select Finding.Invalid(entry.Path, Print.Value(entry.Item), MustBeName);
}
