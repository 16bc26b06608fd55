using Confluent.Kafka;
using GitOpsKafka.Clients.Kafka.Calls;

namespace GitOpsKafka.Clients.Kafka.Protocol.Replicas;

/// <summary>
/// AlterReplicaLogDirs, version 2, which moves replicas within the broker that receives it. Pure. Source: KIP-113 and
/// https://kafka.apache.org/protocol#The_Messages_AlterReplicaLogDirs.
/// </summary>
internal static class AlterLogDirsMessage
{
    public static BrokerRequest<ImmutableArray<PartitionError>> Create(IReadOnlyDictionary<PartitionId, string> paths)
    {
        var directories = paths.GroupBy(entry => entry.Value, entry => entry.Key, StringComparer.Ordinal).ToList();
        return new(
            "move replicas between log directories",
            new ApiRange(ApiKey.AlterReplicaLogDirs, 2, 2),
            request =>
                request.ArrayOf(directories, directory => request.Text(directory.Key).PartitionNumbers(directory)),
            static (ref response) => [.. response.ReadPartitions(ReadError).OfType<PartitionError>()]
        );
    }

    private static PartitionError? ReadError(PartitionId partition, ref ResponseReader response)
    {
        var error = (ErrorCode)response.ReadInt16();
        return error == ErrorCode.NoError
            ? null
            : new(partition, (int)error, KafkaErrors.Describe($"{partition}", error, null));
    }
}
