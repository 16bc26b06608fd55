using System.Net.Http.Headers;
using System.Net.Http.Json;
using GitOpsKafka.Clients.Network;
using GitOpsKafka.Core.BackupProtocol;
using GitOpsKafka.TestCluster;

namespace GitOpsKafka.Tests.Support.Backups;

/// <summary>
/// Runs the program of a backup pod or a restore pod on its own loopback port, and calls it as the worker does. It can
/// be started again after a kill. Not thread-safe.
/// </summary>
internal sealed class BackupProcess : IAsyncDisposable
{
    /// <summary>The token of all processes, so that any of them can be shards of one backup.</summary>
    public const string Token = "token-of-the-backup-tests";

    private static readonly Dictionary<string, string?> Variables = new() { ["AWS_EC2_METADATA_DISABLED"] = "true" };

    private readonly TempFolder _folder = new("backup-pod");
    private readonly LoopbackPort _port = LoopbackPort.Reserve();
    private readonly HttpClient _http = new(HttpHandlers.Create(proxy: null, TokenCertificates.ClientOptions(Token)));
    private readonly int _shard;
    private ChildProcess? _process;
    private ExternalTarget? _external;

    public BackupProcess(int shard = 0)
    {
        _shard = shard;
        _http.BaseAddress = new Uri(Url);
        File.WriteAllText(TokenFile, Token);
    }

    /// <summary>The entry for <see cref="BackupSettings.Shards"/>.</summary>
    public string Url => $"https://{_port.Address}";

    public string TokenFile => _folder.File("token");

    public string Log => File.Exists(LogFile) ? File.ReadAllText(LogFile) : "";

    /// <summary>The current or the last process.</summary>
    public ChildProcess Process => _process ?? throw new InvalidOperationException("The process was never started.");

    private string LogFile => _folder.File("backup.log");

    /// <summary>Returns a job in which the caller sets either the backup or the restore.</summary>
    public static BackupJob CreateJob(string bootstrap, StorageLocation storage) =>
        new()
        {
            Kafka = new KafkaConnection { Bootstrap = bootstrap },
            Storage = storage,
            TokenFile = "",
        };

    /// <summary>Starts the process with its own token file, and waits until it accepts connections.</summary>
    public async Task StartAsync(BackupJob job)
    {
        if (_process is not null)
            await _process.DisposeAsync();
        _external = job.Kafka.External;
        var jobFile = _folder.File("job.json");
        File.WriteAllText(jobFile, JsonSerializer.Serialize(job with { TokenFile = TokenFile }, ResourceJson.Options));
        string[] arguments =
        [
            Checkout.GetProgramPath("backup"),
            "--job",
            jobFile,
            "--shard",
            $"{_shard}",
            "--urls",
            Url,
        ];
        _process = ChildProcess.Start("backup", "dotnet", arguments, LogFile, Variables);
        await _process.WaitUntilAsync(_port.IsListeningAsync, TimeSpan.FromSeconds(60), default);
    }

    /// <summary>Sends SIGKILL.</summary>
    public Task KillAsync() => Process.KillAsync();

    /// <summary>Sends SIGTERM.</summary>
    /// <returns>Whether the process exited within 20 seconds.</returns>
    public Task<bool> StopAsync() => Process.StopAsync(TimeSpan.FromSeconds(20), default);

    public async Task<JobReport> SyncAsync(SyncRequest? request = null)
    {
        request ??= new SyncRequest();
        request = request with { External = request.External ?? _external };
        var body = JsonSerializer.Serialize(request, ResourceJson.Options);
        using var response = await PostAsync(BackupJob.SyncRoute, body, Token);
        response.EnsureSuccessStatusCode();
        return (await response.Content.ReadFromJsonAsync<JobReport>(ResourceJson.Options))!;
    }

    /// <summary>Polls the report until it meets a condition. A timeout shows the end of the log.</summary>
    /// <param name="request">What each poll sends.</param>
    public async Task<JobReport> WaitForAsync(
        Func<JobReport, bool> condition,
        SyncRequest? request = null,
        TimeSpan? timeout = null
    )
    {
        JobReport? report = null;
        await Process.WaitUntilAsync(
            async _ => !Process.HasExited && condition(report = await SyncAsync(request)),
            timeout ?? TimeSpan.FromSeconds(90),
            default
        );
        return report!;
    }

    /// <summary>Requests a checkpoint, and waits until one covers everything that is in Kafka now.</summary>
    public async Task<BackupReport> CheckpointAsync(TimeSpan? timeout = null)
    {
        var request = new SyncRequest { CheckpointRequest = Guid.NewGuid().ToString() };
        var report = await WaitForAsync(
            current => current.Backup?.CompletedRequests.Contains(request.CheckpointRequest) == true,
            request,
            timeout
        );
        return report.Backup!;
    }

    /// <summary>Returns the value of a metric that has one series, or null if it is absent.</summary>
    public async Task<double?> ReadMetricAsync(string name)
    {
        var metrics = PrometheusText.Parse(await _http.GetStringAsync(new Uri("/metrics", UriKind.Relative)));
        return metrics.Samples.SingleOrDefault(sample => sample.Name == name)?.Value;
    }

    public Task<HttpResponseMessage> GetAsync(string route) => _http.GetAsync(new Uri(route, UriKind.Relative));

    /// <param name="token">Null to send none.</param>
    public async Task<HttpResponseMessage> PostAsync(string route, string json, string? token)
    {
        using var request = new HttpRequestMessage(HttpMethod.Post, route);
        request.Content = new StringContent(json, new MediaTypeHeaderValue("application/json"));
        request.Headers.Authorization = token is null ? null : new AuthenticationHeaderValue("Bearer", token);
        return await _http.SendAsync(request);
    }

    public async ValueTask DisposeAsync()
    {
        if (_process is not null)
            await _process.DisposeAsync();
        _http.Dispose();
        _port.Dispose();
        _folder.Dispose();
    }
}
