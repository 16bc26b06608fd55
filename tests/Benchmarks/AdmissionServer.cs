using System.Diagnostics;
using System.Security.Cryptography.X509Certificates;
using GitOpsKafka.TestCluster;

namespace GitOpsKafka.Benchmarks;

/// <summary>
/// A server that handles admission requests in its own process: the webhook or the baseline endpoint.
/// </summary>
internal sealed class AdmissionServer : IAsyncDisposable
{
    /// <summary>
    /// The webhook's garbage collector and thread pool settings, which both servers use. The benchmark project has
    /// different settings, which would skew the comparison.
    /// </summary>
    private static readonly Dictionary<string, string?> RuntimeSettings = new(StringComparer.Ordinal)
    {
        ["DOTNET_gcServer"] = "0",
        ["DOTNET_gcConcurrent"] = "0",
        ["DOTNET_ThreadPool_ForceMinWorkerThreads"] = "2",
    };

    private readonly LoopbackPort _port = LoopbackPort.Reserve();
    private readonly X509Certificate2 _caCertificate;
    private readonly ChildProcess _process;

    /// <param name="getArguments">
    /// Builds the <c>dotnet</c> arguments from the certificate file, the key file and the port.
    /// </param>
    private AdmissionServer(
        string name,
        TempFolder folder,
        CertificateAuthority ca,
        Func<string, string, LoopbackPort, string[]> getArguments
    )
    {
        var (certificate, key) = (folder.File($"{name}.crt"), folder.File($"{name}.key"));
        ca.WriteServerCertificate(certificate, key);
        (Name, _caCertificate) = (name, X509Certificate2.CreateFromPem(ca.CertificatePem));
        _process = ChildProcess.Start(
            name,
            "dotnet",
            getArguments(certificate, key, _port),
            folder.File($"{name}.log"),
            RuntimeSettings
        );
    }

    public string Name { get; }

    public int ProcessId => _process.Id;

    /// <summary>The CPU time that the process has used since it started.</summary>
    public TimeSpan CpuTime => ReadProcess(process => process.TotalProcessorTime);

    public double ResidentMiB => ReadProcess(process => process.WorkingSet64) / (double)(1 << 20);

    /// <summary>Starts the webhook and waits until it is ready.</summary>
    /// <param name="apiServer">The API server that the webhook watches.</param>
    public static Task<AdmissionServer> StartWebhookAsync(
        TempFolder folder,
        CertificateAuthority ca,
        Uri apiServer,
        CancellationToken cancellationToken
    )
    {
        var kubeconfig = Kubeconfig.Write(folder.File("kubeconfig"), apiServer, ca.CaBundle, "none");
        string[] watchArguments = ["--Kubernetes:Kubeconfig", kubeconfig, "--Kubernetes:Namespace", Workload.Namespace];
        return StartAsync(
            "webhook",
            folder,
            ca,
            (certificate, key, port) =>
                [
                    Checkout.GetProgramPath("webhook"),
                    "--listen",
                    port.Address,
                    "--health-port",
                    "0",
                    "--certificate-file",
                    certificate,
                    "--key-file",
                    key,
                    .. watchArguments,
                ],
            cancellationToken
        );
    }

    public static Task<AdmissionServer> StartBaselineAsync(
        TempFolder folder,
        CertificateAuthority ca,
        CancellationToken cancellationToken
    ) =>
        StartAsync(
            "baseline",
            folder,
            ca,
            (certificate, key, port) =>
                [typeof(BaselineEndpoint).Assembly.Location, BaselineEndpoint.Switch, certificate, key, $"{port}"],
            cancellationToken
        );

    public ReviewConnection Connect(byte[] review) => ReviewConnection.Open(_port.Number, _caCertificate, review);

    public async ValueTask DisposeAsync()
    {
        await _process.DisposeAsync();
        _caCertificate.Dispose();
        _port.Dispose();
    }

    private static async Task<AdmissionServer> StartAsync(
        string name,
        TempFolder folder,
        CertificateAuthority ca,
        Func<string, string, LoopbackPort, string[]> getArguments,
        CancellationToken cancellationToken
    )
    {
        var server = new AdmissionServer(name, folder, ca, getArguments);
        using var http = ca.CreateHttpClient();
        await server._process.WaitUntilAsync(
            stop => server.IsReadyAsync(http, stop),
            TimeSpan.FromSeconds(60),
            cancellationToken
        );
        return server;
    }

    /// <summary>Queries the readiness endpoint. The webhook is not ready until its caches are synced.</summary>
    private async Task<bool> IsReadyAsync(HttpClient http, CancellationToken cancellationToken)
    {
        try
        {
            using var response = await http.GetAsync(new Uri($"https://{_port.Address}/readyz"), cancellationToken);
            return response.IsSuccessStatusCode;
        }
        catch (HttpRequestException)
        {
            return false;
        }
    }

    private T ReadProcess<T>(Func<Process, T> read)
    {
        using var process = Process.GetProcessById(ProcessId);
        return read(process);
    }
}
