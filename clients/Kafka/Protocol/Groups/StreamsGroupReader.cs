namespace GitOpsKafka.Clients.Kafka.Protocol.Groups;

/// <summary>
/// Reads the members of one group in a StreamsGroupDescribe response, version 0 (KIP-1071). Kafka assigns tasks to
/// these members. A task reads one partition number of all source topics of its subtopology. Pure.
/// </summary>
internal static class StreamsGroupReader
{
    /// <summary>Reads the fields from the group epoch to the members.</summary>
    public static ImmutableArray<GroupMember> ReadMembers(ref ResponseReader response)
    {
        response.ReadInt32(); // group epoch
        response.ReadInt32(); // assignment epoch
        var sources = ReadSourceTopics(ref response);
        return [.. response.ReadArray((ref member) => ReadMember(ref member, sources))];
    }

    /// <summary>Reads the topology, and returns the topics that each subtopology reads.</summary>
    private static Dictionary<string, List<string>> ReadSourceTopics(ref ResponseReader response)
    {
        var sources = new Dictionary<string, List<string>>(StringComparer.Ordinal);
        if (!IsPresent(ref response))
            return sources;
        response.ReadInt32(); // topology epoch
        for (var count = response.ReadArrayLength(); count > 0; count--)
        {
            var subtopology = response.ReadString() ?? "";
            var topics = response.ReadStringArray();
            response.ReadStringArray(); // repartition sink topics
            response.ReadArray(ReadInternalTopic); // changelog topics
            topics.AddRange(response.ReadArray(ReadInternalTopic)); // repartition source topics
            response.SkipTaggedFields();
            sources[subtopology] = topics;
        }

        response.SkipTaggedFields();
        return sources;
    }

    private static GroupMember ReadMember(ref ResponseReader response, Dictionary<string, List<string>> sources)
    {
        var id = response.ReadString() ?? "";
        response.ReadInt32(); // member epoch
        var instanceId = response.ReadString();
        response.ReadUtf8(); // rack
        var clientId = response.ReadString() ?? "";
        var host = response.ReadString() ?? "";
        response.ReadInt32(); // topology epoch
        response.ReadUtf8(); // process id
        if (IsPresent(ref response))
        {
            response.ReadUtf8(); // the host of interactive queries
            response.ReadInt16(); // their port
            response.SkipTaggedFields();
        }

        response.ReadArray(ReadKeyValue); // client tags
        response.ReadArray(ReadTaskOffset); // offsets
        response.ReadArray(ReadTaskOffset); // end offsets
        var partitions = ReadActivePartitions(ref response, sources);
        ReadActivePartitions(ref response, sources); // target assignment
        response.ReadByte(); // whether the member uses the classic protocol
        return new GroupMember(id, instanceId, clientId, host, [.. partitions]);
    }

    private static List<PartitionId> ReadActivePartitions(
        ref ResponseReader response,
        Dictionary<string, List<string>> sources
    )
    {
        var active = ReadTasks(ref response, sources);
        ReadTasks(ref response, sources); // standby tasks
        ReadTasks(ref response, sources); // warm-up tasks
        response.SkipTaggedFields();
        return active;
    }

    private static List<PartitionId> ReadTasks(ref ResponseReader response, Dictionary<string, List<string>> sources)
    {
        var partitions = new List<PartitionId>();
        for (var count = response.ReadArrayLength(); count > 0; count--)
        {
            var topics = sources.GetValueOrDefault(response.ReadString() ?? "") ?? [];
            var numbers = response.ReadInt32Array();
            response.SkipTaggedFields();
            partitions.AddRange(topics.SelectMany(topic => numbers.Select(number => new PartitionId(topic, number))));
        }

        return partitions;
    }

    private static string ReadInternalTopic(ref ResponseReader response)
    {
        var name = response.ReadString() ?? "";
        response.ReadInt32(); // partitions
        response.ReadInt16(); // replication factor
        response.ReadArray(ReadKeyValue); // configuration
        return name;
    }

    private static (string? Key, string? Value) ReadKeyValue(ref ResponseReader response) =>
        (response.ReadString(), response.ReadString());

    private static (string? Subtopology, int Partition, long Offset) ReadTaskOffset(ref ResponseReader response) =>
        (response.ReadString(), response.ReadInt32(), response.ReadInt64());

    /// <summary>Reads the byte that precedes a nullable structure, which is -1 for null (KIP-893).</summary>
    private static bool IsPresent(ref ResponseReader response) => (sbyte)response.ReadByte() >= 0;
}
