using Confluent.Kafka;
using GitOpsKafka.Contracts;

namespace GitOpsKafka.Kafka.Protocol;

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

    private static Dictionary<string, CallResult<BrokerView>> ReadCoordinators(ref ResponseReader response)
    {
        var coordinators = new Dictionary<string, CallResult<BrokerView>>(StringComparer.Ordinal);
        for (var count = response.ReadArrayLength(); count > 0; count--)
        {
            var group = response.ReadString() ?? "";
            coordinators[group] = ToResult(group, ReadBroker(ref response), response.ReadItemError());
            response.SkipTaggedFields();
        }

        return coordinators;
    }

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
    )
    {
        var groups = new Dictionary<string, CallResult<List<CommittedOffset>>>(StringComparer.Ordinal);
        for (var count = response.Version >= 8 ? response.ReadArrayLength() : 1; count > 0; count--)
        {
            var group = response.Version >= 8 ? response.ReadString() ?? "" : requested.Single();
            var offsets = new List<CommittedOffset>();
            var partitionError = ErrorCode.NoError;
            for (var topics = response.ReadArrayLength(); topics > 0; topics--)
                ReadTopicOffsets(ref response, offsets, ref partitionError);
            var error = (ErrorCode)response.ReadInt16();
            response.SkipTaggedFields();
            if (error is ErrorCode.NoError or ErrorCode.GroupIdNotFound)
                error = partitionError;
            groups[group] =
                error == ErrorCode.NoError
                    ? new(offsets)
                    : new(null, KafkaErrors.ToException($"read the offsets of group {group}", error));
        }

        return groups;
    }

    private static void ReadTopicOffsets(
        ref ResponseReader response,
        List<CommittedOffset> offsets,
        ref ErrorCode lastError
    )
    {
        var topic = response.ReadString() ?? "";
        for (var count = response.ReadArrayLength(); count > 0; count--)
        {
            var partition = new PartitionId(topic, response.ReadInt32());
            var offset = response.ReadInt64();
            response.ReadInt32(); // leader epoch
            var metadata = response.ReadString();
            var error = (ErrorCode)response.ReadInt16();
            response.SkipTaggedFields();
            if (error != ErrorCode.NoError)
                lastError = error;
            else if (offset >= 0)
                offsets.Add(new CommittedOffset(partition, offset, string.IsNullOrEmpty(metadata) ? null : metadata));
        }

        response.SkipTaggedFields();
    }
}
