using GitOpsKafka.Clients.Registries;
using GitOpsKafka.Core.Kinds.Karapace.Rendering;
using static GitOpsKafka.Tests.Support.Rules.RegistrySamples;
using static GitOpsKafka.Tests.Support.Rules.Samples;

namespace GitOpsKafka.Tests.Integration.Schemas;

/// <summary>
/// Runs Karapace next to a real broker, with the same start script and configuration as in its pods, except for the
/// addresses.
/// </summary>
internal sealed class RealRegistry : IAsyncDisposable
{
    private readonly TempFolder _folder = new("registry");
    private readonly LoopbackPort _port = LoopbackPort.Reserve();
    private readonly HttpClient _http;
    private KafkaBroker? _broker;
    private ChildProcess? _process;

    private RealRegistry()
    {
        _http = new HttpClient { BaseAddress = new Uri($"http://{_port.Address}") };
        Client = new RegistryClient(new RegistryCalls(_ => Task.FromResult(_http)));
    }

    public ISchemaRegistry Client { get; }

    public Uri Url => _http.BaseAddress!;

    public static async Task<RealRegistry> StartAsync(CancellationToken cancellationToken)
    {
        var registry = new RealRegistry();
        try
        {
            registry._broker = await KafkaBroker.StartNewAsync(cancellationToken);
            registry._process = ChildProcess.Start(
                "karapace",
                TestDependencies.Current.PythonWithKarapace!,
                ["-c", KarapaceStartScript.Text, "karapace"],
                registry._folder.File("log"),
                registry.BuildEnvironment(registry._broker.BootstrapServers)
            );
            await registry._process.WaitUntilAsync(
                registry.IsPrimaryAsync,
                TimeSpan.FromSeconds(90),
                cancellationToken
            );
            return registry;
        }
        catch
        {
            await registry.DisposeAsync();
            throw;
        }
    }

    public async ValueTask DisposeAsync()
    {
        if (_process is not null)
            await _process.DisposeAsync();
        if (_broker is not null)
            await _broker.DisposeAsync();
        _http.Dispose();
        _port.Dispose();
        _folder.Dispose();
    }

    private Dictionary<string, string?> BuildEnvironment(string bootstrapServers)
    {
        var (identity, related) = (KarapaceIdentity.Of(Shop)!, new KarapaceRelatedResources(Dev));
        return new(
            KarapaceEnvironment
                .Variables(identity, related, related.ListenerFor(identity)!)
                .Select(variable =>
                    KeyValuePair.Create(KarapaceEnvironment.Prefix + variable.Name, (string?)variable.Value)
                )
        )
        {
            [KarapacePods.PodNameVariable] = "shop-registry-0",
            ["KARAPACE_BOOTSTRAP_URI"] = bootstrapServers,
            ["KARAPACE_HOST"] = LoopbackPort.Host,
            ["KARAPACE_PORT"] = _port.Number.ToString(CultureInfo.InvariantCulture),
            ["KARAPACE_ADVERTISED_HOSTNAME"] = LoopbackPort.Host,
            ["KARAPACE_ADVERTISED_PORT"] = _port.Number.ToString(CultureInfo.InvariantCulture),
            ["KARAPACE_CLIENT_ID"] = "shop-registry-0",
            ["KARAPACE_PROTOBUF_RUNTIME_DIRECTORY"] = _folder.CreateFolder("protobuf"),
        };
    }

    /// <summary>
    /// Returns whether Karapace reports itself as the primary, which means that it has read all schemas and accepts
    /// writes. That is not yet the case in the first seconds after its election.
    /// </summary>
    private async Task<bool> IsPrimaryAsync(CancellationToken cancellationToken)
    {
        try
        {
            return JsonElement
                .Parse(await _http.GetStringAsync(new Uri("_health", UriKind.Relative), cancellationToken))
                .GetProperty("status")
                .GetProperty("schema_registry_is_primary")
                .GetBoolean();
        }
        catch (HttpRequestException)
        {
            return false;
        }
    }
}
