namespace GitOpsKafka.Tests.Integration.Crashes;

/// <summary>
/// The servers that the crash tests share. Each test runs its own product processes; see
/// <see cref="CrashEnvironment"/>.
/// </summary>
public sealed class CrashServers : IAsyncLifetime
{
    /// <summary>
    /// Allows short session timeouts, so that a consumer group quickly detects a killed member. Kafka's default minimum
    /// is 6 s.
    /// </summary>
    private static readonly Dictionary<string, string> KafkaSettings = new()
    {
        ["group.min.session.timeout.ms"] = "1000",
    };

    /// <summary>The reason why the tests cannot run on this machine, or null if they can.</summary>
    public string? SkipReason { get; } =
        TestDependencies.Current is var parts
            ? parts.ControllersSkipReason ?? parts.KafkaSkipReason ?? parts.GitHttpsSkipReason
            : null;

    public ControlPlane Plane { get; private set; } = null!;

    public FakeKubelet Pods { get; private set; } = null!;

    public KafkaBroker Kafka { get; private set; } = null!;

    public GitServer Git { get; private set; } = null!;

    public async Task InitializeAsync()
    {
        if (SkipReason is not null)
            return;
        await Task.WhenAll(StartKubernetesAsync(), StartKafkaAsync(), StartGitAsync());
    }

    public async Task DisposeAsync()
    {
        foreach (var server in new IAsyncDisposable?[] { Pods, Kafka, Git, Plane })
        {
            if (server is not null)
                await server.DisposeAsync();
        }
    }

    private async Task StartKubernetesAsync()
    {
        Plane = await ControlPlane.StartAsync(CancellationToken.None);
        Pods = FakeKubelet.Start(Plane.KubeconfigPath);
        (
            await Plane.Kubectl.RunAsync(
                CancellationToken.None,
                "apply",
                "--server-side",
                "-f",
                Path.Combine(Checkout.Root, "manifests", "crds")
            )
        ).EnsureSuccess();
        await Plane.Kubectl.WaitForCrdsAsync(CancellationToken.None);
    }

    private async Task StartKafkaAsync() =>
        Kafka = await KafkaBroker.StartNewAsync(CancellationToken.None, settings: KafkaSettings);

    private async Task StartGitAsync() => Git = await GitServer.StartAsync(CancellationToken.None);
}

[CollectionDefinition(Name)]
public sealed class CrashCollection : ICollectionFixture<CrashServers>
{
    public const string Name = "Crashes";
}
