using System.Diagnostics;
using GitOpsKafka.TestCluster;

namespace GitOpsKafka.Tests.Integration.Fixtures;

/// <summary>One process of the webhook over TLS.</summary>
internal sealed class WebhookReplica : IAsyncDisposable
{
    private readonly LoopbackPort _health = LoopbackPort.Reserve();
    private readonly HttpClient _http = new() { Timeout = TimeSpan.FromSeconds(20) };
    private readonly ChildProcess _process;

    private WebhookReplica(string logFile, LoopbackPort port, string kubeconfig, string[] arguments)
    {
        Port = port;
        _process = ChildProcess.Start(
            "webhook", "dotnet",
            [Checkout.Program("webhook"), "--listen", port.Address, "--health-port", $"{_health}", "--Kubernetes:Kubeconfig", kubeconfig, .. arguments],
            logFile);
    }

    public LoopbackPort Port { get; }

    /// <summary>Where health and metrics are.</summary>
    public Uri Health => new($"http://{_health.Address}");

    public double ResidentMiB
    {
        get
        {
            using var process = Process.GetProcessById(_process.Id);
            return process.WorkingSet64 / (double)(1 << 20);
        }
    }

    /// <summary>Starts one and waits until it says that it is ready.</summary>
    /// <param name="port">Given back when the replica is disposed of.</param>
    /// <param name="niceness">Its <see cref="Niceness"/> until then.</param>
    public static async Task<WebhookReplica> StartAsync(string logFile, LoopbackPort port, string kubeconfig, int niceness, params string[] arguments)
    {
        var replica = new WebhookReplica(logFile, port, kubeconfig, arguments);
        try
        {
            await Niceness.SetAsync(replica._process, niceness);
            await replica._process.UntilAsync(replica.IsReadyAsync, TimeSpan.FromSeconds(60), CancellationToken.None);
            await Niceness.SetAsync(replica._process, Niceness.Usual);
            return replica;
        }
        catch
        {
            await replica.DisposeAsync();
            throw;
        }
    }

    /// <summary>How many it has answered, as its metrics say; they may be a moment old.</summary>
    public async Task<double> ReviewsAsync()
    {
        var metrics = PrometheusText.Parse(await _http.GetStringAsync(new Uri(Health, "metrics")));
        return metrics.Families.TryGetValue("gitopskafka_webhook_requests_total", out var requests) ? requests.Samples.Sum(sample => sample.Value) : 0;
    }

    /// <summary>SIGTERM.</summary>
    /// <returns>Whether it ended by itself within 20 seconds.</returns>
    public Task<bool> StopAsync() => _process.StopAsync(TimeSpan.FromSeconds(20), CancellationToken.None);

    public async ValueTask DisposeAsync()
    {
        await _process.DisposeAsync();
        _http.Dispose();
        _health.Dispose();
        Port.Dispose();
    }

    private async Task<bool> IsReadyAsync(CancellationToken cancellationToken)
    {
        try
        {
            using var answer = await _http.GetAsync(new Uri(Health, "readyz"), cancellationToken);
            return answer.IsSuccessStatusCode;
        }
        catch (HttpRequestException)
        {
            return false;
        }
    }
}
