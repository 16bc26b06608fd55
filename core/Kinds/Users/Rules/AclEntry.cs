namespace GitOpsKafka.Core.Kinds.Users.Rules;

/// <summary>An ACL of a KafkaUser, together with its field path. Immutable.</summary>
internal sealed record AclEntry(FieldPath Path, Acl Acl)
{
    public AclResource Resource => Acl.Resource;

    public FieldPath ResourcePath => Path.Field("resource");

    /// <inheritdoc cref="AclBinding.DescribeResource"/>
    public string Subject => AclBinding.DescribeResource(Resource);

    public IEnumerable<(FieldPath Path, AclOperation Operation)> Operations =>
        Acl.Operations.Index().Select(entry => (Path.Field("operations").Index(entry.Index), entry.Item));

    public static IEnumerable<AclEntry> Of(KafkaUser user) =>
        (user.Spec.Acls ?? [])
            .Index()
            .Where(entry => entry.Item is not null)
            .Select(entry => new AclEntry(FieldPath.Spec.Field("acls").Index(entry.Index), entry.Item));

    /// <summary>
    /// Returns whether the ACL allows the operation on the resource type, either explicitly or through <c>All</c>.
    /// </summary>
    public bool Allows(AclResourceType type, AclOperation operation) =>
        Acl.Permission == AclPermission.Allow
        && Resource.Type == type
        && (Acl.Operations.Contains(operation) || Acl.Operations.Contains(AclOperation.All));
}
