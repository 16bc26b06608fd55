using Confluent.Kafka;

namespace GitOpsKafka.Clients.Kafka.Protocol.Users;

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
        var request = Create([.. changes.Select(change => change.Acls)], isRemoval)
            .Map<IReadOnlyList<CallResult<bool>>>(errors =>
                [.. changes.Zip(errors, (change, error) => CallResult.Of(change, error))]
            );
        return request with { Operation = WriteBatch.Describe(changes, request.Operation) };
    }

    /// <summary>Adds ACLs of any principal. The request fails with the first error.</summary>
    public static BrokerRequest<bool> Add(IReadOnlyCollection<LiveAcl> acls) =>
        Create([acls], isRemoval: false).FailOnAnyError();

    /// <summary>Removes exactly these ACLs. The request fails with the first error.</summary>
    public static BrokerRequest<bool> Remove(IReadOnlyCollection<LiveAcl> acls) =>
        Create([acls], isRemoval: true).FailOnAnyError();

    private static BrokerRequest<List<Error>> Create(List<IReadOnlyCollection<LiveAcl>> groups, bool isRemoval) =>
        new(
            isRemoval ? "remove ACLs" : "add ACLs",
            new ApiRange(isRemoval ? ApiKey.DeleteAcls : ApiKey.CreateAcls, 2, 3),
            request => request.ArrayOf(groups.SelectMany(acls => acls).ToList(), acl => Write(request, acl)),
            (ref response) => Read(groups, isRemoval, ref response)
        );

    /// <summary>An ACL to create has the same encoding as a filter that matches exactly that ACL.</summary>
    private static void Write(RequestWriter request, LiveAcl acl)
    {
        request.Byte(acl.ResourceType).Text(acl.ResourceName).Byte(acl.PatternType);
        request.Text(acl.Principal).Text(acl.Host).Byte(acl.Operation).Byte(acl.Permission);
    }

    /// <summary>Returns the first error of each group. The results have the order of the request.</summary>
    private static List<Error> Read(
        List<IReadOnlyCollection<LiveAcl>> groups,
        bool isRemoval,
        ref ResponseReader response
    )
    {
        if (response.ReadArrayLength() != groups.Sum(acls => acls.Count))
            throw new IOException("the broker's response does not contain one result per ACL");
        var errors = new List<Error>(groups.Count);
        foreach (var acls in groups)
        {
            var error = new Error(ErrorCode.NoError);
            for (var count = acls.Count; count > 0; count--)
            {
                error = FirstError(error, response.ReadItemError());
                if (isRemoval)
                    error = ReadRemoved(error, ref response);
                response.SkipTaggedFields();
            }

            errors.Add(error);
        }

        return errors;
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
