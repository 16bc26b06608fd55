using System.Collections.Immutable;
using Confluent.Kafka;
using GitOpsKafka.Contracts;

namespace GitOpsKafka.Kafka.Protocol;

/// <summary>
/// DescribeLogDirs, versions 2 to 5, which returns the log directories of the broker that receives it.
/// Pure. Source: https://kafka.apache.org/protocol#The_Messages_DescribeLogDirs, KIP-827 and KIP-1066.
/// </summary>
internal static class LogDirsMessage
{
    private const string Operation = "describe log directories";
    private const long UnknownSize = -1;
    private const ApiKey Key = ApiKey.DescribeLogDirs;
    private static readonly ApiRange Versions = new(Key, 2, 5);

    /// <summary>
    /// Requests the directories without their replicas. The topic list is empty, because null would list every
    /// partition.
    /// </summary>
    public static BrokerRequest<ImmutableArray<LogDirView>> Request { get; } =
        new(
            Operation,
            Versions,
            static version => new RequestWriter(Key, version).ArrayLength(0).NoTags().ToArray(),
            static (version, response) => [.. ReadResponse(version, response).Select(directory => directory.LogDir)]
        );

    /// <summary>Requests the directories with all their replicas.</summary>
    public static BrokerRequest<ImmutableArray<LogDirContents>> WithReplicas { get; } =
        new(
            Operation,
            Versions,
            static version => new RequestWriter(Key, version).NullArray().NoTags().ToArray(),
            static (version, response) => ReadResponse(version, response)
        );

    private static ImmutableArray<LogDirContents> ReadResponse(short version, ReadOnlySpan<byte> bytes)
    {
        var response = new ResponseReader(bytes);
        response.ReadInt32(); // throttle time
        if (version >= 3)
            KafkaErrors.ThrowIfError(Operation, response.ReadInt16());
        var directories = new List<LogDirContents>();
        for (var count = response.ReadArrayLength(); count > 0; count--)
            directories.Add(ReadDirectory(version, ref response));
        // Version 2 has no error code. A denied request gets no directory from Kafka, and an empty remote one from
        // Redpanda. Sources: handleDescribeLogDirsRequest in Kafka 2.8, and describe_log_dirs.cc in Redpanda 24.3.
        var isDenied = directories.Count == 0 || directories.Exists(found => IsRemote(found) && found.Replicas.IsEmpty);
        if (version < 3 && isDenied)
            KafkaErrors.ThrowIfError(Operation, (short)ErrorCode.ClusterAuthorizationFailed);
        directories.RemoveAll(IsRemote);
        return [.. directories.OrderBy(directory => directory.LogDir.Path, StringComparer.Ordinal)];
    }

    /// <summary>Redpanda lists its tiered storage as a directory, which uses no space on the broker.</summary>
    private static bool IsRemote(LogDirContents directory) =>
        directory.LogDir.Path.StartsWith("remote://", StringComparison.Ordinal);

    private static LogDirContents ReadDirectory(short version, ref ResponseReader response)
    {
        var (error, path, replicas) = (
            (ErrorCode)response.ReadInt16(),
            response.ReadString() ?? "",
            new List<ReplicaSize>()
        );
        for (var topics = response.ReadArrayLength(); topics > 0; topics--)
            ReadTopic(ref response, replicas);
        var (total, usable) = version >= 4 ? (response.ReadInt64(), response.ReadInt64()) : (UnknownSize, UnknownSize);
        if (version >= 5)
            response.ReadByte(); // is cordoned
        response.SkipTaggedFields();
        return new LogDirContents(
            new LogDirView(path, total, usable, IsOffline: error != ErrorCode.NoError),
            [.. replicas]
        );
    }

    private static void ReadTopic(ref ResponseReader response, List<ReplicaSize> replicas)
    {
        var topic = response.ReadString() ?? "";
        for (var partitions = response.ReadArrayLength(); partitions > 0; partitions--)
        {
            replicas.Add(
                new ReplicaSize(
                    new PartitionId(topic, response.ReadInt32()),
                    response.ReadInt64(),
                    response.ReadInt64(),
                    response.ReadByte() != 0
                )
            );
            response.SkipTaggedFields();
        }

        response.SkipTaggedFields();
    }
}
