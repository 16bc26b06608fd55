using GitOpsKafka.Clients.Kafka.Calls;
using GitOpsKafka.Clients.Kafka.Protocol.Configs;

namespace GitOpsKafka.Clients.Kafka.Protocol.Groups;

/// <summary>
/// ListConfigResources, version 1 (Kafka 4.1 and later), which needs DescribeConfigs on the cluster. Pure. Source:
/// KIP-1142 and https://kafka.apache.org/protocol#The_Messages_ListConfigResources.
/// </summary>
internal static class ConfiguredGroupsMessage
{
    private const string Operation = "list group configurations";

    /// <summary>Lists the groups that have a configuration, including those that no client has joined yet.</summary>
    public static BrokerRequest<List<string>> Request { get; } =
        new(
            Operation,
            new ApiRange(ApiKey.ListConfigResources, 1, 1),
            static request => request.ArrayLength(1).Byte(ConfigsMessage.GroupResource),
            Read
        );

    private static List<string> Read(ref ResponseReader response)
    {
        KafkaErrors.ThrowIfError(Operation, response.ReadInt16());
        return response.ReadArray(
            (ref item) =>
            {
                var group = item.ReadString() ?? "";
                item.ReadByte(); // resource type
                return group;
            }
        );
    }
}
