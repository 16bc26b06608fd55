using System.Diagnostics;
using System.Security.Cryptography.X509Certificates;
using GitOpsKafka.TestCluster;

namespace GitOpsKafka.Benchmarks;

/// <summary>Something that answers reviews, in a process of its own.</summary>
internal sealed class AdmissionServer : IAsyncDisposable
{
    /// <summary>Collector and threads of the webhook, for both; the benchmarks have others, and unlike things would be compared.</summary>
    private static readonly Dictionary<string, string?> Runtime = new(StringComparer.Ordinal)
    {
        ["DOTNET_gcServer"] = "0",
        ["DOTNET_gcConcurrent"] = "0",
        ["DOTNET_ThreadPool_ForceMinWorkerThreads"] = "2",
    };

    private readonly LoopbackPort _port = LoopbackPort.Reserve();
    private readonly X509Certificate2 _authority;
    private readonly ChildProcess _process;

    /// <param name="arguments">Of <c>dotnet</c>, from files of certificate and key, and the port.</param>
    private AdmissionServer(string name, TempFolder folder, CertificateAuthority authority, Func<string, string, LoopbackPort, string[]> arguments)
    {
        var (certificate, key) = (folder.File($"{name}.crt"), folder.File($"{name}.key"));
        authority.WriteServerCertificate(certificate, key);
        (Name, _authority) = (name, X509Certificate2.CreateFromPem(authority.CertificatePem));
        _process = ChildProcess.Start(name, "dotnet", arguments(certificate, key, _port), folder.File($"{name}.log"), Runtime);
    }

    public string Name { get; }

    public int ProcessId => _process.Id;

    /// <summary>Since the start.</summary>
    public TimeSpan ProcessorTime => Of(process => process.TotalProcessorTime);

    public double ResidentMiB => Of(process => process.WorkingSet64) / (double)(1 << 20);

    /// <param name="kubernetes">The API server that it watches.</param>
    public static Task<AdmissionServer> StartWebhookAsync(TempFolder folder, CertificateAuthority authority, Uri kubernetes, CancellationToken cancellationToken)
    {
        var kubeconfig = Kubeconfig.Write(folder.File("kubeconfig"), kubernetes, authority.CaBundle, "none");
        string[] watched = ["--Kubernetes:Kubeconfig", kubeconfig, "--Kubernetes:Namespace", Workload.Namespace];
        return StartAsync("webhook", folder, authority, (certificate, key, port) =>
            [Checkout.Program("webhook"), "--listen", port.Address, "--health-port", "0", "--certificate-file", certificate, "--key-file", key, .. watched], cancellationToken);
    }

    public static Task<AdmissionServer> StartBareAsync(TempFolder folder, CertificateAuthority authority, CancellationToken cancellationToken) =>
        StartAsync("bare", folder, authority, (certificate, key, port) => [typeof(BareEndpoint).Assembly.Location, BareEndpoint.Switch, certificate, key, $"{port}"], cancellationToken);

    public ReviewConnection Connect(byte[] review) => ReviewConnection.Open(_port.Number, _authority, review);

    public async ValueTask DisposeAsync()
    {
        await _process.DisposeAsync();
        _authority.Dispose();
        _port.Dispose();
    }

    private static async Task<AdmissionServer> StartAsync(
        string name, TempFolder folder, CertificateAuthority authority, Func<string, string, LoopbackPort, string[]> arguments, CancellationToken cancellationToken)
    {
        var server = new AdmissionServer(name, folder, authority, arguments);
        using var http = authority.CreateHttpClient();
        await server._process.UntilAsync(stop => server.IsReadyAsync(http, stop), TimeSpan.FromSeconds(60), cancellationToken);
        return server;
    }

    /// <summary>The webhook is not before it knows what is stored.</summary>
    private async Task<bool> IsReadyAsync(HttpClient http, CancellationToken cancellationToken)
    {
        try
        {
            using var answer = await http.GetAsync(new Uri($"https://{_port.Address}/readyz"), cancellationToken);
            return answer.IsSuccessStatusCode;
        }
        catch (HttpRequestException)
        {
            return false;
        }
    }

    private T Of<T>(Func<Process, T> measure)
    {
        using var process = Process.GetProcessById(ProcessId);
        return measure(process);
    }
}
