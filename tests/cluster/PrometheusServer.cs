using System.Text.Json.Nodes;

namespace GitOpsKafka.TestCluster;

/// <summary>A real Prometheus that listens on loopback. Not thread-safe.</summary>
public sealed class PrometheusServer : IAsyncDisposable
{
    private readonly TempFolder _folder = new("prometheus");
    private readonly LoopbackPort _port = LoopbackPort.Reserve();
    private readonly HttpClient _http = new(new SocketsHttpHandler { UseProxy = false });
    private ChildProcess? _process;

    private PrometheusServer() { }

    /// <summary>Starts a server with a configuration in the structure of <c>prometheus.yml</c>.</summary>
    /// <exception cref="InvalidOperationException">
    /// Prometheus is not installed; see <see cref="TestDependencies.PrometheusSkipReason"/>.
    /// </exception>
    public static async Task<PrometheusServer> StartAsync(JsonNode configuration, CancellationToken cancellationToken)
    {
        var dependencies = TestDependencies.Current;
        var program = TestDependencies.Require(dependencies.Prometheus, dependencies.PrometheusSkipReason);
        var server = new PrometheusServer();
        try
        {
            var file = server._folder.File("prometheus.yml");
            await File.WriteAllTextAsync(file, configuration.ToJsonString(), cancellationToken);
            string[] arguments =
            [
                $"--config.file={file}",
                $"--storage.tsdb.path={server._folder.CreateFolder("data")}",
                $"--web.listen-address={server._port.Address}",
            ];
            server._process = ChildProcess.Start("Prometheus", program, arguments, server._folder.File("server.log"));
            await server._process.WaitUntilAsync(server.IsReadyAsync, TimeSpan.FromMinutes(1), cancellationToken);
            return server;
        }
        catch
        {
            await server.DisposeAsync();
            throw;
        }
    }

    /// <summary>Evaluates an expression now, and returns the labels and the value of each series.</summary>
    public async Task<List<(JsonNode Labels, double Value)>> QueryAsync(string query)
    {
        var data = await GetAsync($"query?query={Uri.EscapeDataString(query)}");
        return
        [
            .. data["result"]!
                .AsArray()
                .Select(series => (series!["metric"]!, PrometheusText.ParseNumber(series["value"]![1]!.ToString()))),
        ];
    }

    /// <summary>Calls the HTTP API, such as <c>targets</c>, and returns the data of the response.</summary>
    /// <exception cref="InvalidOperationException">Prometheus rejected the request.</exception>
    public async Task<JsonNode> GetAsync(string path)
    {
        using var response = await _http.GetAsync(new Uri($"http://{_port.Address}/api/v1/{path}"));
        var body = await response.Content.ReadAsStringAsync();
        if (!response.IsSuccessStatusCode)
            throw new InvalidOperationException($"{Uri.UnescapeDataString(path)}: {body}");
        return JsonNode.Parse(body)!["data"]!;
    }

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        if (_process is not null)
            await _process.DisposeAsync();
        _http.Dispose();
        _port.Dispose();
        _folder.Dispose();
    }

    private async Task<bool> IsReadyAsync(CancellationToken cancellationToken)
    {
        if (!await _port.IsListeningAsync(cancellationToken))
            return false;
        using var response = await _http.GetAsync(new Uri($"http://{_port.Address}/-/ready"), cancellationToken);
        return response.IsSuccessStatusCode;
    }
}
