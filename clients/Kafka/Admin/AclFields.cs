using GitOpsKafka.Clients.Kafka.Protocol.Users;

namespace GitOpsKafka.Clients.Kafka.Admin;

/// <summary>
/// Encodes and decodes the fields of an ACL. The platform's enums have the same order as Kafka's codes, which start
/// with UNKNOWN and ANY, so a constant offset converts them. Pure. Source: ResourceType, PatternType, AclOperation and
/// AclPermissionType in org.apache.kafka.common.
/// </summary>
internal static class AclFields
{
    private const int FirstResourceType = 2;
    private const int FirstPatternType = 3;
    private const int FirstOperation = 2;
    private const byte Deny = 2;
    private const byte Allow = 3;

    public static LiveAcl Encode(string user, AclBinding acl) =>
        new(
            (byte)((int)acl.Resource.Type + FirstResourceType),
            acl.Resource.Name ?? "",
            (byte)((int)acl.Resource.PatternType + FirstPatternType),
            KafkaPrincipal.Of(user),
            acl.Host,
            (byte)((int)acl.Operation + FirstOperation),
            acl.Permission == AclPermission.Allow ? Allow : Deny
        );

    /// <summary>
    /// Decodes an ACL. Returns null if it uses a code from a newer Kafka version, which no manifest can specify.
    /// </summary>
    public static AclBinding? Decode(LiveAcl live)
    {
        var resource = new AclResource
        {
            Type = (AclResourceType)(live.ResourceType - FirstResourceType),
            Name = live.ResourceName,
            PatternType = (AclPatternType)(live.PatternType - FirstPatternType),
        };
        var acl = new AclBinding(
            resource,
            (AclOperation)(live.Operation - FirstOperation),
            live.Permission == Allow ? AclPermission.Allow : AclPermission.Deny,
            live.Host
        );
        return Enum.IsDefined(resource.Type) && Enum.IsDefined(resource.PatternType) && Enum.IsDefined(acl.Operation)
            ? acl
            : null;
    }
}
