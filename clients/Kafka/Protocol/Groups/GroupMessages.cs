using Confluent.Kafka;
using GitOpsKafka.Clients.Kafka.Calls;

namespace GitOpsKafka.Clients.Kafka.Protocol.Groups;

/// <summary>
/// ListGroups versions 4 and 5, FindCoordinator versions 3, 4 and 6, and OffsetFetch versions 7 and 8. Pure.
/// Source: https://kafka.apache.org/protocol#The_Messages_ListGroups and the sections of the other two requests.
/// </summary>
internal static class GroupMessages
{
    private const byte GroupKeyType = 0;
    private const byte ShareKeyType = 2;

    /// <summary>
    /// Lists a broker's groups, except those of Kafka Connect, which have no offsets.
    /// </summary>
    public static BrokerRequest<List<ListedGroup>> ListGroups { get; } =
        new("list groups", new ApiRange(ApiKey.ListGroups, 4, 5), WriteListGroups, ReadGroups);

    /// <param name="groups">More than one group needs Kafka 3.0.</param>
    public static BrokerRequest<Dictionary<string, CallResult<BrokerView>>> FindCoordinators(
        IReadOnlyCollection<string> groups
    ) =>
        new(
            "find group coordinators",
            new ApiRange(ApiKey.FindCoordinator, (short)(groups.Count == 1 ? 3 : 4), 4),
            request =>
            {
                if (request.Version >= 4)
                    request.Byte(GroupKeyType).TextArray(groups);
                else
                    request.Text(groups.Single()).Byte(GroupKeyType);
            },
            (ref response) =>
                response.Version >= 4 ? ReadCoordinators(ref response) : ReadCoordinator(groups.Single(), ref response)
        );

    /// <summary>Finds the brokers that store the state of share groups, with version 6 of the request.</summary>
    /// <param name="keys">Keys of the form <c>GROUP:TOPIC_ID:PARTITION</c>.</param>
    public static BrokerRequest<Dictionary<string, CallResult<BrokerView>>> FindShareCoordinators(
        IReadOnlyCollection<string> keys
    ) =>
        new(
            "find share coordinators",
            new ApiRange(ApiKey.FindCoordinator, 6, 6),
            request => request.Byte(ShareKeyType).TextArray(keys),
            ReadCoordinators
        );

    /// <param name="groups">Groups that have the same coordinator. More than one needs Kafka 3.0.</param>
    public static BrokerRequest<Dictionary<string, CallResult<List<CommittedOffset>>>> FetchOffsets(
        IReadOnlyCollection<string> groups
    ) =>
        new(
            "read group offsets",
            new ApiRange(ApiKey.OffsetFetch, (short)(groups.Count == 1 ? 7 : 8), 8),
            request => WriteFetchOffsets(request, groups),
            (ref response) => ReadOffsets(groups, ref response)
        );

    private static void WriteListGroups(RequestWriter request)
    {
        request.ArrayLength(0); // all states
        if (request.Version >= 5)
            request.ArrayLength(0); // all types
    }

    private static List<ListedGroup> ReadGroups(ref ResponseReader response)
    {
        KafkaErrors.ThrowIfError("list groups", response.ReadInt16());
        var groups = new List<ListedGroup>();
        for (var count = response.ReadArrayLength(); count > 0; count--)
        {
            var group = response.ReadString() ?? "";
            var clientType = response.ReadString() ?? "";
            var state = response.ReadString() ?? "";
            var type = response.Version >= 5 ? response.ReadString() : null;
            response.SkipTaggedFields();
            var protocol = Enum.TryParse<RebalanceProtocol>(type, ignoreCase: true, out var known)
                ? known
                : RebalanceProtocol.Classic;
            if (clientType != "connect")
                groups.Add(new ListedGroup(group, clientType, state, protocol));
        }

        return groups;
    }

    private static Dictionary<string, CallResult<BrokerView>> ReadCoordinators(ref ResponseReader response) =>
        response.ReadMap(
            (ref item) =>
            {
                var group = item.ReadString() ?? "";
                return (group, ToResult(group, ReadBroker(ref item), item.ReadItemError()));
            }
        );

    private static Dictionary<string, CallResult<BrokerView>> ReadCoordinator(string group, ref ResponseReader response)
    {
        var error = response.ReadItemError();
        return new(StringComparer.Ordinal) { [group] = ToResult(group, ReadBroker(ref response), error) };
    }

    private static BrokerView ReadBroker(ref ResponseReader response) =>
        new(response.ReadInt32(), response.ReadString() ?? "", response.ReadInt32(), null);

    private static CallResult<BrokerView> ToResult(string group, BrokerView broker, Error error) =>
        error.IsError
            ? new(null, KafkaErrors.ToException($"find the coordinator of group {group}", error))
            : new(broker);

    private static void WriteFetchOffsets(RequestWriter request, IReadOnlyCollection<string> groups)
    {
        // A null array selects all topics.
        if (request.Version >= 8)
            request.ArrayOf(groups, group => request.Text(group).NullArray());
        else
            request.Text(groups.Single()).NullArray();

        // Stable offsets are not required, so an open transaction yields the offset that was committed before it.
        request.Boolean(false);
    }

    private static Dictionary<string, CallResult<List<CommittedOffset>>> ReadOffsets(
        IReadOnlyCollection<string> requested,
        ref ResponseReader response
    ) =>
        response.Version >= 8
            ? response.ReadMap((ref item) => ReadGroupOffsets(item.ReadString() ?? "", ref item))
            : new[] { ReadGroupOffsets(requested.Single(), ref response) }.ToDictionary();

    private static (string Group, CallResult<List<CommittedOffset>> Offsets) ReadGroupOffsets(
        string group,
        ref ResponseReader response
    )
    {
        var partitions = response.ReadPartitions(ReadOffset);
        var error = (ErrorCode)response.ReadInt16();
        if (error is ErrorCode.NoError or ErrorCode.GroupIdNotFound)
            error = partitions.Select(partition => partition.Error).LastOrDefault(code => code != ErrorCode.NoError);
        if (error != ErrorCode.NoError)
            return (group, new(null, KafkaErrors.ToException($"read the offsets of group {group}", error)));
        return (group, new([.. partitions.Select(partition => partition.Committed).Where(found => found.Offset >= 0)]));
    }

    private static (CommittedOffset Committed, ErrorCode Error) ReadOffset(
        PartitionId partition,
        ref ResponseReader response
    )
    {
        var offset = response.ReadInt64();
        response.ReadInt32(); // leader epoch
        var metadata = response.ReadString() is { Length: > 0 } text ? text : null;
        return (new CommittedOffset(partition, offset, metadata), (ErrorCode)response.ReadInt16());
    }
}
