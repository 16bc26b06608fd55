using System.Text.RegularExpressions;

namespace GitOpsKafka.Benchmarks.Admission;

/// <summary>Runs the webhook on loopback and reports the CPU time and memory that it uses.</summary>
internal sealed partial class MeasuredWebhook : IAsyncDisposable
{
    private readonly LoopbackPort _port = LoopbackPort.Reserve();
    private readonly CertificateAuthority _ca;
    private readonly HttpClient _http;
    private readonly ChildProcess _process;

    /// <param name="memoryLimitMiB">The default is the limit in manifests/install.</param>
    public MeasuredWebhook(ControlPlane plane, int memoryLimitMiB = 384)
    {
        _ca = plane.Ca;
        _http = _ca.CreateHttpClient();
        var certificate = Path.Combine(plane.Folder, $"webhook-{_port}.crt");
        var key = Path.Combine(plane.Folder, $"webhook-{_port}.key");
        _ca.WriteServerCertificate(certificate, key, "127.0.0.1");
        _process = ChildProcess.Start(
            "webhook",
            "dotnet",
            [
                Checkout.GetProgramPath("webhook"),
                $"--listen={_port.Address}",
                "--health-port=0",
                "--grace-period=00:00:00",
                $"--certificate-file={certificate}",
                $"--key-file={key}",
                $"--Kubernetes:Kubeconfig={plane.KubeconfigPath}",
            ],
            Path.Combine(plane.Folder, $"webhook-{_port}.log"),
            ProcessFigures.EnvironmentFor(memoryLimitMiB)
        );
    }

    public ProcessFigures Figures => new(_process);

    public Task WaitUntilReadyAsync(CancellationToken cancellationToken) =>
        _process.WaitUntilAsync(IsReadyAsync, TimeSpan.FromSeconds(120), cancellationToken);

    /// <summary>
    /// Returns a webhook configuration from manifests/install, with this process instead of the Service and without
    /// one namespace.
    /// </summary>
    public string ReadConfiguration(string file, string excludedNamespace)
    {
        var selector =
            $"{{matchExpressions: [{{key: kubernetes.io/metadata.name, operator: NotIn, values: "
            + $"[{excludedNamespace}]}}]}}";
        return ClientConfig()
            .Replace(
                File.ReadAllText(Path.Combine(Checkout.Root, "manifests", "install", "webhook", file)),
                $"${{indent}}clientConfig: {{url: 'https://{_port.Address}${{path}}', caBundle: {_ca.CaBundle}}}\n"
                    + $"${{indent}}namespaceSelector: {selector}\n"
            );
    }

    /// <summary>Returns the number of requests that the webhook has validated since it started.</summary>
    public async Task<double> CountValidationsAsync(CancellationToken cancellationToken)
    {
        // The exporter caches its response for 300 ms.
        await Task.Delay(TimeSpan.FromMilliseconds(350), cancellationToken);
        var metrics = await _http.GetStringAsync(new Uri($"https://{_port.Address}/metrics"), cancellationToken);
        return metrics
            .Split('\n')
            .Where(line => line.StartsWith("gitopskafka_webhook_requests", StringComparison.Ordinal))
            .Where(line => line.Contains("webhook=\"validate\"", StringComparison.Ordinal))
            .Sum(line => double.Parse(line.Split(' ')[1]));
    }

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
        using var response = await _http.GetAsync(new Uri($"https://{_port.Address}/readyz"), cancellationToken);
        return response.IsSuccessStatusCode;
    }

    [GeneratedRegex(
        @"(?<indent> +)clientConfig:\n(\k<indent> +path: (?<path>\S+)\n|\k<indent> .*\n)+",
        RegexOptions.ExplicitCapture
    )]
    private static partial Regex ClientConfig();
}
