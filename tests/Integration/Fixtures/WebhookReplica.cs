using System.Diagnostics;

namespace GitOpsKafka.Tests.Integration.Fixtures;

/// <summary>One webhook process that serves TLS.</summary>
internal sealed class WebhookReplica : IAsyncDisposable
{
    /// <summary>
    /// How long a starting replica keeps a low priority. At the lowest priority, it gets less than 2% of a busy CPU, so
    /// it would not become ready while other tests run.
    /// </summary>
    private static readonly TimeSpan LowPriorityLimit = TimeSpan.FromSeconds(15);

    private readonly LoopbackPort _healthPort = LoopbackPort.Reserve();
    private readonly HttpClient _http = new() { Timeout = TimeSpan.FromSeconds(20) };
    private readonly ChildProcess _process;

    private WebhookReplica(string logFile, LoopbackPort port, string kubeconfig, string[] arguments)
    {
        Port = port;
        _process = ChildProcess.Start(
            "webhook",
            "dotnet",
            [
                Checkout.GetProgramPath("webhook"),
                "--listen",
                port.Address,
                "--health-port",
                $"{_healthPort}",
                "--Kubernetes:Kubeconfig",
                kubeconfig,
                .. arguments,
            ],
            logFile
        );
    }

    public LoopbackPort Port { get; }

    /// <summary>The base URL of the health and metrics endpoints.</summary>
    public Uri HealthUrl => new($"http://{_healthPort.Address}");

    public double ResidentMiB
    {
        get
        {
            using var process = Process.GetProcessById(_process.Id);
            return process.WorkingSet64 / (double)(1 << 20);
        }
    }

    /// <summary>Starts a replica and waits until it reports that it is ready.</summary>
    /// <param name="port">The port to listen on. It is released when the replica is disposed.</param>
    /// <param name="niceness">
    /// The <see cref="Niceness"/> of the process until it is ready, but at most for <see cref="LowPriorityLimit"/>.
    /// </param>
    public static async Task<WebhookReplica> StartAsync(
        string logFile,
        LoopbackPort port,
        string kubeconfig,
        int niceness,
        params string[] arguments
    )
    {
        var replica = new WebhookReplica(logFile, port, kubeconfig, arguments);
        try
        {
            await Niceness.SetAsync(replica._process, niceness);
            var ready = replica._process.WaitUntilAsync(
                replica.IsReadyAsync,
                LowPriorityLimit + TimeSpan.FromSeconds(60),
                CancellationToken.None
            );
            await Task.WhenAny(ready, Task.Delay(LowPriorityLimit));
            await Task.WhenAll(ready, Niceness.SetAsync(replica._process, Niceness.Default));
            return replica;
        }
        catch
        {
            await replica.DisposeAsync();
            throw;
        }
    }

    /// <summary>Returns the number of completed reviews from the replica's metrics, which may lag slightly.</summary>
    public async Task<double> GetReviewCountAsync()
    {
        var metrics = PrometheusText.Parse(await _http.GetStringAsync(new Uri(HealthUrl, "metrics")));
        return metrics.Families.TryGetValue("gitopskafka_webhook_requests_total", out var requests)
            ? requests.Samples.Sum(sample => sample.Value)
            : 0;
    }

    /// <summary>Sends SIGTERM.</summary>
    /// <returns>Whether the process exited within 20 seconds.</returns>
    public Task<bool> StopAsync() => _process.StopAsync(TimeSpan.FromSeconds(20), CancellationToken.None);

    public async ValueTask DisposeAsync()
    {
        await _process.DisposeAsync();
        _http.Dispose();
        _healthPort.Dispose();
        Port.Dispose();
    }

    private async Task<bool> IsReadyAsync(CancellationToken cancellationToken)
    {
        try
        {
            using var response = await _http.GetAsync(new Uri(HealthUrl, "readyz"), cancellationToken);
            return response.IsSuccessStatusCode;
        }
        catch (HttpRequestException)
        {
            return false;
        }
        catch (TaskCanceledException exception) when (exception.InnerException is TimeoutException)
        {
            return false; // On a busy machine, a process listens long before it can respond.
        }
    }
}
