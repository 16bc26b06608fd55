using System.Diagnostics;
using System.Security.Cryptography;
using GitOpsKafka.Tests.Support.Consoles;
using GitOpsKafka.Ui;

namespace GitOpsKafka.Benchmarks.Consoles;

/// <summary>Runs the console as the chart does, with OIDC and RBAC, and sends requests as its users.</summary>
internal sealed class ConsoleProcess : IAsyncDisposable
{
    private const double BytesPerMiB = 1024 * 1024;
    private const int MaxRedirects = 10;

    private static readonly TimeSpan Deadline = TimeSpan.FromMinutes(20);

    private readonly TempFolder _folder = new("bench-console");
    private readonly LoopbackPort _port = LoopbackPort.Reserve();
    private readonly LoopbackPort _healthPort = LoopbackPort.Reserve();
    private readonly Dictionary<string, HttpClient> _sessions = new(StringComparer.Ordinal);
    private readonly HttpClient _http = new();
    private readonly OidcIssuer _issuer;
    private readonly string _scratch;
    private readonly Uri _url;
    private readonly ChildProcess _process;
    private readonly long _startedAt;

    /// <param name="scratch">The scratch directory, which can have the files of an earlier process.</param>
    public ConsoleProcess(ConsolePlatform platform, OidcIssuer issuer, string scratch)
    {
        _scratch = scratch;
        _issuer = issuer;
        File.WriteAllText(_folder.File("session-key"), RandomNumberGenerator.GetHexString(64));
        File.WriteAllText(_folder.File("client-secret"), issuer.ClientSecret);
        _url = new Uri($"http://{_port.Address}");
        string[] arguments =
        [
            Checkout.GetProgramPath("ui"),
            $"--Console:Url={_url}",
            $"--Console:Listen={_port.Address}",
            $"--Console:HealthPort={_healthPort.Number}",
            $"--Console:SessionKeyFile={_folder.File("session-key")}",
            $"--Console:ScratchDirectory={scratch}",
            $"--Oidc:IssuerUrl={issuer.Url}",
            $"--Oidc:ClientId={OidcIssuer.ClientId}",
            $"--Oidc:ClientSecretFile={_folder.File("client-secret")}",
            "--Oidc:UsernameClaim=email",
            $"--Kubernetes:Kubeconfig={platform.Kubeconfig}",
            $"--Bus:BootstrapServers={platform.BootstrapServers}",
            $"--EventCluster:Namespace={ConsolePlatform.InstallNamespace}",
            $"--Kafka:Bootstrap:{EventHistory.Cluster}={platform.BootstrapServers}",
        ];
        var environment = new Dictionary<string, string?>
        {
            // The heap limit that .NET derives from a container limit of 512 MiB.
            ["DOTNET_GCHeapHardLimit"] = "0x18000000",
            ["Oidc__CaCertificate"] = issuer.Ca.CertificatePem,
        };
        _startedAt = Stopwatch.GetTimestamp();
        _process = ChildProcess.Start("console", "dotnet", arguments, _folder.File("console.log"), environment);
    }

    public TimeSpan Age => Stopwatch.GetElapsedTime(_startedAt);

    public TimeSpan CpuTime => Read(process => process.TotalProcessorTime);

    public double MemoryMiB => Read(process => process.WorkingSet64) / BytesPerMiB;

    public double PeakMemoryMiB => Read(process => process.PeakWorkingSet64) / BytesPerMiB;

    /// <summary>The size of the scratch files. Earlier releases unlink them, so only descriptors lead to them.</summary>
    public double ScratchMiB =>
        new DirectoryInfo($"/proc/{_process.Id}/fd")
            .GetFiles()
            .Where(descriptor => descriptor.LinkTarget?.StartsWith(_scratch, StringComparison.Ordinal) == true)
            .Sum(SizeOf) / BytesPerMiB;

    public Task WaitUntilReadyAsync(CancellationToken cancellationToken) =>
        _process.WaitUntilAsync(IsReadyAsync, Deadline, cancellationToken);

    /// <summary>Follows the redirects of the login to a first page, and keeps the session cookie.</summary>
    public async Task SignInAsync(string user, CancellationToken cancellationToken)
    {
        _issuer.User = OidcIssuer.Claims(user);
        // The client would not follow the redirect from the HTTPS issuer to the HTTP console by itself.
        var session = _sessions[user] = _issuer.Ca.CreateHttpClient(followsRedirects: false);
        var url = new Uri(_url, Links.Commits);
        for (var redirects = 0; redirects < MaxRedirects; redirects++)
        {
            using var response = await session.GetAsync(url, cancellationToken);
            if (response.IsSuccessStatusCode)
                return;
            if (response.Headers.Location is not { } next)
                break;
            url = new Uri(url, next);
        }

        throw new InvalidOperationException(
            $"The login of {user} failed at {url.AbsolutePath}:\n{_process.ReadLogTail()}"
        );
    }

    /// <summary>Polls the JSON of a view until it meets a condition.</summary>
    /// <returns>The duration of the slowest request.</returns>
    public async Task<TimeSpan> WaitForAsync(
        string url,
        Func<JsonElement, bool> condition,
        CancellationToken cancellationToken
    )
    {
        var slowest = TimeSpan.Zero;
        var started = Stopwatch.GetTimestamp();
        while (true)
        {
            var (body, elapsed) = await GetAsync($"/api/v1{url}", ConsolePlatform.Administrator, cancellationToken);
            slowest = elapsed > slowest ? elapsed : slowest;
            if (condition(JsonElement.Parse(body)))
                return slowest;
            if (Stopwatch.GetElapsedTime(started) > Deadline)
                throw new TimeoutException($"{url} did not reach the expected state: {body}\n{_process.ReadLogTail()}");
            await Task.Delay(TimeSpan.FromMilliseconds(250), cancellationToken);
        }
    }

    /// <returns>The body, and the time until its last byte.</returns>
    public async Task<(string Body, TimeSpan Elapsed)> GetAsync(
        string url,
        string user,
        CancellationToken cancellationToken
    )
    {
        var started = Stopwatch.GetTimestamp();
        try
        {
            using var response = await _sessions[user].GetAsync(new Uri(_url, url), cancellationToken);
            var elapsed = Stopwatch.GetElapsedTime(started);
            response.EnsureSuccessStatusCode();
            return (await response.Content.ReadAsStringAsync(cancellationToken), elapsed);
        }
        catch (HttpRequestException failure)
        {
            throw new InvalidOperationException($"GET {url} failed for {user}:\n{_process.ReadLogTail(5)}", failure);
        }
    }

    public async ValueTask DisposeAsync()
    {
        await _process.DisposeAsync();
        foreach (var client in _sessions.Values.Append(_http))
            client.Dispose();
        _port.Dispose();
        _healthPort.Dispose();
        _folder.Dispose();
    }

    /// <summary>Opens only an unlinked file, because the console locks the files that others could open.</summary>
    private static long SizeOf(FileInfo descriptor)
    {
        if (new FileInfo(descriptor.LinkTarget!) is { Exists: true } linked)
            return linked.Length;
        using var file = File.OpenHandle(descriptor.FullName, share: FileShare.ReadWrite);
        return RandomAccess.GetLength(file);
    }

    private T Read<T>(Func<Process, T> figure)
    {
        using var process = Process.GetProcessById(_process.Id);
        return figure(process);
    }

    private async Task<bool> IsReadyAsync(CancellationToken cancellationToken)
    {
        if (!await _healthPort.IsListeningAsync(cancellationToken))
            return false;
        using var response = await _http.GetAsync(new Uri($"http://{_healthPort.Address}/readyz"), cancellationToken);
        return response.IsSuccessStatusCode;
    }
}
