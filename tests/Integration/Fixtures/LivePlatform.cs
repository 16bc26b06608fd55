using System.Security.Cryptography;
using GitOpsKafka.Clients.Kafka.Admin;
using GitOpsKafka.Clients.Kubernetes;
using GitOpsKafka.Tests.Support.Tracing;
using Microsoft.Extensions.Options;

namespace GitOpsKafka.Tests.Integration.Fixtures;

/// <summary>
/// The whole product on real servers: a Kubernetes control plane, Apache Kafka, a Git server with TLS, and the three
/// product processes, started as users start them.
/// </summary>
public class LivePlatform : IAsyncLifetime
{
    /// <summary>The URL in the links of commit statuses. No test opens it.</summary>
    public const string ConsoleUrl = "https://console.example.com";

    private static readonly CancellationToken None = CancellationToken.None;

    private readonly TempFolder _folder = new("live-platform");
    private readonly byte[] _hookSecret = Encoding.ASCII.GetBytes(RandomNumberGenerator.GetHexString(32));
    private ControlPlane? _controlPlane;
    private FakeKubelet? _pods;
    private GitServer? _git;
    private KafkaBrokers? _brokers;
    private string[] _sharedArguments = [];

    /// <summary>The reason why the tests cannot run on this machine, or null if they can.</summary>
    public string? SkipReason { get; } =
        TestDependencies.Current.ControllersSkipReason
        ?? TestDependencies.Current.KafkaSkipReason
        ?? TestDependencies.Current.GitHttpsSkipReason;

    /// <summary>Further arguments for the reconciler and the worker. Set them before the platform starts.</summary>
    public IReadOnlyList<string> ExtraArguments { get; set; } = [];

    /// <summary>More arguments for the workers only, because the reconciler rejects their keys.</summary>
    public IReadOnlyList<string> WorkerArguments { get; set; } = [];

    /// <summary>The number of real brokers. <see cref="Kafka"/> is the first.</summary>
    public int BrokerCount { get; init; } = 1;

    /// <summary>Further properties of the real brokers; null for none.</summary>
    public IReadOnlyDictionary<string, string>? BrokerConfig { get; init; }

    public string Kubeconfig => _controlPlane!.KubeconfigPath;

    public Kubectl Kubectl => _controlPlane!.Kubectl;

    public ControlPlane Plane => _controlPlane!;

    public GitServer Git => _git!;

    /// <summary>The product's client for the API server.</summary>
    public KubernetesHttpApi Api { get; private set; } = null!;

    /// <summary>The product's admin client for Kafka.</summary>
    public KafkaAdmin Admin { get; private set; } = null!;

    public KafkaBroker Kafka => _brokers!.Nodes[0];

    public GitRepository Repository { get; private set; } = null!;

    public WorkingCopy WorkingCopy { get; private set; } = null!;

    internal ProductProcess Reconciler { get; private set; } = null!;

    internal ProductProcess Worker { get; private set; } = null!;

    internal WebhookProcess Webhook { get; private set; } = null!;

    /// <summary>The events that have arrived on the event topic so far.</summary>
    internal EventTopicRecorder Events { get; private set; } = null!;

    /// <summary>Receives the spans of the reconciler and the worker.</summary>
    internal OtlpReceiver Collector { get; private set; } = null!;

    internal TestAuditLog AuditLog => new(Kafka.BootstrapServers);

    public async Task InitializeAsync()
    {
        if (SkipReason is not null)
            return;
        await Task.WhenAll(StartKubernetesAsync(), StartKafkaAsync(), StartGitAsync());
        await StartProductAsync();
    }

    public async Task DisposeAsync()
    {
        foreach (
            var server in new IAsyncDisposable?[]
            {
                Events,
                Reconciler,
                Worker,
                Webhook,
                Collector,
                _pods,
                _brokers,
                _git,
                _controlPlane,
            }
        )
        {
            if (server is not null)
                await server.DisposeAsync();
        }

        Api?.Dispose();
        Admin?.Dispose();
        _folder.Dispose();
    }

    /// <summary>Pushes a commit and notifies the reconciler, as a Git server's webhook does.</summary>
    public async Task<string> PushAsync(IReadOnlyDictionary<string, string?> files, string message)
    {
        var sha = await WorkingCopy.CommitAndPushAsync(files, message, None);
        await SendHookAsync();
        return sha;
    }

    /// <summary>
    /// Waits until the reconciler has read a commit. Until then, it recreates what the commit removes if kubectl
    /// deletes it, and a commit without manifests does not prune it afterwards.
    /// </summary>
    public Task WaitForRevisionAsync(string sha) =>
        Events.WaitForAsync<PlatformEvent.RevisionObserved>(
            observed => observed.Commit.Sha == sha,
            $"the reconciler to read commit {sha}"
        );

    public Task SendHookAsync() => SendHookAsync(Reconciler);

    /// <summary>
    /// Creates a second reconciler that uses the same cluster and event topic, but tracks another repository.
    /// </summary>
    internal ProductProcess CreateReconciler(GitRepository repository, params string[] options) =>
        new(
            "reconciler",
            _folder.CreateFolder($"follow-{repository.Name}"),
            [
                .. _sharedArguments,
                .. SourceArguments(repository),
                "--spool-directory",
                _folder.CreateFolder($"{repository.Name}-spool"),
                "--cache-directory",
                _folder.CreateFolder($"{repository.Name}-cache"),
                .. options,
            ]
        );

    /// <summary>Creates a further worker that shares the event topic with <see cref="Worker"/>.</summary>
    internal ProductProcess CreateWorker(string name) =>
        new(
            "worker",
            _folder.CreateFolder(name),
            [
                .. _sharedArguments,
                .. WorkerArguments,
                "--name",
                name,
                "--spool-directory",
                _folder.CreateFolder($"{name}-spool"),
            ]
        );

    internal Task SendHookAsync(ProductProcess reconciler) => reconciler.SendHookAsync(_hookSecret);

    private async Task StartKubernetesAsync()
    {
        _controlPlane = await ControlPlane.StartAsync(None);
        _pods = FakeKubelet.Start(_controlPlane.KubeconfigPath);
        (
            await Kubectl.RunAsync(
                None,
                "apply",
                "--server-side",
                "-f",
                Path.Combine(Checkout.Root, "manifests", "crds")
            )
        ).EnsureSuccess();
        await Kubectl.WaitForCrdsAsync(None);
        await _controlPlane.Kubectl.ApplyAsync("apiVersion: v1\nkind: Namespace\nmetadata: {name: streaming}\n", None);
    }

    private async Task StartKafkaAsync() =>
        _brokers = await KafkaBrokers.StartAsync(BrokerCount, None, settings: BrokerConfig);

    private async Task StartGitAsync()
    {
        _git = await GitServer.StartAsync(None);
        Repository = await _git.CreateRepositoryAsync("platform", None);
        WorkingCopy = await Repository.CloneAsync(None);
    }

    private async Task StartProductAsync()
    {
        await File.WriteAllBytesAsync(HookSecretFile, _hookSecret);
        // An empty repository has no branch to track, so push the first commit before the reconciler starts.
        await WorkingCopy.CommitAndPushAsync(
            new Dictionary<string, string?> { ["README.md"] = "Our Kafka platform\n" },
            "Begin",
            None
        );
        // The single real broker stands in for the brokers of every cluster whose nodes restart, or whose topics and
        // users are managed.
        _sharedArguments =
        [
            "--kubeconfig",
            Kubeconfig,
            "--bootstrap-servers",
            Kafka.BootstrapServers,
            .. ClusterNames.SelectMany(name =>
                new[] { $"--Kafka:Bootstrap:KafkaCluster/streaming/{name}", Kafka.BootstrapServers }
            ),
            "--Kafka:Bootstrap:KafkaCluster/depot/crates",
            Kafka.BootstrapServers,
            .. ExtraArguments,
        ];
        Collector = await OtlpReceiver.StartAsync();
        Reconciler = new ProductProcess(
            "reconciler",
            _folder.Path,
            [
                .. _sharedArguments,
                .. SourceArguments(Repository),
                "--spool-directory",
                _folder.CreateFolder("reconciler-spool"),
                "--cache-directory",
                _folder.CreateFolder("git-cache"),
                "--console-url",
                ConsoleUrl,
            ]
        )
        {
            CollectorUrl = Collector.Url,
        };
        // No node loads certificates here, so the worker checks them at the same short interval whether or not a reload
        // is pending.
        Worker = new ProductProcess(
            "worker",
            _folder.Path,
            [
                .. _sharedArguments,
                .. WorkerArguments,
                "--spool-directory",
                _folder.CreateFolder("worker-spool"),
                "--Certificates:Interval",
                "00:00:02",
                "--Certificates:PendingInterval",
                "00:00:02",
                "--Worker:ScanInterval",
                "00:00:02",
            ]
        )
        {
            CollectorUrl = Collector.Url,
        };
        Webhook = new WebhookProcess(_folder.Path, Plane.Ca);
        await Task.WhenAll(
            Worker.StartAsync(None),
            Reconciler.StartWithoutReadinessAsync(None),
            Webhook.StartAsync(Kubectl, WebhookAddress.ValidatingConfiguration, None)
        );
        Api = new KubernetesHttpApi(
            Options.Create(new KubernetesApiOptions { Kubeconfig = Kubeconfig }),
            TimeProvider.System,
            new Random()
        );
        Admin = new KafkaAdmin(Kafka.BootstrapServers, TimeSpan.FromSeconds(15));
        Events = await EventTopicRecorder.StartAsync(Kafka.BootstrapServers);
    }

    private static string[] ClusterNames { get; } =
    [
        "orders",
        "payments",
        "inventory",
        "ledger",
        "loans",
        "depot",
        "guests",
        "cards",
        "refunds",
        "ratings",
        "emporium",
        "harbor",
        "heir",
        "rival",
        "bystander",
        "plugged",
    ];

    private string HookSecretFile => Path.Combine(_folder.Path, "hook-secret");

    private string[] SourceArguments(GitRepository repository) =>
        [
            "--repository",
            repository.HttpsUrl,
            "--ca-file",
            _git!.CaFile,
            "--hook-secret-file",
            HookSecretFile,
            "--Reconciler:ResyncInterval",
            "00:00:03",
        ];
}

[CollectionDefinition(Name)]
public sealed class LivePlatformCollection : ICollectionFixture<LivePlatform>
{
    public const string Name = "Kubernetes and a platform";
}
