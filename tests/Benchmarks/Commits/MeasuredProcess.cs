namespace GitOpsKafka.Benchmarks.Commits;

/// <summary>Runs one of the product's programs and reports the CPU time and memory that it uses.</summary>
internal sealed class MeasuredProcess : IAsyncDisposable
{
    private readonly LoopbackPort _port = LoopbackPort.Reserve();
    private readonly HttpClient _http = new() { Timeout = TimeSpan.FromSeconds(30) };
    private readonly ChildProcess _process;

    public MeasuredProcess(string program, string logFile, IEnumerable<string> arguments, int memoryLimitMiB)
    {
        Url = new Uri($"http://{_port.Address}");
        _process = ChildProcess.Start(
            program,
            "dotnet",
            [Checkout.GetProgramPath(program), .. arguments, "--urls", Url.ToString()],
            logFile,
            ProcessFigures.EnvironmentFor(memoryLimitMiB)
        );
    }

    public Uri Url { get; }

    public ProcessFigures Figures => new(_process);

    public Task WaitUntilReadyAsync(CancellationToken cancellationToken) =>
        _process.WaitUntilAsync(IsReadyAsync, TimeSpan.FromMinutes(5), cancellationToken);

    /// <summary>Returns the number of requests to the API server since the process started.</summary>
    public async Task<double> CountRequestsAsync(CancellationToken cancellationToken) =>
        (await ReadRequestsAsync(cancellationToken)).Values.Sum();

    /// <summary>Returns the same requests by verb and resource.</summary>
    public async Task<Dictionary<string, double>> ReadRequestsAsync(CancellationToken cancellationToken) =>
        PrometheusText
            .Parse(await _http.GetStringAsync(new Uri(Url, "metrics"), cancellationToken))
            .Samples.Where(sample =>
                sample.Name.StartsWith("gitopskafka_kubernetes_requests", StringComparison.Ordinal)
            )
            .GroupBy(sample => $"{sample.Labels["verb"]} {sample.Labels["resource"]}")
            .ToDictionary(group => group.Key, group => group.Sum(sample => sample.Value));

    public Task StopAsync(CancellationToken cancellationToken) =>
        _process.StopAsync(TimeSpan.FromSeconds(30), cancellationToken);

    public async ValueTask DisposeAsync()
    {
        await _process.DisposeAsync();
        _http.Dispose();
        _port.Dispose();
    }

    private async Task<bool> IsReadyAsync(CancellationToken cancellationToken)
    {
        if (!await _port.IsListeningAsync(cancellationToken))
            return false;
        using var response = await _http.GetAsync(new Uri(Url, "readyz"), cancellationToken);
        return response.IsSuccessStatusCode;
    }
}
