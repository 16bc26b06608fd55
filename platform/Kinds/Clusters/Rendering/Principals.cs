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

    public static string NodeMappingRules(ClusterIdentity identity) =>
        $"RULE:^CN={identity.Name}-(brokers|controllers)-[0-9]+(,.*)?$/{Node}/,RULE:^CN={Operator}(,.*)?$/{Operator}/,DEFAULT";

    public static IEnumerable<KeyValuePair<string, string>> AuthorizerSettings(ClusterIdentity identity)
    {
        if (identity.Cluster.Spec.Authorization is not { Type: AuthorizationType.Simple } authorization)
            yield break;
        yield return KeyValuePair.Create(
            "authorizer.class.name",
            identity.UsesZooKeeper
                ? "kafka.security.authorizer.AclAuthorizer"
                : "org.apache.kafka.metadata.authorizer.StandardAuthorizer"
        );
        yield return KeyValuePair.Create(
            "super.users",
            string.Join(
                ';',
                new[] { Node, Operator }
                    .Concat(authorization.SuperUsers)
                    .Distinct(StringComparer.Ordinal)
                    .Select(name => $"User:{name}")
            )
        );
    }
}
