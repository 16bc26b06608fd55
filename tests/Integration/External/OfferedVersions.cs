using System.Buffers.Binary;
using System.Collections.Concurrent;
using GitOpsKafka.Kafka.Protocol;

namespace GitOpsKafka.Tests.Integration.External;

/// <summary>Limits the API versions of a broker to those of an older server. Thread-safe.</summary>
internal sealed class OfferedVersions(string server)
{
    public const string Kafka = "Kafka 2.8";
    public const string Redpanda = "Redpanda 24.3";

    /// <summary>The position of the list in an ApiVersions response: after the size, the id and the error.</summary>
    private const int ListStart = 10;

    /// <summary>An entry has the key, the lowest and the highest version, and no tagged fields.</summary>
    private const int EntryBytes = 7;

    /// <summary>
    /// The highest versions. Sources: clients/src/main/resources/common/message in Kafka 2.8.2, and
    /// src/v/kafka/server/handlers in Redpanda 24.3.1. The APIs that are not listed are not offered.
    /// </summary>
    private static readonly Dictionary<ApiKey, (short? Kafka, short? Redpanda)> Highest = new()
    {
        [ApiKey.Produce] = (9, 7),
        [ApiKey.Fetch] = (12, 11),
        [ApiKey.ListOffsets] = (6, 4),
        [ApiKey.Metadata] = (11, 8),
        [ApiKey.OffsetCommit] = (8, 8),
        [ApiKey.OffsetFetch] = (7, 7),
        [ApiKey.FindCoordinator] = (3, 3),
        [ApiKey.LeaveGroup] = (4, 4),
        [ApiKey.DescribeGroups] = (5, 5),
        [ApiKey.ListGroups] = (4, 4),
        [ApiKey.SaslHandshake] = (1, 1),
        [ApiKey.ApiVersions] = (3, 3),
        [ApiKey.CreateTopics] = (7, 6),
        [ApiKey.DeleteTopics] = (6, 5),
        [ApiKey.InitProducerId] = (4, 3),
        [ApiKey.DescribeAcls] = (2, 2),
        [ApiKey.CreateAcls] = (2, 2),
        [ApiKey.DeleteAcls] = (2, 2),
        [ApiKey.DescribeConfigs] = (4, 4),
        [ApiKey.AlterReplicaLogDirs] = (2, null),
        [ApiKey.DescribeLogDirs] = (2, 2),
        [ApiKey.SaslAuthenticate] = (2, 2),
        [ApiKey.CreatePartitions] = (3, 3),
        [ApiKey.ElectLeaders] = (2, null),
        [ApiKey.IncrementalAlterConfigs] = (1, 1),
        [ApiKey.AlterPartitionReassignments] = (0, 0),
        [ApiKey.ListPartitionReassignments] = (0, 0),
        [ApiKey.DescribeClientQuotas] = (1, 1),
        [ApiKey.AlterClientQuotas] = (1, 1),
        [ApiKey.DescribeUserScramCredentials] = (0, null),
        [ApiKey.AlterUserScramCredentials] = (0, null),
        [ApiKey.UpdateFeatures] = (0, null),
    };

    /// <summary>The requests that the older server would not have understood.</summary>
    public ConcurrentQueue<string> Violations { get; } = [];

    public void Check(byte[] request)
    {
        var key = (ApiKey)Int16At(request, 4);
        var version = Int16At(request, 6);
        if (HighestOf(key) is not { } highest || version > highest)
            Violations.Enqueue($"{key} version {version}");
    }

    /// <summary>Rewrites the response to ApiVersions version 3, and returns any other response unchanged.</summary>
    public byte[] Limit(byte[] request, byte[] response)
    {
        if ((ApiKey)Int16At(request, 4) != ApiKey.ApiVersions)
            return response;
        var listEnd = ListStart + 1 + ((response[ListStart] - 1) * EntryBytes);
        var offered = new List<byte>();
        foreach (var entry in response[(ListStart + 1)..listEnd].Chunk(EntryBytes))
        {
            if (HighestOf((ApiKey)Int16At(entry, 0)) is not { } highest)
                continue;
            BinaryPrimitives.WriteInt16BigEndian(entry.AsSpan(4), highest);
            offered.AddRange(entry);
        }

        var count = (byte)((offered.Count / EntryBytes) + 1);
        byte[] limited = [.. response[..ListStart], count, .. offered, .. response[listEnd..]];
        BinaryPrimitives.WriteInt32BigEndian(limited, limited.Length - sizeof(int));
        return limited;
    }

    private static short Int16At(byte[] bytes, int start) => BinaryPrimitives.ReadInt16BigEndian(bytes.AsSpan(start));

    private short? HighestOf(ApiKey key) =>
        server == Kafka ? Highest.GetValueOrDefault(key).Kafka : Highest.GetValueOrDefault(key).Redpanda;
}
