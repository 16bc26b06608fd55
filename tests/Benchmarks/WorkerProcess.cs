using GitOpsKafka.TestCluster;

namespace GitOpsKafka.Benchmarks;

/// <summary>Runs the built worker in its own process.</summary>
internal sealed class WorkerProcess : IAsyncDisposable
{
    private readonly TempFolder _folder = new("bench-worker");
    private readonly LoopbackPort _port = LoopbackPort.Reserve();
    private readonly HttpClient _http = new() { Timeout = TimeSpan.FromSeconds(5) };
    private readonly ChildProcess _process;

    private WorkerProcess(string kubeconfig, string bootstrapServers)
    {
        _process = ChildProcess.Start(
            "worker",
            "dotnet",
            [
                Checkout.GetProgramPath("worker"),
                "--kubeconfig",
                kubeconfig,
                "--bootstrap-servers",
                bootstrapServers,
                "--spool-directory",
                _folder.CreateFolder("spool"),
                "--Kafka:Bootstrap:KafkaCluster/streaming/orders",
                bootstrapServers,
                "--urls",
                $"http://{_port.Address}",
                // The worker logs two lines per topic, but the benchmark should not measure writing them.
                "--Logging:LogLevel:Default",
                "Warning",
            ],
            _folder.File("worker.log")
        );
    }

    public string Folder => _folder.Path;

    public static async Task<WorkerProcess> StartAsync(
        string kubeconfig,
        string bootstrapServers,
        CancellationToken cancellationToken
    )
    {
        var worker = new WorkerProcess(kubeconfig, bootstrapServers);
        await worker._process.WaitUntilAsync(worker.IsReadyAsync, TimeSpan.FromSeconds(60), cancellationToken);
        return worker;
    }

    /// <summary>The CPU time that the process has used since it started.</summary>
    public TimeSpan CpuTime
    {
        get
        {
            using var process = System.Diagnostics.Process.GetProcessById(_process.Id);
            return process.TotalProcessorTime;
        }
    }

    /// <summary>Returns the number of API server requests since the worker started, according to its metrics.</summary>
    public async Task<double> CountApiRequestsAsync(CancellationToken cancellationToken) =>
        (await _http.GetStringAsync(new Uri($"http://{_port.Address}/metrics"), cancellationToken))
            .Split('\n')
            .Where(line => line.StartsWith("gitopskafka_kubernetes_requests", StringComparison.Ordinal))
            .Sum(line => double.Parse(line.Split(' ')[1]));

    public async ValueTask DisposeAsync()
    {
        await _process.DisposeAsync();
        _http.Dispose();
        _port.Dispose();
        _folder.Dispose();
    }

    private async Task<bool> IsReadyAsync(CancellationToken cancellationToken)
    {
        try
        {
            using var response = await _http.GetAsync(new Uri($"http://{_port.Address}/readyz"), cancellationToken);
            return response.IsSuccessStatusCode;
        }
        catch (HttpRequestException)
        {
            return false;
        }
    }
}
