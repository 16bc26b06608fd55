namespace GitOpsKafka.Tests.EndToEnd.Fixtures;

/// <summary>
/// A running reconciler or worker. It is either a local process on its own loopback port or an instance that runs
/// elsewhere.
/// </summary>
internal sealed class ProductInstance : IAsyncDisposable
{
    private readonly LoopbackPort? _port;
    private readonly Func<Uri, ChildProcess>? _start;
    private readonly HttpClient _http = new() { Timeout = TimeSpan.FromSeconds(5) };
    private ChildProcess? _process;

    private ProductInstance(LoopbackPort port, Func<Uri, ChildProcess> start) =>
        (_port, Url, _start) = (port, new Uri($"http://{port.Address}"), start);

    private ProductInstance(Uri url) => Url = url;

    /// <summary>Refers to an instance that this class does not start or stop.</summary>
    public static ProductInstance At(Uri url) => new(url);

    /// <summary>The base URL of the health, metrics and Git webhook endpoints.</summary>
    public Uri Url { get; }

    /// <summary>
    /// Starts the process in an environment that resolves Service names as a pod does. Returns when the process accepts
    /// connections.
    /// </summary>
    /// <param name="name">Either <c>reconciler</c> or <c>worker</c>.</param>
    public static async Task<ProductInstance> StartAsync(
        string name,
        NodeCluster cluster,
        string folder,
        params IEnumerable<string> arguments
    )
    {
        var instance = new ProductInstance(LoopbackPort.Reserve(), url =>
        {
            var commandLine = cluster.WithClusterDns([
                "dotnet",
                Checkout.GetProgramPath(name),
                .. arguments,
                "--urls",
                url.ToString(),
            ]);
            return ChildProcess.Start(name, commandLine[0], commandLine.Skip(1), Path.Combine(folder, $"{name}.log"));
        });
        await instance.StartProcessAsync();
        return instance;
    }

    /// <summary>
    /// Kills the process with SIGKILL and restarts it immediately, as the kubelet does after a first crash. Returns
    /// when the process accepts connections. After further crashes, the kubelet would back off for up to five minutes,
    /// so ten kills would outlast the change that they are meant to disturb.
    /// </summary>
    public async Task KillAndRestartAsync()
    {
        await _process!.DisposeAsync();
        await StartProcessAsync();
    }

    /// <summary>
    /// Kills the process with SIGKILL, and restarts it after <paramref name="action"/> completes or fails.
    /// </summary>
    public async Task<T> RunWhileStoppedAsync<T>(Func<Task<T>> action)
    {
        await _process!.DisposeAsync();
        try
        {
            return await action();
        }
        finally
        {
            await StartProcessAsync();
        }
    }

    /// <summary>Returns the last lines of the log, across all restarts.</summary>
    public string LogTail() => _process!.ReadLogTail(200);

    /// <summary>Sends a Git webhook that announces a push.</summary>
    public async Task SendHookAsync(byte[] body, string signature)
    {
        using var content = new ByteArrayContent(body);
        content.Headers.Add("X-Signature", signature);
        using var response = await _http.PostAsync(new Uri(Url, "hooks/generic"), content);
        response.EnsureSuccessStatusCode();
    }

    /// <summary>Returns the Prometheus metrics of the process.</summary>
    /// <exception cref="FormatException">The response is not in the Prometheus text format.</exception>
    public async Task<PrometheusText> GetMetricsAsync() =>
        PrometheusText.Parse(await _http.GetStringAsync(new Uri(Url, "metrics")));

    public async ValueTask DisposeAsync()
    {
        if (_process is not null)
            await _process.DisposeAsync();
        _http.Dispose();
        _port?.Dispose();
    }

    private async Task StartProcessAsync()
    {
        _process = _start!(Url);
        await _process.WaitUntilAsync(_port!.IsListeningAsync, TimeSpan.FromSeconds(60), CancellationToken.None);
    }
}
