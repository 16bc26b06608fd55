using GitOpsKafka.Core.Kinds.Clusters.Security;

namespace GitOpsKafka.Core.Kinds.Clusters.Rendering;

/// <summary>
/// The principals that Kafka's authorizer sees. Source: https://kafka.apache.org/documentation/#security_authz_ssl.
/// </summary>
internal static class Principals
{
    /// <summary>The principal of every broker and controller in the cluster.</summary>
    public const string Node = "gitopskafka-node";

    /// <summary>The principal of the worker and the reconciler, which use a certificate from the cluster CA.</summary>
    public const string Operator = "gitopskafka-operator";

    public const string AuthorizerClass = "authorizer.class.name";

    public const string StandardAuthorizer = "org.apache.kafka.metadata.authorizer.StandardAuthorizer";

    public const string AllowEveryone = "allow.everyone.if.no.acl.found";

    /// <summary>
    /// Maps a client certificate to its common name, except for the internal principals, which are super users. A
    /// certificate from the clients CA with one of those names maps to its full subject, such as
    /// <c>CN=gitopskafka-node</c>.
    /// </summary>
    public const string ClientMappingRules = $"RULE:^CN=(?!(?:{Node}|{Operator})(?:,.*)?$)([^,]+).*$/$1/,DEFAULT";

    /// <summary>
    /// The prefix of the internal principals of an isolated cluster. Kafka trims the user name of a token, so no token
    /// has a name that starts with a space. Source: Kafka's ClaimValidationUtils.
    /// </summary>
    private const string IsolationPrefix = " ";

    public const string IsolatedNode = IsolationPrefix + Node;

    private const string IsolatedOperator = IsolationPrefix + Operator;

    /// <summary>Returns whether the name is that of an internal principal, with or without isolation.</summary>
    public static bool IsReserved(string? name) => name is Node or Operator or IsolatedNode or IsolatedOperator;

    /// <summary>
    /// Returns the common name of a broker's certificate, whatever its pool. Running nodes cannot reload their mapping
    /// rules, so a new pool must have names that they already recognize.
    /// </summary>
    public static string BrokerCommonName(ClusterIdentity identity, int id) => $"{identity.Brokers.Name}-{id}";

    public static string NodeMappingRules(ClusterIdentity identity) =>
        PoolMappingRule(identity)
        + $"RULE:^CN={identity.Name}-(brokers|controllers)-[0-9]+(,.*)?$/{InternalName(identity, Node)}/,"
        + $"RULE:^CN={Operator}(,.*)?$/{InternalName(identity, Operator)}/,DEFAULT";

    /// <summary>Removes <see cref="PoolMappingRule"/> from a setting, so that a new pool restarts no node.</summary>
    public static KeyValuePair<string, string> ForConfigHash(
        ClusterIdentity identity,
        KeyValuePair<string, string> setting
    )
    {
        var rule = PoolMappingRule(identity);
        return setting.Value.StartsWith(rule, StringComparison.Ordinal)
            ? KeyValuePair.Create(setting.Key, setting.Value[rule.Length..])
            : setting;
    }

    /// <summary>Returns whether the nodes have an authorizer only so that the <see cref="OpenAcls"/> can be created.</summary>
    public static bool AllowsEveryone(NodeRoleView role) => role.IsVoter && IsStartingAuthorizer(role.Identity);

    public static IEnumerable<KeyValuePair<string, string>> AuthorizerSettings(NodeRoleView role)
    {
        var identity = role.Identity;
        if (
            identity.Cluster.Spec.Authorization is not { } authorization
            || (IsStartingAuthorizer(identity) && !role.IsVoter)
        )
            yield break;
        if (AllowsEveryone(role))
            yield return KeyValuePair.Create(AllowEveryone, "true");
        var builtIn = role.IsZooKeeperBroker ? "kafka.security.authorizer.AclAuthorizer" : StandardAuthorizer;
        yield return KeyValuePair.Create(AuthorizerClass, authorization.ClassName ?? builtIn);
        if (authorization.PrincipalBuilderClass is { } builder)
            yield return KeyValuePair.Create("principal.builder.class", builder);
        yield return KeyValuePair.Create(
            "super.users",
            string.Join(
                ';',
                InternalSuperUsers(identity)
                    .Concat(authorization.SuperUsers)
                    .Distinct(StringComparer.Ordinal)
                    .Select(name => $"User:{name}")
            )
        );
    }

    /// <summary>
    /// The certificates of a pool keep the names of its pods if they were issued without <c>internalTls</c>. Such brokers
    /// must be nodes when authorization is turned on, and each node reads this rule in the same restart as the authorizer.
    /// </summary>
    private static string PoolMappingRule(ClusterIdentity identity) =>
        identity.Cluster.Spec.Authorization is not null && identity.BrokerRoles.Any(role => role.Pool is not null)
            ? $"RULE:^CN={identity.Brokers.Name}-[-a-z0-9]+-[0-9]+$/{InternalName(identity, Node)}/,"
            : "";

    private static bool IsStartingAuthorizer(ClusterIdentity identity) =>
        identity.Security is SecurityPhase.StartingAuthorizer or SecurityPhase.AllowingEveryone;

    private static string InternalName(ClusterIdentity identity, string name) =>
        identity.Cluster.Layout.Isolation == IsolationPhase.Shared ? name : IsolationPrefix + name;

    private static string[] InternalSuperUsers(ClusterIdentity identity) =>
        identity.Cluster.Layout.Isolation == IsolationPhase.Isolated
            ? [IsolatedNode, IsolatedOperator]
            : [Node, Operator, IsolatedNode, IsolatedOperator];
}
