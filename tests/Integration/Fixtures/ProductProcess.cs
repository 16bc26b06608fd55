using System.Security.Cryptography;

namespace GitOpsKafka.Tests.Integration.Fixtures;

/// <summary>Runs one of the product's built programs on its own loopback port.</summary>
internal sealed class ProductProcess : IAsyncDisposable
{
    /// <summary>
    /// Shortens the DNS timeout from its default of 5 s. Most test clusters have no brokers to resolve, and some DNS
    /// servers drop queries that arrive in bursts. Source: resolv.conf(5).
    /// </summary>
    private const string ShortDnsTimeout = "timeout:1";

    private readonly string _dll;
    private readonly string[] _arguments;
    private readonly string _logFile;
    private readonly LoopbackPort _port = LoopbackPort.Reserve();
    private readonly HttpClient _http = new() { Timeout = TimeSpan.FromSeconds(5) };
    private ChildProcess? _process;

    /// <summary>Creates the process without starting it.</summary>
    /// <param name="name">The program: reconciler, worker or webhook.</param>
    public ProductProcess(string name, string folder, params string[] arguments)
    {
        (Name, _arguments, _logFile) = (name, arguments, Path.Combine(folder, $"{name}.log"));
        _dll = Checkout.GetProgramPath(name);
        Url = new Uri($"http://{_port.Address}");
    }

    public string Name { get; }

    /// <summary>The base URL of the health, metrics and Git webhook endpoints.</summary>
    public Uri Url { get; }

    public string Log => File.Exists(_logFile) ? File.ReadAllText(_logFile) : "";

    /// <summary>The exit code of the last run, which must have ended.</summary>
    public int ExitCode => _process!.ExitCode;

    public bool IsRunning => _process is { HasExited: false };

    /// <summary>Options of <c>dotnet exec</c>, such as <c>--runtimeconfig FILE</c>.</summary>
    public IReadOnlyList<string> HostOptions { get; init; } = [];

    /// <summary>The URL of an OTLP collector; null to leave tracing off.</summary>
    public string? CollectorUrl { get; init; }

    /// <summary>If false, the process sends no DNS query, so only the names in /etc/hosts resolve.</summary>
    public bool UsesDns { get; init; } = true;

    /// <summary>Further environment variables.</summary>
    public Dictionary<string, string?> Variables { get; } = new(StringComparer.Ordinal);

    public void Start() =>
        _process = ChildProcess.Start(
            Name,
            "dotnet",
            ["exec", .. HostOptions, _dll, .. _arguments, "--urls", Url.ToString()],
            _logFile,
            new Dictionary<string, string?>(Variables, StringComparer.Ordinal)
            {
                ["RES_OPTIONS"] = UsesDns ? ShortDnsTimeout : "attempts:0",
                ["OTEL_EXPORTER_OTLP_ENDPOINT"] = CollectorUrl,
                ["OTEL_BSP_SCHEDULE_DELAY"] = "200",
            }
        );

    /// <summary>Starts the process and waits until it reports that it is ready.</summary>
    public async Task StartAsync(CancellationToken cancellationToken)
    {
        Start();
        await _process!.WaitUntilAsync(IsReadyAsync, TimeSpan.FromSeconds(60), cancellationToken);
    }

    /// <summary>Starts the process and waits until it accepts connections, whether or not it is ready.</summary>
    public async Task StartWithoutReadinessAsync(CancellationToken cancellationToken)
    {
        Start();
        await _process!.WaitUntilAsync(_port.IsListeningAsync, TimeSpan.FromSeconds(60), cancellationToken);
    }

    /// <summary>Sends SIGKILL.</summary>
    public async Task KillAsync()
    {
        if (_process is not null)
            await _process.KillAsync();
    }

    /// <summary>Sends SIGTERM.</summary>
    /// <returns>Whether the process exited within 20 seconds.</returns>
    public async Task<bool> StopAsync(CancellationToken cancellationToken) =>
        _process is null || await _process.StopAsync(TimeSpan.FromSeconds(20), cancellationToken);

    /// <summary>Runs the same program once with other arguments, and waits until it exits.</summary>
    public Task<ToolRun> RunAsync(params IEnumerable<string> arguments) =>
        ToolRun.RunAsync("dotnet", [_dll, .. arguments], CancellationToken.None);

    /// <summary>Sends a GET request and returns the response.</summary>
    public async Task<(int Status, string Body)> GetAsync(string path)
    {
        using var response = await _http.GetAsync(new Uri(Url, path));
        return ((int)response.StatusCode, await response.Content.ReadAsStringAsync());
    }

    /// <summary>Notifies a reconciler of a push to <c>main</c>, as a Git server's webhook does.</summary>
    public async Task SendHookAsync(byte[] secret)
    {
        var body = """{"ref":"refs/heads/main"}"""u8.ToArray();
        using var content = new ByteArrayContent(body);
        content.Headers.Add("X-Signature", $"sha256={Convert.ToHexStringLower(HMACSHA256.HashData(secret, body))}");
        using var http = new HttpClient { Timeout = TimeSpan.FromSeconds(30) };
        using var response = await http.PostAsync(new Uri(Url, "hooks/generic"), content);
        response.EnsureSuccessStatusCode();
    }

    public async ValueTask DisposeAsync()
    {
        if (_process is not null)
            await _process.DisposeAsync();
        _http.Dispose();
    }

    /// <summary>Returns whether the process reports that it is ready. Returns false if it does not respond.</summary>
    public async Task<bool> IsReadyAsync(CancellationToken cancellationToken)
    {
        try
        {
            return (await _http.GetAsync(new Uri(Url, "readyz"), cancellationToken)).IsSuccessStatusCode;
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
