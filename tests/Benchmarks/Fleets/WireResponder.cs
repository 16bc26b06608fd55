using System.Buffers.Binary;
using GitOpsKafka.Clients.Kafka.Protocol;

namespace GitOpsKafka.Benchmarks.Fleets;

/// <summary>
/// Responds like a healthy Kafka 4.2 cluster, in one version of each request that topics and health checks need.
/// Thread-safe. Source: https://kafka.apache.org/protocol.
/// </summary>
internal sealed class WireResponder(string clusterId, int port)
{
    public const int Brokers = 3;

    private const short MetadataVersion = 29;
    private const long DiskBytes = 1L << 40;

    private static readonly Dictionary<ApiKey, short> Versions = new()
    {
        [ApiKey.ApiVersions] = 3,
        [ApiKey.Metadata] = 12,
        [ApiKey.CreateTopics] = 5,
        [ApiKey.DescribeConfigs] = 4,
        [ApiKey.IncrementalAlterConfigs] = 1,
        [ApiKey.DescribeLogDirs] = 4,
        [ApiKey.ListGroups] = 5,
        [ApiKey.DescribeQuorum] = 2,
        [ApiKey.ListPartitionReassignments] = 0,
        [ApiKey.DescribeClientQuotas] = 1,
    };

    private readonly Lock _gate = new();
    private readonly WireTopics _topics = new();

    /// <returns>The response, with its size prefix.</returns>
    public byte[] Respond(byte[] bytes)
    {
        var header = ResponseReader.WithoutHeader(bytes, isFlexible: false);
        var (key, version, correlationId) = ((ApiKey)header.ReadInt16(), header.ReadInt16(), header.ReadInt32());

        // Requests and responses encode their fields alike, so the client's writer serves if its header is cut off.
        var response = new RequestWriter(key, version);
        var headerLength = response.AsMemory().Length - sizeof(int);
        var request = ResponseReader.WithoutHeader(bytes.AsSpan(headerLength));
        response.Int32(correlationId);
        if (key != ApiKey.ApiVersions)
            response.NoTags();
        lock (_gate)
            WriteBody(key, ref request, response);
        var frame = response.AsMemory()[headerLength..].ToArray();
        BinaryPrimitives.WriteInt32BigEndian(frame, frame.Length - sizeof(int));
        return frame;
    }

    private RequestWriter WriteBody(ApiKey key, ref ResponseReader request, RequestWriter response) =>
        key switch
        {
            ApiKey.ApiVersions => WriteVersions(response),
            ApiKey.Metadata => _topics.Describe(ref request, WriteBrokers(response)),
            ApiKey.CreateTopics => _topics.Create(ref request, response),
            ApiKey.DescribeConfigs => _topics.DescribeConfigs(ref request, response),
            ApiKey.IncrementalAlterConfigs => _topics.AlterConfigs(ref request, response),
            ApiKey.ListGroups => response.Int32(0).Int16(0).ArrayLength(0).NoTags(),
            ApiKey.DescribeLogDirs => WriteLogDirs(response),
            ApiKey.DescribeQuorum => WriteQuorum(response),
            _ => response.Int32(0).Int16(0).Text(null).ArrayLength(0).NoTags(), // no reassignments or quotas
        };

    private RequestWriter WriteBrokers(RequestWriter response)
    {
        response.Int32(0).ArrayLength(Brokers);
        for (var id = 0; id < Brokers; id++)
            response.Int32(id).Text(LoopbackPort.Host).Int32(port).Text(null).NoTags();
        return response.Text(clusterId).Int32(0);
    }

    private static RequestWriter WriteVersions(RequestWriter response)
    {
        response.Int16(0).ArrayLength(Versions.Count);
        foreach (var (key, version) in Versions)
            response.Int16((short)key).Int16(version).Int16(version).NoTags();

        // Three tagged fields follow, each with its tag and size: supported features, the epoch, finalized features.
        response.Int32(0).Byte(3);
        WriteFeatures(response.Byte(0));
        response.Byte(1).Byte(sizeof(long)).Int64(1);
        return WriteFeatures(response.Byte(2));
    }

    private static RequestWriter WriteFeatures(RequestWriter response)
    {
        const byte size = 42;
        response.Byte(size).ArrayLength(2).Text("kraft.version").Int16(1).Int16(1).NoTags();
        return response.Text("metadata.version").Int16(MetadataVersion).Int16(MetadataVersion).NoTags();
    }

    private static RequestWriter WriteLogDirs(RequestWriter response)
    {
        response.Int32(0).Int16(0).ArrayLength(1);
        return response.Int16(0).Text("/data").ArrayLength(0).Int64(DiskBytes).Int64(DiskBytes).NoTags().NoTags();
    }

    private static RequestWriter WriteQuorum(RequestWriter response)
    {
        response.Int16(0).Text(null).ArrayLength(1).Text("__cluster_metadata").ArrayLength(1);
        response.Int32(0).Int16(0).Text(null).Int32(0).Int32(1).Int64(1).ArrayLength(Brokers);
        for (var id = 0; id < Brokers; id++)
            response.Int32(id).Uuid(new Guid(id + 1, 0, 0, new byte[8])).Int64(1).Int64(1).Int64(1).NoTags();
        return response.ArrayLength(0).NoTags().NoTags().ArrayLength(0).NoTags();
    }
}
