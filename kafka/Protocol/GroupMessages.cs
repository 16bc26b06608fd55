using Confluent.Kafka;
using GitOpsKafka.Contracts;

namespace GitOpsKafka.Kafka.Protocol;

/// <summary>
/// ListGroups versions 4 and 5, FindCoordinator versions 4 and 6, and OffsetFetch versions 7 and 8. Pure.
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
        new("list groups", new ApiRange(ApiKey.ListGroups, 4, 5), WriteListGroups, static (version, bytes) =>
            ReadGroups(version, bytes)
        );

    public static BrokerRequest<Dictionary<string, CallResult<BrokerView>>> FindCoordinators(
        IReadOnlyCollection<string> groups
    ) =>
        new(
            "find group coordinators",
            new ApiRange(ApiKey.FindCoordinator, 4, 4),
            version => WriteFindCoordinators(version, GroupKeyType, groups),
            static (_, bytes) => ReadCoordinators(bytes)
        );

    /// <summary>Finds the brokers that store the state of share groups, with version 6 of the request.</summary>
    /// <param name="keys">Keys of the form <c>GROUP:TOPIC_ID:PARTITION</c>.</param>
    public static BrokerRequest<Dictionary<string, CallResult<BrokerView>>> FindShareCoordinators(
        IReadOnlyCollection<string> keys
    ) =>
        new(
            "find share coordinators",
            new ApiRange(ApiKey.FindCoordinator, 6, 6),
            version => WriteFindCoordinators(version, ShareKeyType, keys),
            static (_, bytes) => ReadCoordinators(bytes)
        );

    /// <param name="groups">Groups that have the same coordinator. More than one needs Kafka 3.0.</param>
    public static BrokerRequest<Dictionary<string, CallResult<List<GroupOffset>>>> FetchOffsets(
        IReadOnlyCollection<string> groups
    ) =>
        new(
            "read group offsets",
            new ApiRange(ApiKey.OffsetFetch, (short)(groups.Count == 1 ? 7 : 8), 8),
            version => WriteFetchOffsets(version, groups),
            (version, bytes) => ReadOffsets(version, groups, bytes)
        );

    private static byte[] WriteListGroups(short version)
    {
        var request = new RequestWriter(ApiKey.ListGroups, version).ArrayLength(0); // all states
        if (version >= 5)
            request.ArrayLength(0); // all types
        return request.NoTags().ToArray();
    }

    private static List<ListedGroup> ReadGroups(short version, ReadOnlySpan<byte> bytes)
    {
        var response = new ResponseReader(bytes);
        response.ReadInt32(); // throttle time
        KafkaErrors.ThrowIfError("list groups", response.ReadInt16());
        var groups = new List<ListedGroup>();
        for (var count = response.ReadArrayLength(); count > 0; count--)
        {
            var group = response.ReadString() ?? "";
            var clientType = response.ReadString() ?? "";
            var state = response.ReadString() ?? "";
            var type = version >= 5 ? response.ReadString() : null;
            response.SkipTaggedFields();
            var protocol = Enum.TryParse<RebalanceProtocol>(type, ignoreCase: true, out var known)
                ? known
                : RebalanceProtocol.Classic;
            if (clientType != "connect")
                groups.Add(new ListedGroup(group, clientType, state, protocol));
        }

        return groups;
    }

    private static byte[] WriteFindCoordinators(short version, byte keyType, IReadOnlyCollection<string> groups)
    {
        var request = new RequestWriter(ApiKey.FindCoordinator, version).Byte(keyType).ArrayLength(groups.Count);
        foreach (var group in groups)
            request.Text(group);
        return request.NoTags().ToArray();
    }

    private static Dictionary<string, CallResult<BrokerView>> ReadCoordinators(ReadOnlySpan<byte> bytes)
    {
        var response = new ResponseReader(bytes);
        response.ReadInt32(); // throttle time
        var coordinators = new Dictionary<string, CallResult<BrokerView>>(StringComparer.Ordinal);
        for (var count = response.ReadArrayLength(); count > 0; count--)
        {
            var group = response.ReadString() ?? "";
            var broker = new BrokerView(response.ReadInt32(), response.ReadString() ?? "", response.ReadInt32(), null);
            var error = new Error((ErrorCode)response.ReadInt16(), response.ReadString() ?? "");
            response.SkipTaggedFields();
            coordinators[group] = error.IsError
                ? new(null, KafkaErrors.ToException($"find the coordinator of group {group}", error))
                : new(broker);
        }

        return coordinators;
    }

    private static byte[] WriteFetchOffsets(short version, IReadOnlyCollection<string> groups)
    {
        var request = new RequestWriter(ApiKey.OffsetFetch, version);
        if (version >= 8)
            request.ArrayLength(groups.Count);
        foreach (var group in groups)
        {
            request.Text(group).NullArray(); // all topics
            if (version >= 8)
                request.NoTags();
        }

        // Stable offsets are not required, so an open transaction yields the offset that was committed before it.
        return request.Boolean(false).NoTags().ToArray();
    }

    private static Dictionary<string, CallResult<List<GroupOffset>>> ReadOffsets(
        short version,
        IReadOnlyCollection<string> requested,
        ReadOnlySpan<byte> bytes
    )
    {
        var response = new ResponseReader(bytes);
        response.ReadInt32(); // throttle time
        var groups = new Dictionary<string, CallResult<List<GroupOffset>>>(StringComparer.Ordinal);
        for (var count = version >= 8 ? response.ReadArrayLength() : 1; count > 0; count--)
        {
            var group = version >= 8 ? response.ReadString() ?? "" : requested.Single();
            var offsets = new List<GroupOffset>();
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
        List<GroupOffset> offsets,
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
                offsets.Add(new GroupOffset(partition, offset, string.IsNullOrEmpty(metadata) ? null : metadata));
        }

        response.SkipTaggedFields();
    }
}
