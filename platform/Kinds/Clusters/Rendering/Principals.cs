namespace GitOpsKafka.Platform.Kinds.Clusters.Rendering;

/// <summary>
/// The principals that Kafka's authorizer sees. Source: https://kafka.apache.org/documentation/#security_authz_ssl.
/// </summary>
internal static class Principals
{
    /// <summary>The principal of every broker and controller in the cluster.</summary>
    public const string Node = "gitopskafka-node";

    /// <summary>The principal of the worker and the reconciler, which use a certificate from the cluster CA.</summary>
    public const string Operator = "gitopskafka-operator";

    /// <summary>
    /// Maps a client certificate to its common name, except for the internal principals, which are super users. A
    /// certificate from the clients CA with one of those names maps to its full subject, such as
    /// <c>CN=gitopskafka-node</c>.
    /// </summary>
    public const string ClientMappingRules = $"RULE:^CN=(?!(?:{Node}|{Operator})(?:,.*)?$)([^,]+).*$/$1/,DEFAULT";

    /// <summary>
    /// The prefix of the internal principals of a cluster with <c>isolateInternalPrincipals</c>. Kafka trims the user
    /// name of a token, so no token has a name that starts with a space. Source: Kafka's ClaimValidationUtils.
    /// </summary>
    private const string IsolationPrefix = " ";

    public static bool AreIsolated(KafkaCluster cluster) => cluster.Spec.IsolateInternalPrincipals == true;

    /// <summary>Returns whether the name is that of an internal principal, with or without isolation.</summary>
    public static bool IsReserved(string? name) =>
        name is Node or Operator or IsolationPrefix + Node or IsolationPrefix + Operator;

    public static string NodeMappingRules(ClusterIdentity identity) =>
        $"RULE:^CN={identity.Name}-(brokers|controllers)-[0-9]+(,.*)?$/{InternalName(identity, Node)}/,"
        + $"RULE:^CN={Operator}(,.*)?$/{InternalName(identity, Operator)}/,DEFAULT";

    public static IEnumerable<KeyValuePair<string, string>> AuthorizerSettings(NodeRoleView role)
    {
        var identity = role.Identity;
        if (identity.Cluster.Spec.Authorization is not { } authorization)
            yield break;
        var builtIn = role.IsZooKeeperBroker
            ? "kafka.security.authorizer.AclAuthorizer"
            : "org.apache.kafka.metadata.authorizer.StandardAuthorizer";
        yield return KeyValuePair.Create("authorizer.class.name", authorization.ClassName ?? builtIn);
        if (authorization.PrincipalBuilderClass is { } builder)
            yield return KeyValuePair.Create("principal.builder.class", builder);
        yield return KeyValuePair.Create(
            "super.users",
            string.Join(
                ';',
                new[] { InternalName(identity, Node), InternalName(identity, Operator) }
                    .Concat(authorization.SuperUsers)
                    .Distinct(StringComparer.Ordinal)
                    .Select(name => $"User:{name}")
            )
        );
    }

    private static string InternalName(ClusterIdentity identity, string name) =>
        AreIsolated(identity.Cluster) ? IsolationPrefix + name : name;
}
