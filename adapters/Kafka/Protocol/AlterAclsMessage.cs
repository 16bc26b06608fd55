using GitOpsKafka.Platform.Observation;

namespace GitOpsKafka.Adapters.Kafka.Protocol;

/// <summary>
/// CreateAcls and DeleteAcls, versions 2 and 3. Any broker forwards them to the controller. Pure. Source:
/// https://kafka.apache.org/protocol#The_Messages_CreateAcls and #The_Messages_DeleteAcls.
/// </summary>
internal static class AlterAclsMessage
{
    private const short CreateKey = 30;
    private const short DeleteKey = 31;

    public static BrokerRequest<bool> Add(string user, IReadOnlyCollection<AclBinding> acls) =>
        Create(CreateKey, $"add ACLs for user {user}", user, acls);

    /// <summary>Deletes each ACL with a filter that matches only that ACL, so all other ACLs are kept.</summary>
    public static BrokerRequest<bool> Remove(string user, IReadOnlyCollection<AclBinding> acls) =>
        Create(DeleteKey, $"remove ACLs for user {user}", user, acls);

    private static BrokerRequest<bool> Create(
        short key,
        string operation,
        string user,
        IReadOnlyCollection<AclBinding> acls
    ) =>
        new(
            operation,
            new ApiRange(key, 2, 3),
            version => Write(key, version, user, acls),
            (_, response) => Read(key, operation, response)
        );

    private static byte[] Write(short key, short version, string user, IReadOnlyCollection<AclBinding> acls)
    {
        var request = new FlexibleRequest(key, version).ArrayLength(acls.Count);
        foreach (var acl in acls)
            AclFields.Write(request, user, acl);
        return request.NoTags().ToArray();
    }

    /// <summary>Reads one result per ACL, and throws on the first error.</summary>
    private static bool Read(short key, string operation, ReadOnlySpan<byte> bytes)
    {
        var response = new FlexibleResponse(bytes);
        response.ReadInt32(); // throttle time
        for (var results = response.ReadArrayLength(); results > 0; results--)
        {
            KafkaErrors.ThrowIfError(operation, response.ReadInt16(), response.ReadString());
            if (key == DeleteKey)
                ReadRemoved(operation, ref response);
            response.SkipTaggedFields();
        }

        return true;
    }

    /// <summary>Reads the ACLs that matched a filter, each with the result of its deletion.</summary>
    private static void ReadRemoved(string operation, ref FlexibleResponse response)
    {
        for (var removed = response.ReadArrayLength(); removed > 0; removed--)
        {
            KafkaErrors.ThrowIfError(operation, response.ReadInt16(), response.ReadString());
            response.ReadByte(); // resource type
            response.ReadString(); // resource name
            response.ReadByte(); // pattern type
            response.ReadString(); // principal
            response.ReadString(); // host
            response.ReadByte(); // operation
            response.ReadByte(); // permission
            response.SkipTaggedFields();
        }
    }
}
