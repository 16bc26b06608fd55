using Confluent.Kafka;
using GitOpsKafka.Clients.Kafka.Protocol;

namespace GitOpsKafka.Tests.Integration.Fixtures;

/// <summary>
/// The StreamsGroupHeartbeat request, version 0, with which a Kafka Streams application joins its group (KIP-1071). The
/// Kafka distributions of the tests do not all include Kafka Streams.
/// </summary>
internal static class StreamsGroupJoin
{
    private const ApiKey Heartbeat = (ApiKey)88;

    public const string MemberId = "streams-member";

    /// <summary>Joins with a topology that reads a topic, repartitions it and keeps a store.</summary>
    public static BrokerRequest<ErrorCode> Create(string group, string source) =>
        new(
            "join a streams group",
            new ApiRange(Heartbeat, 0, 0),
            _ => Write(group, source),
            static (_, bytes) =>
            {
                var response = new ResponseReader(bytes);
                response.ReadInt32(); // throttle time
                return (ErrorCode)response.ReadInt16();
            }
        );

    private static byte[] Write(string group, string source)
    {
        var repartition = $"{group}-repartition";
        var request = new RequestWriter(Heartbeat, 0).Text(group).Text(MemberId);
        request.Int32(0).Int32(0).Text(null).Text(null).Int32(60_000); // two epochs, instance, rack and rebalance timeout
        request.Byte(1).Int32(0).ArrayLength(2); // the topology, its epoch and its subtopologies

        // Each has sources, source patterns, changelogs, repartition sinks and sources, and copartition groups.
        request.Text("0").ArrayLength(1).Text(source).ArrayLength(0).ArrayLength(0);
        request.ArrayLength(1).Text(repartition).ArrayLength(0).ArrayLength(0).NoTags();
        request.Text("1").ArrayLength(0).ArrayLength(0);
        WriteInternalTopic(request, $"{group}-changelog").ArrayLength(0);
        WriteInternalTopic(request, repartition).ArrayLength(0).NoTags();
        request.NoTags();

        request.ArrayLength(0).ArrayLength(0).ArrayLength(0).Text("process-1"); // no tasks, and the process
        request.Byte(1).Text("127.0.0.1").Int16(7070).NoTags(); // the endpoint, to which nothing connects
        request.ArrayLength(1).Text("zone").Text("a").NoTags(); // client tags
        return request.NullArray().NullArray().Boolean(false).NoTags().ToArray(); // no task offsets, and no shutdown
    }

    /// <summary>Writes an array with one topic, whose partitions Kafka derives from the source.</summary>
    private static RequestWriter WriteInternalTopic(RequestWriter request, string name) =>
        request
            .ArrayLength(1)
            .Text(name)
            .Int32(0)
            .Int16(1)
            .ArrayLength(1)
            .Text("retention.ms")
            .Text("-1")
            .NoTags()
            .NoTags();
}
