using GitOpsKafka.Adapters.Kafka;
using GitOpsKafka.Adapters.Kafka.Protocol;
using GitOpsKafka.Backup.Kafka;

namespace GitOpsKafka.Backup.Restore.Protocol;

/// <summary>
/// CreateAcls and DeleteAcls version 2, and AlterClientQuotas version 1, for any principal and any quota. A request
/// fails with the first error of any item. Pure. Source: https://kafka.apache.org/protocol#The_Messages_CreateAcls and
/// the sections of the other two requests.
/// </summary>
internal static class AccessWriteMessages
{
    public static BrokerRequest<bool> CreateAcls(IReadOnlyCollection<LiveAcl> acls) =>
        new(
            "add ACLs",
            new ApiRange(ApiKey.CreateAcls, 2, 2),
            version => WriteAcls(ApiKey.CreateAcls, version, acls),
            static (_, bytes) => ReadCreated(bytes)
        );

    /// <summary>Deletes each ACL with a filter that matches only that ACL.</summary>
    public static BrokerRequest<bool> DeleteAcls(IReadOnlyCollection<LiveAcl> acls) =>
        new(
            "remove ACLs",
            new ApiRange(ApiKey.DeleteAcls, 2, 2),
            version => WriteAcls(ApiKey.DeleteAcls, version, acls),
            static (_, bytes) => ReadDeleted(bytes)
        );

    /// <summary>Sets the given limits, and keeps the other limits of each entity.</summary>
    public static BrokerRequest<bool> SetQuotas(IReadOnlyCollection<LiveQuota> quotas) =>
        new(
            "set quotas",
            new ApiRange(ApiKey.AlterClientQuotas, 1, 1),
            version => WriteQuotas(version, quotas),
            static (_, bytes) => ReadQuotas(bytes)
        );

    private static byte[] WriteAcls(ApiKey key, short version, IReadOnlyCollection<LiveAcl> acls)
    {
        var request = new RequestWriter(key, version).ArrayLength(acls.Count);
        foreach (var acl in acls)
        {
            request.Byte(acl.ResourceType).Text(acl.ResourceName).Byte(acl.PatternType);
            request.Text(acl.Principal).Text(acl.Host).Byte(acl.Operation).Byte(acl.Permission).NoTags();
        }

        return request.NoTags().ToArray();
    }

    private static bool ReadCreated(ReadOnlySpan<byte> bytes)
    {
        var response = new ResponseReader(bytes);
        response.ReadInt32(); // throttle time
        for (var count = response.ReadArrayLength(); count > 0; count--)
        {
            KafkaErrors.ThrowIfError("add ACLs", response.ReadInt16(), response.ReadString());
            response.SkipTaggedFields();
        }

        return true;
    }

    private static bool ReadDeleted(ReadOnlySpan<byte> bytes)
    {
        var response = new ResponseReader(bytes);
        response.ReadInt32(); // throttle time
        for (var filters = response.ReadArrayLength(); filters > 0; filters--)
        {
            KafkaErrors.ThrowIfError("remove ACLs", response.ReadInt16(), response.ReadString());
            for (var matches = response.ReadArrayLength(); matches > 0; matches--)
            {
                KafkaErrors.ThrowIfError("remove ACLs", response.ReadInt16(), response.ReadString());
                response.ReadByte(); // resource type
                response.ReadUtf8(); // resource name
                response.ReadByte(); // pattern type
                response.ReadUtf8(); // principal
                response.ReadUtf8(); // host
                response.ReadByte(); // operation
                response.ReadByte(); // permission
                response.SkipTaggedFields();
            }

            response.SkipTaggedFields();
        }

        return true;
    }

    private static byte[] WriteQuotas(short version, IReadOnlyCollection<LiveQuota> quotas)
    {
        var request = new RequestWriter(ApiKey.AlterClientQuotas, version).ArrayLength(quotas.Count);
        foreach (var quota in quotas)
        {
            request.ArrayLength(quota.Entity.Count);
            foreach (var (type, name) in quota.Entity)
                request.Text(type).Text(name).NoTags();
            request.ArrayLength(quota.Limits.Count);
            foreach (var (limit, value) in quota.Limits)
                request.Text(limit).Float64(value).Boolean(false).NoTags(); // not a removal
            request.NoTags();
        }

        return request.Boolean(false).NoTags().ToArray(); // validateOnly is false
    }

    private static bool ReadQuotas(ReadOnlySpan<byte> bytes)
    {
        var response = new ResponseReader(bytes);
        response.ReadInt32(); // throttle time
        for (var count = response.ReadArrayLength(); count > 0; count--)
        {
            KafkaErrors.ThrowIfError("set quotas", response.ReadInt16(), response.ReadString());
            for (var parts = response.ReadArrayLength(); parts > 0; parts--)
            {
                response.ReadUtf8(); // entity type
                response.ReadUtf8(); // entity name
                response.SkipTaggedFields();
            }

            response.SkipTaggedFields();
        }

        return true;
    }
}
