using System.IO.Compression;
using GitOpsKafka.Clients.Kafka.Protocol;

namespace GitOpsKafka.Tests.Integration.Protocol;

/// <summary>Reads the versions of each API that a server accepts.</summary>
internal static class ServerVersions
{
    public const string Redpanda = "Redpanda";

    private static readonly string[][] Table =
    [
        .. from line in File.ReadLines(Path.Combine(Checkout.Root, "tests/Integration/Protocol/api-versions.txt"))
        where !line.StartsWith('#')
        select line.Split(' ', StringSplitOptions.RemoveEmptyEntries),
    ];

    /// <summary>The releases of Kafka in <c>api-versions.txt</c>.</summary>
    public static IEnumerable<string> Releases => Table[0].Skip(1).Where(server => server != Redpanda);

    /// <param name="server">A column of <c>api-versions.txt</c>.</param>
    public static Dictionary<ApiKey, ApiRange> FromTable(string server)
    {
        var column = Array.IndexOf(Table[0], server);
        return Table
            .Skip(1)
            .Where(row => row[column] != "-")
            .Select(row => Parse(Enum.Parse<ApiKey>(row[0]), row[column].Replace('?', '0')))
            .ToDictionary(range => range.Key);
    }

    /// <summary>Reads the message definitions from which Kafka generates its own classes.</summary>
    public static Dictionary<ApiKey, ApiRange> FromJar(KafkaDistribution kafka)
    {
        var file = Directory.GetFiles(Path.Combine(kafka.Home, "libs"), "kafka-clients-*.jar").Single();
        using var jar = ZipFile.OpenRead(file);
        var ranges = new Dictionary<ApiKey, ApiRange>();
        foreach (var entry in jar.Entries.Where(entry => entry.Name.EndsWith("Request.json", StringComparison.Ordinal)))
        {
            using var stream = entry.Open();
            using var json = JsonDocument.Parse(stream, new() { CommentHandling = JsonCommentHandling.Skip });
            var key = (ApiKey)json.RootElement.GetProperty("apiKey").GetInt16();
            if (!Enum.IsDefined(key))
                continue;
            var range = Parse(key, json.RootElement.GetProperty("validVersions").GetString()!);
            var isUnstable =
                json.RootElement.TryGetProperty("latestVersionUnstable", out var flag) && flag.GetBoolean();
            ranges[key] = isUnstable ? range with { MaxVersion = (short)(range.MaxVersion - 1) } : range;
        }

        return ranges;
    }

    private static ApiRange Parse(ApiKey key, string range)
    {
        var ends = Array.ConvertAll(range.Split('-'), end => short.Parse(end, CultureInfo.InvariantCulture));
        return new ApiRange(key, ends[0], ends[^1]);
    }
}
