namespace GitOpsKafka.Kafka.Protocol;

/// <summary>
/// ListConfigResources, version 1 (Kafka 4.1 and later), which needs DescribeConfigs on the cluster. Pure. Source:
/// KIP-1142 and https://kafka.apache.org/protocol#The_Messages_ListConfigResources.
/// </summary>
internal static class ConfiguredGroupsMessage
{
    private const string Operation = "list group configurations";
    private const ApiKey Key = ApiKey.ListConfigResources;

    /// <summary>Lists the groups that have a configuration, including those that no client has joined yet.</summary>
    public static BrokerRequest<List<string>> Request { get; } =
        new(Operation, new ApiRange(Key, 1, 1), Write, static (_, bytes) => Read(bytes));

    private static byte[] Write(short version) =>
        new RequestWriter(Key, version).ArrayLength(1).Byte(ConfigsMessage.GroupResource).NoTags().ToArray();

    private static List<string> Read(ReadOnlySpan<byte> bytes)
    {
        var response = new ResponseReader(bytes);
        response.ReadInt32(); // throttle time
        KafkaErrors.ThrowIfError(Operation, response.ReadInt16());
        var groups = new List<string>();
        for (var count = response.ReadArrayLength(); count > 0; count--)
        {
            groups.Add(response.ReadString() ?? "");
            response.ReadByte(); // resource type
            response.SkipTaggedFields();
        }

        return groups;
    }
}
