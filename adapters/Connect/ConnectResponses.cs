using System.Collections.Immutable;
using System.Net;
using System.Text;
using System.Text.Json;
using System.Text.RegularExpressions;
using GitOpsKafka.Platform.Kinds.Connect;
using GitOpsKafka.Platform.Kinds.Connectors;
using GitOpsKafka.Platform.Observation;
using GitOpsKafka.Platform.Ports;

namespace GitOpsKafka.Adapters.Connect;

/// <summary>Parses responses of the Kafka Connect REST API. Pure.</summary>
internal static partial class ConnectResponses
{
    private const int MaxMessageLength = 500;

    /// <summary>
    /// The number of characters that are scanned for passwords. The Connect workers can return text of any length, and
    /// the scan time grows quadratically with it.
    /// </summary>
    private const int MaxScannedLength = 4096;

    /// <summary>Parses the configuration and the status of each connector.</summary>
    /// <param name="json">
    /// The response to <c>GET /connectors?expand=info&amp;expand=status</c>, with or without the status.
    /// </param>
    public static ImmutableSortedDictionary<string, ConnectorView> ReadConnectors(JsonElement json) =>
        json.EnumerateObject()
            .ToImmutableSortedDictionary(
                entry => entry.Name,
                entry => ReadConnector(entry.Value),
                StringComparer.Ordinal
            );

    /// <summary>Parses the list of connector names.</summary>
    /// <param name="json">The response to <c>GET /connectors</c>.</param>
    public static ImmutableArray<string> ReadConnectorNames(JsonElement json) =>
        [.. json.EnumerateArray().Select(name => name.GetString() ?? "")];

    /// <summary>Parses the installed plugins, sorted by type, class and version.</summary>
    /// <param name="json">The response to <c>GET /connector-plugins?connectorsOnly=false</c>.</param>
    public static ImmutableArray<ConnectorPlugin> ReadPlugins(JsonElement json) =>
        [
            .. json.EnumerateArray()
                .Select(plugin => new ConnectorPlugin
                {
                    Class = ReadString(plugin, "class") ?? "",
                    Type = ReadString(plugin, "type") ?? "",
                    Version = ReadString(plugin, "version") is "null" or "undefined"
                        ? null
                        : ReadString(plugin, "version"),
                })
                .OrderBy(plugin => plugin.Type, StringComparer.Ordinal)
                .ThenBy(plugin => plugin.Class, StringComparer.Ordinal)
                .ThenBy(plugin => plugin.Version, StringComparer.Ordinal),
        ];

    /// <summary>Parses the stored positions of a connector.</summary>
    /// <param name="json">The response to <c>GET /connectors/NAME/offsets</c>.</param>
    public static ImmutableArray<ConnectorOffset> ReadOffsets(JsonElement json) =>
        [
            .. json.GetProperty("offsets")
                .EnumerateArray()
                .Select(entry => new ConnectorOffset(entry.GetProperty("partition"), entry.GetProperty("offset"))),
        ];

    /// <summary>
    /// Converts an error response to an exception. A 4xx status is a permanent rejection, except for 404, 408, 409 and
    /// 429: a conflict means that the Connect workers are rebalancing, and a missing connector may exist soon.
    /// </summary>
    public static KafkaAdminException ToException(string connect, HttpStatusCode status, byte[] content)
    {
        var isRejection =
            (int)status is >= 400 and < 500
            && status
                is not (
                    HttpStatusCode.Conflict
                    or HttpStatusCode.NotFound
                    or HttpStatusCode.RequestTimeout
                    or HttpStatusCode.TooManyRequests
                );
        return new KafkaAdminException(
            isRejection,
            $"the workers of {connect} returned HTTP {(int)status}: {ReadErrorMessage(content)}"
        )
        {
            Code = (int)status,
        };
    }

    private static ConnectorView ReadConnector(JsonElement json)
    {
        var config = json.GetProperty("info")
            .GetProperty("config")
            .EnumerateObject()
            .ToImmutableSortedDictionary(
                setting => setting.Name,
                setting => setting.Value.GetString() ?? "",
                StringComparer.Ordinal
            );
        if (!json.TryGetProperty("status", out var status))
            return new ConnectorView(config, "UNASSIGNED", []);
        var connector = status.GetProperty("connector");
        return new ConnectorView(
            config,
            ReadString(connector, "state") ?? "",
            [.. status.GetProperty("tasks").EnumerateArray().Select(ReadTask).OrderBy(task => task.Id)],
            SummarizeTrace(ReadString(connector, "trace"))
        );
    }

    private static ConnectorTask ReadTask(JsonElement json) =>
        new()
        {
            Id = json.GetProperty("id").GetInt32(),
            State = ReadString(json, "state") ?? "",
            Worker = ReadString(json, "worker_id"),
            Error = SummarizeTrace(ReadString(json, "trace")),
        };

    private static string ReadErrorMessage(byte[] content)
    {
        try
        {
            return RedactAndTruncate(ReadString(JsonElement.Parse(content), "message") ?? "");
        }
        catch (JsonException)
        {
            // A proxy responded instead of Connect, so the plain text is the message.
            return RedactAndTruncate(Encoding.UTF8.GetString(content));
        }
    }

    /// <summary>
    /// Returns the first line of a stack trace and its root cause. The first line alone is not useful, because tasks
    /// wrap every failure in the same generic exception.
    /// </summary>
    private static string? SummarizeTrace(string? trace)
    {
        if (trace is null)
            return null;
        var lines = trace.Split('\n');
        return Array.FindLast(lines, line => line.StartsWith("Caused by: ", StringComparison.Ordinal)) is { } cause
            ? $"{RedactAndTruncate(lines[0].Trim())} {RedactAndTruncate(cause.Trim())}"
            : RedactAndTruncate(lines[0].Trim());
    }

    private static string RedactAndTruncate(string text)
    {
        // The cut may split a password in a URL. The appended "@" makes the pattern match the part before the cut.
        var redacted = PasswordPattern()
            .Replace(text.Length <= MaxScannedLength ? text : $"{text[..MaxScannedLength]}@", "<redacted>");
        return redacted.Length <= MaxMessageLength ? redacted : redacted[..MaxMessageLength] + "…";
    }

    /// <summary>
    /// Matches passwords in URLs. Connect exceptions quote configuration values with their Secret references resolved,
    /// and these messages are copied to the status and to events.
    /// </summary>
    [GeneratedRegex(@"(?<=://[^/@:\s]*:)\S+(?=@)|(?<=password=)[^&;\s]+", RegexOptions.IgnoreCase)]
    private static partial Regex PasswordPattern();

    private static string? ReadString(JsonElement owner, string name) =>
        owner.ValueKind == JsonValueKind.Object
        && owner.TryGetProperty(name, out var value)
        && value.ValueKind == JsonValueKind.String
            ? value.GetString()
            : null;
}
