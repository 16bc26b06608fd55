using GitOpsKafka.Clients.Registries;

namespace GitOpsKafka.Tests.Integration.Schemas;

/// <summary>Runs Apicurio Registry with its in-memory storage, as a registry that GitOpsKafka does not run.</summary>
internal sealed class ApicurioRegistry : IAsyncDisposable
{
    private readonly TempFolder _folder = new("apicurio");
    private readonly LoopbackPort _port = LoopbackPort.Reserve();
    private readonly LoopbackPort _managementPort = LoopbackPort.Reserve();
    private readonly HttpClient _http;
    private readonly ChildProcess _process;

    public ApicurioRegistry()
    {
        _http = new HttpClient { BaseAddress = new Uri($"http://{_port.Address}/apis/ccompat/v7/") };
        Client = new RegistryClient(new RegistryCalls(_ => Task.FromResult(_http)));
        _process = ChildProcess.Start(
            "apicurio",
            TestDependencies.Current.ApicurioJava!,
            ["-XX:TieredStopAtLevel=1", "-jar", TestDependencies.Current.ApicurioJar!],
            _folder.File("log"),
            new Dictionary<string, string?>(StringComparer.Ordinal)
            {
                ["APICURIO_REST_DELETION_ARTIFACT_ENABLED"] = "true",
                ["QUARKUS_HTTP_HOST"] = LoopbackPort.Host,
                ["QUARKUS_HTTP_PORT"] = _port.Number.ToString(CultureInfo.InvariantCulture),
                ["QUARKUS_MANAGEMENT_HOST"] = LoopbackPort.Host,
                ["QUARKUS_MANAGEMENT_PORT"] = _managementPort.Number.ToString(CultureInfo.InvariantCulture),
            }
        );
    }

    public ISchemaRegistry Client { get; }

    /// <summary>The URL of its Confluent API.</summary>
    public Uri Url => _http.BaseAddress!;

    public Task WaitUntilReadyAsync() => _process.WaitUntilAsync(IsReadyAsync, TimeSpan.FromMinutes(4), default);

    /// <summary>Sends a request without the product's client, and returns the successful response.</summary>
    public async Task<string> SendAsync(HttpMethod method, string path)
    {
        using var request = new HttpRequestMessage(method, new Uri(path, UriKind.Relative));
        using var response = await _http.SendAsync(request);
        return await response.EnsureSuccessStatusCode().Content.ReadAsStringAsync();
    }

    public async ValueTask DisposeAsync()
    {
        await _process.DisposeAsync();
        _http.Dispose();
        _managementPort.Dispose();
        _port.Dispose();
        _folder.Dispose();
    }

    private async Task<bool> IsReadyAsync(CancellationToken cancellationToken)
    {
        try
        {
            var health = new Uri($"http://{_managementPort.Address}/health/ready");
            using var response = await _http.GetAsync(health, cancellationToken);
            return response.IsSuccessStatusCode;
        }
        catch (HttpRequestException)
        {
            return false;
        }
    }
}
