using System.Globalization;
using System.Net.Http.Json;
using System.Text.Json.Nodes;

namespace GitOpsKafka.TestCluster;

/// <summary>Reads and raises the revision of etcd, from which Kubernetes takes its resource versions.</summary>
public static class EtcdRevision
{
    /// <summary>A key outside the prefix of Kubernetes. The JSON gateway of etcd expects keys in Base64.</summary>
    private static readonly string Key = Convert.ToBase64String("/revision-bump"u8);

    /// <summary>Returns the current revision.</summary>
    public static async Task<long> ReadAsync(Uri etcd, CancellationToken cancellationToken)
    {
        using var http = new HttpClient { BaseAddress = etcd };
        return await SendAsync(http, "range", new { key = Key }, cancellationToken);
    }

    /// <summary>
    /// Raises the revision above <paramref name="lastRevision"/> and compacts all earlier ones. That is the result of
    /// restoring with <c>--bump-revision</c> and <c>--mark-compacted</c>, which Debian's etcdctl does not have. See
    /// https://etcd.io/docs/latest/op-guide/recovery.
    /// </summary>
    internal static async Task BumpAsync(Uri etcd, long lastRevision, CancellationToken cancellationToken)
    {
        using var http = new HttpClient { BaseAddress = etcd };
        var revision = 0L;
        // A watch starts after its resource version, so the revision after the last one must be compacted too.
        while (revision <= lastRevision + 1)
        {
            revision = await SendAsync(http, "put", new { key = Key }, cancellationToken);
        }

        await SendAsync(http, "compaction", new { revision }, cancellationToken);
    }

    /// <returns>The revision after the request.</returns>
    private static async Task<long> SendAsync(
        HttpClient http,
        string operation,
        object request,
        CancellationToken cancellationToken
    )
    {
        using var response = await http.PostAsJsonAsync($"v3/kv/{operation}", request, cancellationToken);
        var body = await response.EnsureSuccessStatusCode().Content.ReadFromJsonAsync<JsonNode>(cancellationToken);
        return long.Parse((string)body!["header"]!["revision"]!, CultureInfo.InvariantCulture);
    }
}
