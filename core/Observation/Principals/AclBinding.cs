namespace GitOpsKafka.Core.Observation.Principals;

/// <summary>
/// One rule of Kafka's authorizer for one user, in the form that Kafka stores. An <see cref="Acl"/> has one binding for
/// each of its operations. Immutable.
/// </summary>
/// <param name="Resource">The resource. It always has a name.</param>
/// <param name="Host">An IP address, or * for all hosts.</param>
public sealed record AclBinding(AclResource Resource, AclOperation Operation, AclPermission Permission, string Host)
{
    /// <summary>Matches every host and, in a literal pattern, every name.</summary>
    public const string Wildcard = "*";

    /// <summary>The fixed name that Kafka gives the cluster resource.</summary>
    public const string ClusterName = "kafka-cluster";

    /// <summary>
    /// Describes the resource of an ACL, such as <c>topic "orders"</c>, <c>topic "orders."*</c> or <c>every topic</c>.
    /// </summary>
    public static string DescribeResource(AclResource resource) =>
        resource switch
        {
            { Type: AclResourceType.Cluster } => "the cluster",
            { PatternType: AclPatternType.Prefixed } =>
                $"{Print.EnumValue(resource.Type)} {Print.Value(resource.Name ?? "")}*",
            { Name: Wildcard } => $"every {Print.EnumValue(resource.Type)}",
            _ => $"{Print.EnumValue(resource.Type)} {Print.Value(resource.Name ?? "")}",
        };

    /// <summary>Returns text such as <c>allow Write on topic "orders."*</c>.</summary>
    public override string ToString() =>
        $"{Print.EnumValue(Permission)} {Operation} on "
        + $"{DescribeResource(Resource)}{(Host == Wildcard ? "" : $" from {Host}")}";
}
