using System.Buffers.Binary;
using GitOpsKafka.Clients.Kafka.Protocol;
using GitOpsKafka.Tests.Integration.Protocol;

namespace GitOpsKafka.Tests.Integration.ExternalClusters;

/// <summary>Limits the API versions of a broker to those of an older server. Thread-safe.</summary>
internal sealed class OfferedVersions(string server)
{
    public const string Kafka = "2.8.0";
    public const string Redpanda = ServerVersions.Redpanda;

    /// <summary>The position of the list in an ApiVersions response: after the size, the id and the error.</summary>
    private const int ListStart = 10;

    /// <summary>An entry has the key, the lowest and the highest version, and no tagged fields.</summary>
    private const int EntryBytes = 7;

    private readonly Dictionary<ApiKey, ApiRange> _accepted = ServerVersions.FromTable(server);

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

    private short? HighestOf(ApiKey key) => _accepted.GetValueOrDefault(key)?.MaxVersion;
}
