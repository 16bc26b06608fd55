using GitOpsKafka.Benchmarks.Commits;
using GitOpsKafka.Clients.AuditCheckpoints;
using GitOpsKafka.Clients.Kubernetes;
using Microsoft.Extensions.Options;

namespace GitOpsKafka.Benchmarks.Consoles;

/// <summary>
/// A control plane and a broker with everything that the console reads. The broker holds the event topic and stands in
/// for the one KafkaCluster, whose pods do not run.
/// </summary>
internal sealed class ConsolePlatform(PlatformSize size) : IAsyncDisposable
{
    public const string InstallNamespace = "gitopskafka";

    /// <summary>The user who may read everything.</summary>
    public const string Administrator = "ada@example.com";

    /// <summary>The user who may read only the namespace of the topics.</summary>
    public const string Developer = "grace@example.com";

    private ControlPlane? _plane;
    private KafkaBroker? _broker;
    private KubernetesHttpApi? _api;
    private EventTopicWriter? _events;
    private int _changes;

    public EventHistory History { get; } = new(size.Topics);

    public string Kubeconfig => _plane!.KubeconfigPath;

    public string BootstrapServers => _broker!.BootstrapServers;

    public EventTopicWriter Events => _events!;

    public async Task StartAsync(CancellationToken cancellationToken)
    {
        await StartKubernetesAsync(cancellationToken);
        Console.WriteLine($"  creating {size.Topics} KafkaTopics");
        await new KubernetesWorkload(_api!, size).CreateAsync(cancellationToken);

        var settings = new Dictionary<string, string>
        {
            ["authorizer.class.name"] = "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
            ["super.users"] = "User:ANONYMOUS",
        };
        _broker = await KafkaBroker.FormatNewAsync(cancellationToken, settings: settings);
        // The test brokers have a small heap and no optimizing compiler, which would raise the floor.
        _broker.JavaOptions = ["-Xms1g", "-Xmx2g", "-XX:TieredStopAtLevel=4"];
        await _broker.StartAsync(cancellationToken);
        Console.WriteLine($"  creating {size.Topics} topics and {size.Groups} consumer groups in Kafka");
        await KafkaWorkload.CreateAsync(BootstrapServers, size, cancellationToken);

        Console.WriteLine($"  writing {size.Events} events");
        var year = TimeSpan.FromDays(365);
        var now = TimeProvider.System.GetUtcNow();
        _events = new EventTopicWriter(BootstrapServers);
        _events.Write(History.Generate(size.Events), now - year, year / (size.Events + 100), cancellationToken);
        await StoreCheckpointAsync(_events.SignCheckpoint(now), cancellationToken);
    }

    /// <summary>Changes one topic in Kubernetes, and publishes the events of that commit.</summary>
    public async Task ChangeTopicAsync(CancellationToken cancellationToken)
    {
        var topic = ++_changes % size.Topics;
        await new KubernetesWorkload(_api!, size).ApplyTopicAsync(
            topic,
            CommitManifests.OneDayMs + _changes,
            cancellationToken
        );
        var events = History.CommitOf("Shorten the retention", [EventHistory.TopicOf(topic)], ChangeOperation.Update);
        Events.Write(events, TimeProvider.System.GetUtcNow(), TimeSpan.Zero, cancellationToken);
    }

    public async ValueTask DisposeAsync()
    {
        _events?.Dispose();
        _api?.Dispose();
        if (_broker is not null)
            await _broker.DisposeAsync();
        if (_plane is not null)
            await _plane.DisposeAsync();
    }

    private async Task StartKubernetesAsync(CancellationToken cancellationToken)
    {
        _plane = await ControlPlane.StartAsync(cancellationToken);
        string[][] commands =
        [
            ["apply", "--server-side", "-f", Path.Combine(Checkout.Root, "manifests", "crds")],
            ["create", "namespace", Workload.Namespace],
            ["create", "namespace", InstallNamespace],
            ["create", "clusterrolebinding", "ada", "--clusterrole=cluster-admin", $"--user={Administrator}"],
            [
                "create",
                "rolebinding",
                "grace",
                "--clusterrole=cluster-admin",
                $"--user={Developer}",
                "-n",
                Workload.Namespace,
            ],
        ];
        foreach (var command in commands)
            (await _plane.Kubectl.RunAsync(cancellationToken, command)).EnsureSuccess();
        await _plane.Kubectl.WaitForCrdsAsync(cancellationToken);
        _api = new KubernetesHttpApi(
            Options.Create(new KubernetesApiOptions { Kubeconfig = Kubeconfig }),
            TimeProvider.System,
            new Random()
        );
    }

    private async Task StoreCheckpointAsync(SignedCheckpoint checkpoint, CancellationToken cancellationToken)
    {
        var key = SignedCheckpoint.KeyIn(InstallNamespace);
        var json = new JsonObject
        {
            ["apiVersion"] = key.Type.ApiVersion,
            ["kind"] = key.Type.Kind,
            ["metadata"] = new JsonObject { ["name"] = key.Name, ["namespace"] = key.Namespace },
            ["data"] = checkpoint.ToData(),
        };
        await _api!.ApplyAsync(KubeObject.Of(key.Type, json), new ApplyOptions("benchmark"), cancellationToken);
    }
}
