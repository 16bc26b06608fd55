using System.Collections.Immutable;
using Confluent.Kafka;
using GitOpsKafka.Contracts;

namespace GitOpsKafka.Kafka.Protocol;

/// <summary>
/// AlterReplicaLogDirs, version 2, which moves replicas within the broker that receives it. Pure. Source: KIP-113 and
/// https://kafka.apache.org/protocol#The_Messages_AlterReplicaLogDirs.
/// </summary>
internal static class AlterLogDirsMessage
{
    private const string Operation = "move replicas between log directories";
    private const ApiKey Key = ApiKey.AlterReplicaLogDirs;

    public static BrokerRequest<ImmutableArray<PartitionError>> Create(
        IReadOnlyDictionary<PartitionId, string> paths
    ) =>
        new(
            Operation,
            new ApiRange(Key, 2, 2),
            version => Write(version, paths),
            static (_, response) => Read(response)
        );

    private static byte[] Write(short version, IReadOnlyDictionary<PartitionId, string> paths)
    {
        var directories = paths.ToLookup(entry => entry.Value, entry => entry.Key, StringComparer.Ordinal);
        var request = new RequestWriter(Key, version).ArrayLength(directories.Count);
        foreach (var directory in directories)
        {
            var topics = directory.ToLookup(id => id.Topic, id => id.Number, StringComparer.Ordinal);
            request.Text(directory.Key).ArrayLength(topics.Count);
            foreach (var topic in topics)
                request.Text(topic.Key).Int32Array([.. topic]).NoTags();
            request.NoTags();
        }
        return request.NoTags().ToArray();
    }

    private static ImmutableArray<PartitionError> Read(ReadOnlySpan<byte> bytes)
    {
        var response = new ResponseReader(bytes);
        response.ReadInt32(); // throttle time
        var errors = new List<PartitionError>();
        for (var topics = response.ReadArrayLength(); topics > 0; topics--)
        {
            var topic = response.ReadString() ?? "";
            for (var partitions = response.ReadArrayLength(); partitions > 0; partitions--)
            {
                var partition = new PartitionId(topic, response.ReadInt32());
                var error = (ErrorCode)response.ReadInt16();
                response.SkipTaggedFields();
                if (error != ErrorCode.NoError)
                    errors.Add(new(partition, (int)error, KafkaErrors.Describe($"{partition}", error, null)));
            }
            response.SkipTaggedFields();
        }
        return [.. errors];
    }
}
