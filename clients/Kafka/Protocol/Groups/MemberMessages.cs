using Confluent.Kafka;
using GitOpsKafka.Clients.Kafka.Calls;

namespace GitOpsKafka.Clients.Kafka.Protocol.Groups;

/// <summary>
/// DescribeGroups version 5, ConsumerGroupDescribe version 0 and StreamsGroupDescribe version 0, which list the members
/// of groups. Each describes only the groups of one protocol. Pure. Source:
/// https://kafka.apache.org/protocol#The_Messages_DescribeGroups and the sections of the other two requests.
/// </summary>
internal static class MemberMessages
{
    /// <summary>
    /// Lists the members of groups that have the same coordinator. A group that does not exist or has another protocol
    /// fails with <see cref="ErrorCode.GroupIdNotFound"/>.
    /// </summary>
    public static BrokerRequest<Dictionary<string, CallResult<ImmutableArray<GroupMember>>>> Describe(
        RebalanceProtocol protocol,
        IReadOnlyCollection<string> groups
    )
    {
        var versions = protocol switch
        {
            RebalanceProtocol.Classic => new ApiRange(ApiKey.DescribeGroups, 5, 5),
            RebalanceProtocol.Consumer => new ApiRange(ApiKey.ConsumerGroupDescribe, 0, 0),
            _ => new ApiRange(ApiKey.StreamsGroupDescribe, 0, 0),
        };
        return new(
            "describe groups",
            versions,
            request => request.TextArray(groups).Boolean(false), // no authorized operations
            (ref response) => response.ReadMap((ref item) => ReadGroup(protocol, ref item))
        );
    }

    private static (string Group, CallResult<ImmutableArray<GroupMember>> Members) ReadGroup(
        RebalanceProtocol protocol,
        ref ResponseReader response
    )
    {
        var code = (ErrorCode)response.ReadInt16();
        var message = protocol == RebalanceProtocol.Classic ? null : response.ReadString();
        var group = response.ReadString() ?? "";
        if (response.ReadString() == "Dead" && code == ErrorCode.NoError)
            code = ErrorCode.GroupIdNotFound;
        var members = protocol switch
        {
            RebalanceProtocol.Classic => ReadClassicMembers(ref response),
            RebalanceProtocol.Consumer => ReadConsumerMembers(ref response),
            _ => StreamsGroupReader.ReadMembers(ref response),
        };
        response.ReadInt32(); // authorized operations
        if (code == ErrorCode.NoError)
            return (group, new(members));
        var failure = KafkaErrors.ToException($"describe group {group}", new Error(code, message ?? ""));
        return (group, new(default, failure));
    }

    private static ImmutableArray<GroupMember> ReadClassicMembers(ref ResponseReader response)
    {
        var areConsumers = response.ReadString() == "consumer";
        response.ReadUtf8(); // assignor
        return [.. response.ReadArray((ref member) => ReadClassicMember(areConsumers, ref member))];
    }

    private static GroupMember ReadClassicMember(bool isConsumer, ref ResponseReader response)
    {
        var id = response.ReadString() ?? "";
        var instanceId = response.ReadString();
        var clientId = response.ReadString() ?? "";
        var host = response.ReadString() ?? "";
        response.ReadUtf8(); // subscription
        var assignment = response.ReadUtf8();
        return new GroupMember(id, instanceId, clientId, host, isConsumer ? ParseAssignment(assignment) : []);
    }

    /// <summary>
    /// Parses a ConsumerProtocolAssignment. A client writes these bytes and the broker does not check them, so an
    /// assignment that cannot be parsed counts as empty and does not fail the other groups.
    /// </summary>
    internal static ImmutableArray<PartitionId> ParseAssignment(ReadOnlySpan<byte> bytes)
    {
        if (bytes.IsEmpty)
            return [];
        try
        {
            var assignment = ResponseReader.WithoutHeader(bytes, isFlexible: false);
            assignment.ReadInt16(); // version
            var partitions = new List<PartitionId>();
            for (var topics = assignment.ReadInt32(); topics > 0; topics--)
            {
                var topic = assignment.ReadString() ?? throw new IOException("the topic has no name");
                for (var count = assignment.ReadInt32(); count > 0; count--)
                    partitions.Add(new PartitionId(topic, assignment.ReadInt32()));
            }

            return [.. partitions];
        }
        catch (IOException)
        {
            return [];
        }
    }

    private static ImmutableArray<GroupMember> ReadConsumerMembers(ref ResponseReader response)
    {
        response.ReadInt32(); // group epoch
        response.ReadInt32(); // assignment epoch
        response.ReadUtf8(); // assignor
        return [.. response.ReadArray(ReadConsumerMember)];
    }

    private static GroupMember ReadConsumerMember(ref ResponseReader response)
    {
        var id = response.ReadString() ?? "";
        var instanceId = response.ReadString();
        response.ReadUtf8(); // rack
        response.ReadInt32(); // member epoch
        var clientId = response.ReadString() ?? "";
        var host = response.ReadString() ?? "";
        response.ReadStringArray(); // subscribed topics
        response.ReadUtf8(); // subscribed pattern
        var partitions = ReadConsumerAssignment(ref response);
        ReadConsumerAssignment(ref response); // target assignment
        return new GroupMember(id, instanceId, clientId, host, partitions);
    }

    private static ImmutableArray<PartitionId> ReadConsumerAssignment(ref ResponseReader response)
    {
        var partitions = new List<PartitionId>();
        for (var topics = response.ReadArrayLength(); topics > 0; topics--)
        {
            response.ReadUuid();
            var topic = response.ReadString() ?? "";
            partitions.AddRange(response.ReadInt32Array().Select(number => new PartitionId(topic, number)));
            response.SkipTaggedFields();
        }

        response.SkipTaggedFields();
        return [.. partitions];
    }
}
