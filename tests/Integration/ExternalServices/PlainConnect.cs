using System.Net.Http.Headers;
using System.Net.Http.Json;

namespace GitOpsKafka.Tests.Integration.ExternalServices;

/// <summary>
/// A Connect worker that an administrator has configured, with basic authentication and a file provider.
/// </summary>
internal sealed class PlainConnect : IAsyncDisposable
{
    public const string User = "gitops";
    public const string Password = "connect-login-815";

    private const string LoginConfig =
        "rest.extension.classes=org.apache.kafka.connect.rest.basic.auth.extension.BasicAuthSecurityRestExtension";

    private readonly TempFolder _folder = new("plain-connect");
    private readonly LoopbackPort _port = LoopbackPort.Reserve();
    private readonly HttpClient _http = new(new SocketsHttpHandler { UseProxy = false });
    private readonly string _group = $"plain-connect-{Guid.NewGuid():N}";
    private readonly Func<ChildProcess> _start;
    private ChildProcess _process;

    /// <param name="plugins">A folder with further classes, or null.</param>
    public PlainConnect(KafkaBroker broker, string? plugins = null, bool requiresLogin = true)
    {
        _http.BaseAddress = Url;
        var login = Convert.ToBase64String(Encoding.UTF8.GetBytes($"{User}:{Password}"));
        _http.DefaultRequestHeaders.Authorization = new AuthenticationHeaderValue("Basic", login);
        var jaas = Write(
            "jaas.conf",
            "KafkaConnect { org.apache.kafka.connect.rest.basic.auth.extension.PropertyFileLoginModule required "
                + $"file=\"{Write("users", $"{User}={Password}")}\"; }};"
        );
        _start = () =>
            ChildProcess.Start(
                "plain connect",
                broker.Distribution.Java,
                [
                    "-Xmx256m",
                    "-XX:TieredStopAtLevel=1",
                    $"-Djava.security.auth.login.config={jaas}",
                    "-cp",
                    Path.Combine(broker.Distribution.Home, "libs", "*") + (plugins is null ? "" : $":{plugins}"),
                    "org.apache.kafka.connect.cli.ConnectDistributed",
                    Write("worker.properties", WorkerConfig(broker) + (requiresLogin ? LoginConfig : "")),
                ],
                _folder.File("connect.log")
            );
        _process = _start();
    }

    public Uri Url => new($"http://{_port.Address}");

    public Task WaitUntilReadyAsync() => _process.WaitUntilAsync(IsReadyAsync, TimeSpan.FromMinutes(4), default);

    public Task KillAsync() => _process.KillAsync();

    /// <summary>Starts the worker again after <see cref="KillAsync"/>.</summary>
    public async Task RestartAsync()
    {
        await _process.DisposeAsync();
        _process = _start();
        await WaitUntilReadyAsync();
    }

    /// <summary>Returns the status of a connector as Connect reports it, with its stack traces.</summary>
    public Task<string> GetStatusAsync(string name) =>
        _http.GetStringAsync(new Uri($"connectors/{name}/status", UriKind.Relative));

    /// <summary>Writes a file that the worker can read, and returns its path.</summary>
    public string Write(string name, string text)
    {
        File.WriteAllText(_folder.File(name), text);
        return _folder.File(name);
    }

    public async Task PutAsync(string name, IReadOnlyDictionary<string, string> config)
    {
        using var response = await _http.PutAsJsonAsync($"connectors/{name}/config", config);
        Assert.True(response.IsSuccessStatusCode, await response.Content.ReadAsStringAsync());
    }

    public async Task<Dictionary<string, string>> GetConfigAsync(string name)
    {
        var path = new Uri($"connectors/{name}/config", UriKind.Relative);
        // Connect 3.9 responds with an error while it starts a new connector.
        await Eventually.TrueAsync(
            async () =>
            {
                using var response = await _http.GetAsync(path);
                return (int)response.StatusCode is not (409 or 500);
            },
            $"the configuration of connector {name}"
        );
        return (await _http.GetFromJsonAsync<Dictionary<string, string>>(path))!;
    }

    public async Task<string[]> ListAsync() =>
        [.. (await _http.GetFromJsonAsync<string[]>("connectors"))!.Order(StringComparer.Ordinal)];

    public async ValueTask DisposeAsync()
    {
        await _process.DisposeAsync();
        _http.Dispose();
        _port.Dispose();
        _folder.Dispose();
    }

    private string WorkerConfig(KafkaBroker broker) =>
        $"""
            bootstrap.servers={broker.BootstrapServers}
            listeners={Url.GetLeftPart(UriPartial.Authority)}
            group.id={_group}
            config.storage.topic={_group}-configs
            offset.storage.topic={_group}-offsets
            status.storage.topic={_group}-status
            config.storage.replication.factor=1
            offset.storage.replication.factor=1
            status.storage.replication.factor=1
            offset.storage.partitions=1
            status.storage.partitions=1
            key.converter=org.apache.kafka.connect.storage.StringConverter
            value.converter=org.apache.kafka.connect.storage.StringConverter
            scheduled.rebalance.max.delay.ms=0
            plugin.discovery=service_load
            config.providers=file
            config.providers.file.class=org.apache.kafka.common.config.provider.FileConfigProvider

            """;

    private async Task<bool> IsReadyAsync(CancellationToken cancellationToken)
    {
        try
        {
            using var response = await _http.GetAsync(new Uri("health", UriKind.Relative), cancellationToken);
            return response.IsSuccessStatusCode;
        }
        catch (HttpRequestException)
        {
            return false; // The worker is not listening yet.
        }
    }
}
