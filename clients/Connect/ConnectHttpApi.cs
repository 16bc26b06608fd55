using System.Net;
using System.Net.Http.Json;
using GitOpsKafka.Clients.Http;

namespace GitOpsKafka.Clients.Connect;

/// <summary>
/// A client for the Kafka Connect REST API. Source: https://kafka.apache.org/documentation/#connect_rest.
/// </summary>
/// <param name="connect">Names the Connect cluster in messages.</param>
/// <param name="readTimeout">The timeout of reads, which a Connect worker serves from its own memory.</param>
internal sealed class ConnectHttpApi(HttpClient http, Uri address, string connect, TimeSpan readTimeout) : IConnectApi
{
    /// <summary>
    /// The shortest timeout of writes. They wait for a rebalance, and Connect itself fails them after 90 seconds.
    /// Source: REQUEST_TIMEOUT_MS in ConnectorsResource.java of Apache Kafka.
    /// </summary>
    private static readonly TimeSpan WriteTimeout = TimeSpan.FromSeconds(100);

    /// <summary>The <see cref="ServerApiException.Reason"/> of a request that timed out.</summary>
    public string? TimeoutReason { get; init; }

    /// <summary>The history that the clients of one Connect cluster share.</summary>
    public ReferenceHistory History { get; init; } = new();

    public Task ProbeAsync(CancellationToken cancellationToken) => ListNamesAsync(cancellationToken);

    /// <summary>Connect leaves a connector without a status out of any list that expands the status.</summary>
    public async Task<ImmutableSortedDictionary<string, ConnectorView>> DescribeConnectorsAsync(
        CancellationToken cancellationToken
    )
    {
        var connectors = await ListAsync("expand=info&expand=status", cancellationToken);
        var names = await ListNamesAsync(cancellationToken);
        if (!names.All(connectors.ContainsKey))
            connectors = (await ListAsync("expand=info", cancellationToken)).SetItems(connectors);
        History.Update(connectors);
        return connectors;
    }

    public Task<ImmutableArray<ConnectorConfigError>> ValidateConnectorAsync(
        IReadOnlyDictionary<string, string> config,
        CancellationToken cancellationToken
    ) =>
        RequestAsync(
            HttpMethod.Put,
            $"connector-plugins/{PathSegment.Of(config["connector.class"])}/config/validate",
            config,
            json => ValidationResponse.ReadErrors(json, config),
            cancellationToken
        );

    public Task<ImmutableArray<ConnectorPlugin>> DescribePluginsAsync(CancellationToken cancellationToken) =>
        RequestAsync(
            HttpMethod.Get,
            "connector-plugins?connectorsOnly=false",
            null,
            ConnectResponses.ReadPlugins,
            cancellationToken
        );

    public Task<ImmutableArray<ConnectorOffset>> DescribeOffsetsAsync(
        string name,
        CancellationToken cancellationToken
    ) => RequestAsync(HttpMethod.Get, $"{PathOf(name)}/offsets", null, ConnectResponses.ReadOffsets, cancellationToken);

    public async Task ChangeOffsetsAsync(
        string name,
        IReadOnlyList<ConnectorOffset>? offsets,
        CancellationToken cancellationToken
    )
    {
        // The configuration decides how much of the connector's explanation an error can show.
        var connector = (await DescribeConnectorsAsync(cancellationToken)).GetValueOrDefault(name);
        try
        {
            await RequestAsync(
                offsets is null ? HttpMethod.Delete : HttpMethod.Patch,
                $"{PathOf(name)}/offsets",
                offsets is null ? null : new { offsets },
                _ => true,
                cancellationToken,
                connector?.Config
            );
        }
        catch (ServerApiException failure) when (failure.Code == (int)HttpStatusCode.InternalServerError)
        {
            // Connect uses this status both for offsets that the connector rejects and for tasks that are still
            // stopping, so the request must be retried. Source: Worker.java of Apache Kafka.
            var message = $"{failure.Message}; if this persists, correct or remove spec.offsets";
            throw new ServerApiException(isRejection: false, message, failure)
            {
                Code = failure.Code,
                Reason = ServerApiException.OffsetsReason,
            };
        }
    }

    public Task CreateConnectorAsync(
        string name,
        ConnectorState state,
        IReadOnlyDictionary<string, string> config,
        CancellationToken cancellationToken
    )
    {
        var connector = new Dictionary<string, object> { ["name"] = name, ["config"] = config };
        // Connect before 3.7 does not support this field and rejects unknown fields, so it is sent only when needed.
        if (state != ConnectorState.Running)
            connector["initial_state"] = state.ToString().ToUpperInvariant();
        return RequestAsync(HttpMethod.Post, "connectors", connector, cancellationToken);
    }

    public Task ConfigureConnectorAsync(
        string name,
        IReadOnlyDictionary<string, string> config,
        CancellationToken cancellationToken
    ) => RequestAsync(HttpMethod.Put, $"{PathOf(name)}/config", config, cancellationToken);

    public Task SetStateAsync(string name, ConnectorState state, CancellationToken cancellationToken) =>
        RequestAsync(HttpMethod.Put, $"{PathOf(name)}/{VerbOf(state)}", null, cancellationToken);

    public Task RestartFailedAsync(string name, CancellationToken cancellationToken) =>
        RequestAsync(
            HttpMethod.Post,
            $"{PathOf(name)}/restart?includeTasks=true&onlyFailed=true",
            null,
            cancellationToken
        );

    public async Task<bool> DeleteConnectorAsync(string name, CancellationToken cancellationToken)
    {
        try
        {
            await RequestAsync(HttpMethod.Delete, PathOf(name), null, cancellationToken);
            return true;
        }
        catch (ServerApiException notFound) when (notFound.Code == (int)HttpStatusCode.NotFound)
        {
            return false;
        }
        catch (ServerApiException rejection) when (rejection.IsRejection && HasAmbiguousName(PathOf(name)))
        {
            // Connect rejects the URL even if the connector does not exist.
            if ((await ListNamesAsync(cancellationToken)).Contains(name))
                throw;
            return false;
        }
    }

    public Task SetLoggerAsync(string name, LoggerLevel level, CancellationToken cancellationToken) =>
        RequestAsync(
            HttpMethod.Put,
            $"admin/loggers/{PathSegment.Of(name)}?scope=cluster",
            new { level = Print.EnumValue(level) },
            cancellationToken
        );

    private Task<ImmutableArray<string>> ListNamesAsync(CancellationToken cancellationToken) =>
        RequestAsync(HttpMethod.Get, "connectors", null, ConnectResponses.ReadConnectorNames, cancellationToken);

    private Task<ImmutableSortedDictionary<string, ConnectorView>> ListAsync(
        string query,
        CancellationToken cancellationToken
    ) =>
        RequestAsync(
            HttpMethod.Get,
            $"connectors?{query}",
            null,
            json => ConnectResponses.ReadConnectors(json, History),
            cancellationToken
        );

    private static string PathOf(string connector) => $"connectors/{PathSegment.Of(connector)}";

    private static string VerbOf(ConnectorState state) =>
        state switch
        {
            ConnectorState.Running => "resume",
            ConnectorState.Paused => "pause",
            _ => "stop",
        };

    private async Task RequestAsync(
        HttpMethod method,
        string path,
        object? body,
        CancellationToken cancellationToken
    ) => await RequestAsync(method, path, body, _ => true, cancellationToken);

    /// <summary>Sends one request and parses the response.</summary>
    /// <param name="read">Parses the response body. It receives an undefined element if the body is empty.</param>
    private async Task<T> RequestAsync<T>(
        HttpMethod method,
        string path,
        object? body,
        Func<JsonElement, T> read,
        CancellationToken cancellationToken,
        IReadOnlyDictionary<string, string>? storedConfig = null
    )
    {
        using var request = new HttpRequestMessage(method, new Uri(address, path))
        {
            Content = body is null ? null : JsonContent.Create(body),
        };
        var timeout = method == HttpMethod.Get || readTimeout > WriteTimeout ? readTimeout : WriteTimeout;
        using var deadline = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        deadline.CancelAfter(timeout);
        try
        {
            using var response = await http.SendAsync(request, deadline.Token);
            var content = await response.Content.ReadAsByteArrayAsync(deadline.Token);
            if (
                response.StatusCode == HttpStatusCode.BadRequest
                && HasAmbiguousName(path)
                && !ConnectResponses.IsFromConnect(content)
            )
                throw RejectName();
            if (!response.IsSuccessStatusCode)
                throw ConnectResponses.ToException(
                    connect,
                    response.StatusCode,
                    content,
                    storedConfig ?? ConfigOf(path, body)
                );
            return read(content.Length == 0 ? default : JsonElement.Parse(content));
        }
        catch (ServerApiException failure)
            when (failure.Reason == ServiceReasons.UnexpectedResponse && HasAmbiguousName(path))
        {
            throw RejectName();
        }
        catch (Exception failure)
            when (IsMissingResponse(failure)
                || (failure is OperationCanceledException && !cancellationToken.IsCancellationRequested)
            )
        {
            var reason = deadline.IsCancellationRequested
                ? $"timed out after {timeout.TotalSeconds:0} s"
                : failure.Message;
            throw new ServerApiException(
                isRejection: false,
                $"the workers of {connect} did not respond: {reason}",
                failure
            )
            {
                Reason = deadline.IsCancellationRequested ? TimeoutReason : null,
            };
        }
    }

    /// <summary>
    /// Returns whether a path has an encoded slash, percent sign or backslash. The web server of Kafka Connect 4
    /// rejects such a path, although Connect accepts the name in the request that creates the connector.
    /// </summary>
    private static bool HasAmbiguousName(string path) =>
        path.Contains("%2F", StringComparison.Ordinal)
        || path.Contains("%25", StringComparison.Ordinal)
        || path.Contains("%5C", StringComparison.Ordinal);

    private ServerApiException RejectName() =>
        new(
            isRejection: true,
            $"the workers of {connect} reject URLs for a connector whose name contains /, % or \\, so it cannot be "
                + "changed or deleted through the REST API; remove the connector from the config topic, and use "
                + "another name (see 'gitopskafka docs guides/kafka-connect.md#rename-or-delete-a-connector')"
        );

    /// <summary>Returns the configuration that the error of a request can quote, or null if it is unknown.</summary>
    private static IReadOnlyDictionary<string, string>? ConfigOf(string path, object? body) =>
        body switch
        {
            IReadOnlyDictionary<string, string> config => config,
            Dictionary<string, object> connector => connector.GetValueOrDefault("config")
                as IReadOnlyDictionary<string, string>,

            // A list of connectors or plugins resolves no reference.
            null when !path.Contains('/') => ImmutableDictionary<string, string>.Empty,
            _ => null,
        };

    /// <summary>
    /// Returns whether the failure means that Connect did not respond. This includes a malformed response from a proxy.
    /// </summary>
    private static bool IsMissingResponse(Exception failure) =>
        failure is HttpRequestException or JsonException or KeyNotFoundException or InvalidOperationException;
}
