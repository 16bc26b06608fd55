using GitOpsKafka.Platform.Kinds.Users;
using GitOpsKafka.Platform.Observation;

namespace GitOpsKafka.Adapters.Kafka.Protocol;

/// <summary>
/// Encodes and decodes the fields of an ACL. The platform's enums have the same order as Kafka's codes, which start
/// with UNKNOWN and ANY, so a constant offset converts them. Pure. Source: ResourceType, PatternType, AclOperation and
/// AclPermissionType in org.apache.kafka.common.
/// </summary>
internal static class AclFields
{
    public const byte Any = 1;

    private const int FirstResourceType = 2;
    private const int FirstPatternType = 3;
    private const int FirstOperation = 2;
    private const byte Deny = 2;
    private const byte Allow = 3;

    public static string Principal(string user) => KafkaPrincipal.Of(user);

    /// <summary>Returns the user name of a principal, or null if there is no principal.</summary>
    public static string? UserOf(string? principal) => principal is null ? null : KafkaPrincipal.NameOf(principal);

    /// <summary>
    /// Writes an ACL to create, or a filter that matches exactly that ACL. Both have the same encoding.
    /// </summary>
    public static void Write(RequestWriter request, string user, AclBinding acl) =>
        request
            .Byte((byte)((int)acl.Resource.Type + FirstResourceType))
            .Text(acl.Resource.Name)
            .Byte((byte)((int)acl.Resource.PatternType + FirstPatternType))
            .Text(Principal(user))
            .Text(acl.Host)
            .Byte((byte)((int)acl.Operation + FirstOperation))
            .Byte(acl.Permission == AclPermission.Allow ? Allow : Deny)
            .NoTags();

    /// <summary>
    /// Decodes an ACL. Returns null if it uses a code from a newer Kafka version, which no manifest can specify.
    /// </summary>
    public static AclBinding? ToBinding(
        byte resourceType,
        string? name,
        byte patternType,
        string? host,
        byte operation,
        byte permission
    )
    {
        var resource = new AclResource
        {
            Type = (AclResourceType)(resourceType - FirstResourceType),
            Name = name,
            PatternType = (AclPatternType)(patternType - FirstPatternType),
        };
        var acl = new AclBinding(
            resource,
            (AclOperation)(operation - FirstOperation),
            permission == Allow ? AclPermission.Allow : AclPermission.Deny,
            host ?? ""
        );
        return Enum.IsDefined(resource.Type) && Enum.IsDefined(resource.PatternType) && Enum.IsDefined(acl.Operation)
            ? acl
            : null;
    }
}
