using Confluent.Kafka;

namespace GitOpsKafka.Adapters.Kafka.Protocol;

/// <summary>
/// CreateAcls and DeleteAcls, versions 2 and 3. Any broker forwards them to the controller. Pure. Source:
/// https://kafka.apache.org/protocol#The_Messages_CreateAcls and #The_Messages_DeleteAcls.
/// </summary>
internal static class AlterAclsMessage
{
    /// <summary>
    /// Creates a request in which a change fails with the first error of its own ACLs. Each ACL is deleted with a
    /// filter that matches only that ACL, so all other ACLs are kept.
    /// </summary>
    /// <param name="changes">At least one change. Either all or none of them are removals.</param>
    public static BrokerRequest<IReadOnlyList<CallResult<bool>>> Create(IReadOnlyList<AclChange> changes)
    {
        var isRemoval = changes[0].IsRemoval;
        var key = isRemoval ? ApiKey.DeleteAcls : ApiKey.CreateAcls;
        return new(
            WriteBatch.Describe(changes, isRemoval ? "remove ACLs" : "add ACLs"),
            new ApiRange(key, 2, 3),
            version => Write(key, version, changes),
            (_, response) => Read(changes, response)
        );
    }

    private static byte[] Write(ApiKey key, short version, IReadOnlyList<AclChange> changes)
    {
        var request = new RequestWriter(key, version).ArrayLength(changes.Sum(change => change.Acls.Count));
        foreach (var change in changes)
        {
            foreach (var acl in change.Acls)
                AclFields.Write(request, change.Name, acl);
        }

        return request.NoTags().ToArray();
    }

    /// <summary>Reads one result per ACL. The results have the order of the request.</summary>
    private static List<CallResult<bool>> Read(IReadOnlyList<AclChange> changes, ReadOnlySpan<byte> bytes)
    {
        var response = new ResponseReader(bytes);
        response.ReadInt32(); // throttle time
        if (response.ReadArrayLength() != changes.Sum(change => change.Acls.Count))
            throw new IOException("the broker's response does not contain one result per ACL");
        var results = new List<CallResult<bool>>(changes.Count);
        foreach (var change in changes)
        {
            var error = new Error(ErrorCode.NoError);
            for (var count = change.Acls.Count; count > 0; count--)
            {
                error = FirstError(error, response.ReadItemError());
                if (change.IsRemoval)
                    error = ReadRemoved(error, ref response);
                response.SkipTaggedFields();
            }

            results.Add(CallResult.Of(change, error));
        }

        return results;
    }

    /// <summary>Reads the ACLs that matched a filter, each with the result of its deletion.</summary>
    private static Error ReadRemoved(Error error, ref ResponseReader response)
    {
        for (var removed = response.ReadArrayLength(); removed > 0; removed--)
        {
            error = FirstError(error, response.ReadItemError());
            response.ReadByte(); // resource type
            response.ReadString(); // resource name
            response.ReadByte(); // pattern type
            response.ReadString(); // principal
            response.ReadString(); // host
            response.ReadByte(); // operation
            response.ReadByte(); // permission
            response.SkipTaggedFields();
        }

        return error;
    }

    private static Error FirstError(Error earlier, Error later) => earlier.IsError ? earlier : later;
}
