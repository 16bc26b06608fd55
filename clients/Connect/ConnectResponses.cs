using System.Net;
using GitOpsKafka.Core.Kinds.Connect;
using GitOpsKafka.Core.Kinds.Connectors;

namespace GitOpsKafka.Clients.Connect;

/// <summary>Parses responses of the Kafka Connect REST API. Pure.</summary>
internal static class ConnectResponses
{
    /// <summary>Parses the configuration and the status of each connector.</summary>
    /// <param name="json">
    /// The response to <c>GET /connectors?expand=info&amp;expand=status</c>, with or without the status.
    /// </param>
    /// <param name="history">The connectors that had references earlier; null if there are none.</param>
    public static ImmutableSortedDictionary<string, ConnectorView> ReadConnectors(
        JsonElement json,
        ReferenceHistory? history = null
    ) =>
        json.EnumerateObject()
            .ToImmutableSortedDictionary(
                entry => entry.Name,
                entry => ReadConnector(entry.Value, hadReferences: history?.Contains(entry.Name) == true),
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
                    Class = plugin.Text("class") ?? "",
                    Type = plugin.Text("type") ?? "",
                    Version = plugin.Text("version") is "null" or "undefined" ? null : plugin.Text("version"),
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
    /// <param name="config">
    /// The configuration that the message can quote. Null if that is a stored configuration, which may have references.
    /// </param>
    public static ServerApiException ToException(
        string connect,
        HttpStatusCode status,
        byte[] content,
        IReadOnlyDictionary<string, string>? config
    )
    {
        var text = ReadErrorMessage(content);
        var message = config is null
            ? ConnectErrorText.Withhold(text, ImmutableDictionary<string, string>.Empty)
            : ConnectErrorText.OfMessage(text, config);
        var isRejection =
            (int)status is >= 400 and < 500
            && status
                is not (
                    HttpStatusCode.Conflict
                    or HttpStatusCode.NotFound
                    or HttpStatusCode.RequestTimeout
                    or HttpStatusCode.TooManyRequests
                );
        return new ServerApiException(isRejection, $"the workers of {connect} returned HTTP {(int)status}: {message}")
        {
            Code = (int)status,
        };
    }

    /// <summary>Returns whether an error response is from Connect itself, and not from its web server.</summary>
    public static bool IsFromConnect(byte[] content) => content.AsSpan().IndexOf("\"error_code\""u8) >= 0;

    private static ConnectorView ReadConnector(JsonElement json, bool hadReferences)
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
        var state = connector.Text("state") ?? "";

        // Only a running connector passes a new configuration to its tasks.
        var tasks = status
            .GetProperty("tasks")
            .EnumerateArray()
            .Select(task => ReadTask(task, config, mayBeOutdated: hadReferences || state != "RUNNING"));
        return new ConnectorView(
            config,
            state,
            [.. tasks.OrderBy(task => task.Id)],
            ReadTrace(connector, config, hadReferences)
        );
    }

    private static ConnectorTask ReadTask(
        JsonElement json,
        IReadOnlyDictionary<string, string> config,
        bool mayBeOutdated
    ) =>
        new()
        {
            Id = json.GetProperty("id").GetInt32(),
            State = json.Text("state") ?? "",
            Worker = json.Text("worker_id"),
            Error = ReadTrace(json, config, mayBeOutdated),
        };

    private static string? ReadTrace(
        JsonElement json,
        IReadOnlyDictionary<string, string> config,
        bool mayBeOutdated
    ) => json.Text("trace") is { } trace ? ConnectErrorText.OfTrace(trace, config, mayBeOutdated) : null;

    private static string ReadErrorMessage(byte[] content)
    {
        try
        {
            return JsonElement.Parse(content).Text("message") ?? "";
        }
        catch (JsonException)
        {
            // A proxy responded instead of Connect, so the plain text is the message.
            return Encoding.UTF8.GetString(content);
        }
    }
}
