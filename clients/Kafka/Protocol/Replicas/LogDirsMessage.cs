using Confluent.Kafka;
using GitOpsKafka.Clients.Kafka.Calls;

namespace GitOpsKafka.Clients.Kafka.Protocol.Replicas;

/// <summary>
/// DescribeLogDirs, versions 2 to 5, which returns the log directories of the broker that receives it.
/// Pure. Source: https://kafka.apache.org/protocol#The_Messages_DescribeLogDirs, KIP-827 and KIP-1066.
/// </summary>
internal static class LogDirsMessage
{
    private const string Operation = "describe log directories";
    private const long UnknownSize = -1;
    private static readonly ApiRange Versions = new(ApiKey.DescribeLogDirs, 2, 5);

    /// <summary>
    /// Requests the directories without their replicas. The topic list is empty, because null would list every
    /// partition.
    /// </summary>
    public static BrokerRequest<ImmutableArray<LogDirView>> Request { get; } =
        new(
            Operation,
            Versions,
            static request => request.ArrayLength(0),
            static (ref response) => [.. ReadResponse(ref response).Select(directory => directory.LogDir)]
        );

    /// <summary>Requests the directories with all their replicas.</summary>
    public static BrokerRequest<ImmutableArray<LogDirContents>> WithReplicas { get; } =
        new(Operation, Versions, static request => request.NullArray(), ReadResponse);

    private static ImmutableArray<LogDirContents> ReadResponse(ref ResponseReader response)
    {
        if (response.Version >= 3)
            KafkaErrors.ThrowIfError(Operation, response.ReadInt16());
        var directories = response.ReadArray(ReadDirectory);
        // Version 2 has no error code. A denied request gets no directory from Kafka, and an empty remote one from
        // Redpanda. Sources: handleDescribeLogDirsRequest in Kafka 2.8, and describe_log_dirs.cc in Redpanda 24.3.
        var isDenied = directories.Count == 0 || directories.Exists(found => IsRemote(found) && found.Replicas.IsEmpty);
        if (response.Version < 3 && isDenied)
            KafkaErrors.ThrowIfError(Operation, (short)ErrorCode.ClusterAuthorizationFailed);
        directories.RemoveAll(IsRemote);
        return [.. directories.OrderBy(directory => directory.LogDir.Path, StringComparer.Ordinal)];
    }

    /// <summary>Redpanda lists its tiered storage as a directory, which uses no space on the broker.</summary>
    private static bool IsRemote(LogDirContents directory) =>
        directory.LogDir.Path.StartsWith("remote://", StringComparison.Ordinal);

    private static LogDirContents ReadDirectory(ref ResponseReader response)
    {
        var isOffline = (ErrorCode)response.ReadInt16() != ErrorCode.NoError;
        var path = response.ReadString() ?? "";
        var replicas = response.ReadPartitions(
            (partition, ref item) =>
                new ReplicaSize(partition, item.ReadInt64(), item.ReadInt64(), item.ReadByte() != 0)
        );
        var total = response.Version >= 4 ? response.ReadInt64() : UnknownSize;
        var usable = response.Version >= 4 ? response.ReadInt64() : UnknownSize;
        if (response.Version >= 5)
            response.ReadByte(); // is cordoned
        return new LogDirContents(new LogDirView(path, total, usable, isOffline), [.. replicas]);
    }
}
