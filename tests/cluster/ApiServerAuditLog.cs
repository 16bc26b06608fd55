using System.Text;
using System.Text.Json;

namespace GitOpsKafka.TestCluster;

/// <summary>
/// Reads the requests of the service accounts in the <c>gitopskafka</c> namespace from the audit log of an API server.
/// A request appears once it has a response, and a watch also appears while it is open. Thread-safe. See
/// https://kubernetes.io/docs/tasks/debug/debug-cluster/audit/.
/// </summary>
/// <param name="path">The audit log file. The API server writes each entry before it sends the response.</param>
public sealed class ApiServerAuditLog(string path)
{
    /// <summary>
    /// The audit policy. It logs only metadata, because bodies contain Secrets, and it omits the requests of other
    /// users.
    /// </summary>
    internal const string Policy = """
        apiVersion: audit.k8s.io/v1
        kind: Policy
        omitStages: [RequestReceived]
        rules:
          - {level: Metadata, userGroups: ["system:serviceaccounts:gitopskafka"]}
          - {level: None}

        """;

    /// <summary>
    /// Returns all entries so far, oldest first. Non-resource requests, such as discovery, are omitted.
    /// </summary>
    public IReadOnlyList<ApiServerAuditEntry> Read()
    {
        using var stream = new FileStream(path, FileMode.Open, FileAccess.Read, FileShare.ReadWrite | FileShare.Delete);
        using var reader = new StreamReader(stream, Encoding.UTF8);
        var text = reader.ReadToEnd();
        // The text after the last line break is still being written.
        return
        [
            .. text[..(text.LastIndexOf('\n') + 1)]
                .Split('\n', StringSplitOptions.RemoveEmptyEntries)
                .Select(Parse)
                .OfType<ApiServerAuditEntry>(),
        ];
    }

    private static ApiServerAuditEntry? Parse(string line)
    {
        using var document = JsonDocument.Parse(line);
        var entry = document.RootElement;
        return entry.TryGetProperty("objectRef", out var target)
            ? new ApiServerAuditEntry(
                GetString(entry.GetProperty("user"), "username"),
                GetString(entry, "verb"),
                GetString(target, "apiGroup"),
                GetString(target, "resource"),
                GetString(target, "subresource"),
                GetString(entry, "requestURI"),
                entry.TryGetProperty("responseStatus", out var status) && status.TryGetProperty("code", out var code)
                    ? code.GetInt32()
                    : 0
            )
            {
                Name = GetString(target, "name"),
                Time = entry.GetProperty("requestReceivedTimestamp").GetDateTimeOffset(),
            }
            : null;
    }

    private static string GetString(JsonElement element, string name) =>
        element.TryGetProperty(name, out var value) ? value.GetString()! : "";
}
