using System.Diagnostics;
using GitOpsKafka.TestCluster;

namespace GitOpsKafka.Benchmarks.Commits;

/// <summary>Runs one of the product's programs and reports the CPU time and memory that it uses.</summary>
internal sealed class MeasuredProcess : IAsyncDisposable
{
    /// <summary>
    /// The heap limit that .NET derives from the 512 MiB limit of the containers in manifests/install.
    /// </summary>
    private static readonly Dictionary<string, string?> Limits = new() { ["DOTNET_GCHeapHardLimit"] = "0x18000000" };

    private readonly LoopbackPort _port = LoopbackPort.Reserve();
    private readonly HttpClient _http = new() { Timeout = TimeSpan.FromSeconds(30) };
    private readonly ChildProcess _process;

    public MeasuredProcess(string program, string logFile, IEnumerable<string> arguments)
    {
        Url = new Uri($"http://{_port.Address}");
        _process = ChildProcess.Start(
            program,
            "dotnet",
            [Checkout.GetProgramPath(program), .. arguments, "--urls", Url.ToString()],
            logFile,
            Limits
        );
    }

    public Uri Url { get; }

    public TimeSpan CpuTime => Read(process => process.TotalProcessorTime);

    public double PeakMemoryMiB => Read(process => process.PeakWorkingSet64) / (1024.0 * 1024);

    public Task WaitUntilReadyAsync(CancellationToken cancellationToken) =>
        _process.WaitUntilAsync(IsReadyAsync, TimeSpan.FromSeconds(60), cancellationToken);

    /// <summary>Returns the number of requests to the API server since the process started.</summary>
    public async Task<double> CountRequestsAsync(CancellationToken cancellationToken)
    {
        var metrics = await _http.GetStringAsync(new Uri(Url, "metrics"), cancellationToken);
        return metrics
            .Split('\n')
            .Where(line => line.StartsWith("gitopskafka_kubernetes_requests", StringComparison.Ordinal))
            .Sum(line => double.Parse(line.Split(' ')[1]));
    }

    public async ValueTask DisposeAsync()
    {
        await _process.DisposeAsync();
        _http.Dispose();
        _port.Dispose();
    }

    private T Read<T>(Func<Process, T> figure)
    {
        using var process = Process.GetProcessById(_process.Id);
        return figure(process);
    }

    private async Task<bool> IsReadyAsync(CancellationToken cancellationToken)
    {
        if (!await _port.IsListeningAsync(cancellationToken))
            return false;
        using var response = await _http.GetAsync(new Uri(Url, "readyz"), cancellationToken);
        return response.IsSuccessStatusCode;
    }
}
