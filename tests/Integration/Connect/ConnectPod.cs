namespace GitOpsKafka.Tests.Integration.Connect;

/// <summary>
/// Acts as the kubelet for one Connect worker. The container is a real process, its folders are under a temporary
/// folder, and its port is on loopback.
/// </summary>
internal sealed class ConnectPod : IAsyncDisposable
{
    private static readonly string[] PodFolders =
    [
        "/etc/kafka-config",
        "/etc/kafka-certs",
        "/run/kafka",
        "/opt/kafka",
        "/var/lib/kafka",
    ];

    private readonly TempFolder _folder = new("connect");
    private readonly LoopbackPort _port = LoopbackPort.Reserve();
    private readonly HttpClient _http = new() { Timeout = TimeSpan.FromSeconds(15) };
    private ChildProcess? _process;

    public string Url => $"http://{_port.Address}";

    /// <summary>The file with the output of the Connect worker.</summary>
    public string LogFile => _folder.File("connect.log");

    /// <summary>
    /// Writes a key of a Secret to the path at which the Connect worker reads it.
    /// </summary>
    public void MountSecret(string secret, string key, string value) =>
        File.WriteAllText(
            Path.Combine(Directory.CreateDirectory(_folder.File($"var/lib/kafka/secrets/{secret}")).FullName, key),
            value
        );

    /// <summary>Replaces the pod's folders and REST address in the text with the local ones.</summary>
    public string Localize(string text) =>
        PodFolders
            .Aggregate(text, (localized, folder) =>
                localized.Replace(folder, _folder.Path + folder, StringComparison.Ordinal)
            )
            .Replace("http://:8083", Url, StringComparison.Ordinal);

    /// <summary>Starts the Connect worker and waits until its readiness probe succeeds.</summary>
    /// <param name="configMap">The rendered ConfigMap.</param>
    /// <param name="statefulSet">The rendered StatefulSet.</param>
    public async Task StartAsync(KafkaDistribution kafka, KubeObject configMap, KubeObject statefulSet)
    {
        foreach (var folder in (string[])["etc/kafka-config", "run/kafka", "opt"])
            Directory.CreateDirectory(_folder.File(folder));
        Directory.CreateSymbolicLink(_folder.File("opt/kafka"), kafka.Home);
        foreach (var file in configMap.At("data")!.Value.EnumerateObject())
            await File.WriteAllTextAsync(
                _folder.File($"etc/kafka-config/{file.Name}"),
                Localize(file.Value.GetString()!)
            );
        var container = statefulSet.At("spec", "template", "spec", "containers")!.Value[0];
        var environment = container
            .GetProperty("env")
            .EnumerateArray()
            .ToDictionary(variable => variable.GetProperty("name").GetString()!, ValueOf, StringComparer.Ordinal);
        environment["PATH"] = $"{Path.GetDirectoryName(kafka.Java)}:{Environment.GetEnvironmentVariable("PATH")}";
        environment.TryAdd("KAFKA_JVM_PERFORMANCE_OPTS", kafka.PerformanceOptions);
        _process = ChildProcess.Start(
            $"connect {kafka.Version}",
            "/bin/sh",
            container
                .GetProperty("command")
                .EnumerateArray()
                .Skip(1)
                .Select(argument => Localize(argument.GetString()!)),
            LogFile,
            environment
        );
        await _process.WaitUntilAsync(
            cancellationToken =>
                IsReadyAsync(
                    container.GetProperty("readinessProbe").GetProperty("httpGet").GetProperty("path").GetString()!,
                    cancellationToken
                ),
            TimeSpan.FromSeconds(120),
            default
        );
    }

    public async ValueTask DisposeAsync()
    {
        if (_process is not null)
            await _process.DisposeAsync();
        _http.Dispose();
        _port.Dispose();
        _folder.Dispose();
    }

    private string? ValueOf(JsonElement variable)
    {
        if (variable.TryGetProperty("valueFrom", out _))
            return "shop-connect-0";
        // The API server omits an empty value.
        return variable.TryGetProperty("value", out var value) ? Localize(value.GetString()!) : "";
    }

    private async Task<bool> IsReadyAsync(string path, CancellationToken cancellationToken)
    {
        try
        {
            using var response = await _http.GetAsync(new Uri(Url + path), cancellationToken);
            return response.IsSuccessStatusCode;
        }
        catch (HttpRequestException)
        {
            return false; // The worker is not listening yet.
        }
    }
}
