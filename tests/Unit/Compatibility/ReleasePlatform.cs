using GitOpsKafka.Cli.Demo;
using GitOpsKafka.Cli.Run;
using GitOpsKafka.Cli.Simulation.Backups;
using GitOpsKafka.Cli.Simulation.Connect;
using GitOpsKafka.Cli.Simulation.Kafka;
using GitOpsKafka.Cli.Simulation.Kafka.Registries;
using GitOpsKafka.Cli.Simulation.Kubernetes;
using GitOpsKafka.Cli.Simulation.Kubernetes.Apply;
using GitOpsKafka.Cli.Simulation.Nodes;
using GitOpsKafka.Clients.Bus.Publishing;
using GitOpsKafka.Clients.Kubernetes.Watching;
using GitOpsKafka.Clients.Observers;
using GitOpsKafka.Core.BackupProtocol;
using GitOpsKafka.Core.Kinds.Backups;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Connectors;
using GitOpsKafka.Core.Kinds.Karapace.Registries;
using GitOpsKafka.Core.Kinds.Mirrors;
using GitOpsKafka.Core.Kinds.Schemas;
using GitOpsKafka.Core.Kinds.Sources;
using GitOpsKafka.Core.Kinds.Topics;
using GitOpsKafka.Core.Kinds.Users;
using GitOpsKafka.Queries.Resources;
using GitOpsKafka.Tests.Unit.Clients.Bus;
using GitOpsKafka.Webhook.Admission;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace GitOpsKafka.Tests.Unit.Compatibility;

/// <summary>
/// The real reconciler, worker and admission rules with a real Git repository and spool, on a simulated Kubernetes
/// and Kafka. Its clock starts at the time of every recording, so recorded certificates never come up for renewal.
/// </summary>
internal sealed class ReleasePlatform : IAsyncDisposable
{
    public const string Topic = "gitopskafka.changes";

    private static readonly TimeSpan Step = TimeSpan.FromMilliseconds(100);

    private readonly TemporaryFolder _folder = new();
    private readonly CancellationTokenSource _deadline = new(TimeSpan.FromMinutes(3));
    private readonly CancellationTokenSource _stopNodes = new();
    private readonly TimeProvider _time;
    private readonly SimulatedKafka _kafka;
    private readonly SimulatedConnects _connects;
    private Task _nodes = Task.CompletedTask;
    private MockBus? _bus = MockBus.Start();
    private IHost? _host;

    /// <summary>Creates the platform without starting it.</summary>
    /// <param name="age">How long after the start of the recording this platform starts.</param>
    public ReleasePlatform(TimeSpan age)
    {
        _time = new ShiftedTime(Start + age);
        Kubernetes = new SimulatedKubernetes(_time, new Random(age.Minutes));
        _kafka = new SimulatedKafka(Kubernetes, _time, Step, partitionBytes: 1 << 20);
        _connects = new SimulatedConnects(Kubernetes);
        var reviewer = new AdmissionReviewer(static () => NoRelatedResources.Instance, UpdatePreview.None, _time);
        Kubernetes.UseAdmission(review => reviewer.Review(new(review)).Body.ToArray());
        Git = new DemoRepository(Path.Combine(_folder.Path, "platform"), _time);
    }

    /// <summary>The time at which every recording starts.</summary>
    public static DateTimeOffset Start { get; } = new(2026, 12, 1, 0, 0, 0, TimeSpan.Zero);

    public SimulatedKubernetes Kubernetes { get; }

    public DemoRepository Git { get; }

    public MockBus Bus => _bus ?? throw new InvalidOperationException("the event topic's Kafka was stopped");

    public string Spool => Path.Combine(_folder.Path, "spool");

    public KafkaEventPublisher Publisher => _host!.Services.GetRequiredService<KafkaEventPublisher>();

    public CancellationToken Deadline => _deadline.Token;

    public ImmutableArray<KubeObject> Objects =>
        [.. Release.Types.SelectMany(type => Kubernetes.Store.List(type, null).Items)];

    /// <summary>Stores the objects unchanged, including their uids, status and field managers.</summary>
    public void Restore(IEnumerable<KubeObject> objects)
    {
        foreach (var live in objects)
        {
            var managers = live.ToNode()["metadata"]!["managedFields"]!
                .AsArray()
                .Select(entry => ManagedFieldsEntry.Read(entry!.AsObject()));
            Assert.True(
                Kubernetes.Store.TryCommit(
                    live.Key,
                    null,
                    new ObjectDraft(ObjectDraft.Copy(live), [.. managers]),
                    out _
                )
            );
        }
    }

    /// <summary>Gives Kafka the recorded topics without their settings, because a missing topic counts as lost.</summary>
    public void RestoreTopics()
    {
        var topics = Objects
            .Where(live => live.Key.Type.Kind == KafkaTopic.KindName)
            .Select(live => ResourceJson.Read<KafkaTopic>(live.Json));
        foreach (var topic in topics)
        {
            if (topic.Status is { Partitions: { } partitions, ReplicationFactor: { } factor })
                _kafka
                    .Cluster(ExternalServers.ManagedKeyOf(topic.ClusterKey))
                    .Topics.Create(topic.TopicName, partitions, factor, ImmutableDictionary<string, string>.Empty);
        }
    }

    /// <summary>Gives the registries the recorded schemas, because an empty registry blocks its Schemas.</summary>
    public async Task RestoreSchemasAsync()
    {
        const string pod = "restore";
        var schemas = Objects
            .Where(live => live.Key.Type == ResourceKinds.Schemas)
            .Select(live => ResourceJson.Read<Schema>(live.Json));
        foreach (var schema in schemas.OrderBy(schema => schema.Status?.Id))
        {
            var key = ResourceKey.Of(SchemaRegistry.KindName, schema.Metadata.Namespace, "shop");
            var registry = (SimulatedRegistry)_kafka.ForRegistry(key);
            registry.OnPodChanged(pod, isReady: true);
            await registry.RegisterAsync(schema, Deadline);
            registry.OnPodChanged(pod, isReady: false);
        }
    }

    /// <param name="isInstallation">Whether to add <see cref="ReleaseInstallation"/>.</param>
    public Task StartAsync(bool isInstallation = false)
    {
        _nodes = new SimulatedNodes(Kubernetes, _time, new Random(2), new NodeTiming(Step, Step, Step)).RunAsync(
            _stopNodes.Token
        );
        var builder = Host.CreateEmptyApplicationBuilder(null);
        builder
            .Configuration.AddInMemoryCollection(AllInOne.ConfigurationOf(Bus.CreateOptions(Topic, Spool)))
            .AddInMemoryCollection(
                new Dictionary<string, string?>
                {
                    ["Git:Url"] = Git.Folder,
                    // The new repository lacks the recorded commit, so the default branch would count as another one.
                    ["Git:Branch"] = "master",
                    ["Git:PollInterval"] = "00:00:01",
                    ["Git:CacheDirectory"] = Path.Combine(_folder.Path, "cache"),
                    ["Reconciler:ResyncInterval"] = "00:00:01",
                    ["Worker:Name"] = "worker-0",
                    ["Worker:Image"] = "gitopskafka:test",
                    ["Pump:RevokeTimeout"] = "00:00:01",
                }
            );
        builder
            .Services.AddSingleton(_time)
            .AddSingleton<IKubernetesApi>(Kubernetes)
            .AddSingleton<IKafkaAdminProvider>(new ExternalServers(_kafka))
            .AddSingleton<ICanaryClientFactory>(_kafka)
            .AddSingleton<IBackupApi>(CreateBackupPods())
            .AddSingleton<IConnectApiProvider>(_connects)
            .AddSingleton<ITlsProbe, NoTlsProbe>()
            .AddSingleton(provider => new WatchCaches(
                Kubernetes,
                null,
                _time,
                new Random(3),
                provider.GetRequiredService<ILoggerFactory>()
            ))
            .AddAllInOne(builder.Configuration);
        if (isInstallation)
            ReleaseInstallation.AddTo(builder.Services);
        _host = builder.Build();
        return _host.StartAsync(Deadline);
    }

    /// <summary>Waits until the resources are Ready, and Kafka, the registry and Connect have their contents.</summary>
    /// <param name="release">Determines the kinds that must exist. A release has none of the kinds added later.</param>
    public Task WaitUntilReadyAsync(Release release) =>
        WaitAsync(async () =>
        {
            var observed = await ObserveAsync();
            var resources = Objects.Where(live => live.Key.Type.Group == ResourceKinds.Group).ToList();
            var missing = release
                .ReadKinds()
                .Except(resources.Select(live => live.Key.Type))
                .Select(type => $"no {type}")
                .Concat(
                    resources
                        .Where(live => !IsSettled(live) || !ExistsInKafka(live, observed))
                        .Select(live => $"{live.Key} {live.At("status")}")
                );
            return string.Join('\n', missing);
        });

    /// <summary>Polls until nothing is missing, and fails the test at the deadline.</summary>
    /// <param name="describeMissing">Returns an empty string when the wait is over.</param>
    public async Task WaitAsync(Func<Task<string>> describeMissing)
    {
        while (await describeMissing() is { Length: > 0 } missing)
        {
            Assert.False(Deadline.IsCancellationRequested, missing);
            await Task.Delay(Step, _time, CancellationToken.None);
        }
    }

    /// <summary>
    /// Returns what <c>plan --with-kafka</c> would observe. A server that does not respond is left out.
    /// </summary>
    public async Task<ObservedState> ObserveAsync()
    {
        var observed = await LiveStateReader.ObserveAsync(Kubernetes, CancellationToken.None);
        var reader = new ViewReader(ObserverServices.CreateObservers(_kafka, _connects), static (_, _) => { });
        return await reader.AddViewsAsync(observed, CancellationToken.None);
    }

    /// <summary>Stops the Kafka of the event topic, so that further events stay in the spool.</summary>
    public void StopBus()
    {
        _bus?.Dispose();
        _bus = null;
    }

    public async Task StopAsync()
    {
        using var host = _host;
        _host = null;
        if (host is not null)
            await host.StopAsync(CancellationToken.None);
    }

    public async ValueTask DisposeAsync()
    {
        await StopAsync();
        await _stopNodes.CancelAsync();
        await _nodes;
        StopBus();
        Git.Dispose();
        _folder.Dispose();
        _stopNodes.Dispose();
        _deadline.Dispose();
    }

    /// <summary>Returns the pods of a backup with a checkpoint, and of a restore that is half done.</summary>
    private SimulatedBackups CreateBackupPods()
    {
        var pods = new SimulatedBackups(Kubernetes, _time);
        var restore = new RestoreReport
        {
            Phase = RestorePhase.Restoring,
            Checkpoint = pods.Of(ResourceKey.Of(KafkaBackup.KindName, "streaming", "orders")).TakeCheckpoint(),
            Topics = 1,
            TotalRecords = 100,
            TotalBytes = 4096,
            RestoredRecords = 50,
            StartedAt = _time.GetUtcNow(),
            IsFenced = true,
            NeedsCleanup = true,
        };
        pods.Of(ResourceKey.Of(KafkaRestore.KindName, "streaming", "audit")).Update(_ => new() { Restore = restore });
        return pods;
    }

    /// <summary>The GitSource has no credentials and the restore is unfinished, so neither becomes Ready.</summary>
    private static bool IsSettled(KubeObject live) =>
        live.Key.Type.Kind switch
        {
            GitSource.KindName => live.At("status", "conditions") is { ValueKind: JsonValueKind.Array },
            KafkaRestore.KindName => live.At("status", "phase")?.GetString() == nameof(RestorePhase.Restoring),
            _ => live.IsConditionTrue("Ready"),
        };

    private static bool ExistsInKafka(KubeObject live, ObservedState observed) =>
        live.Key.Type.Kind switch
        {
            KafkaTopic.KindName => observed.Topics.Values.Any(topics =>
                topics.ContainsKey(live.At("spec", "topicName")?.GetString() ?? live.Key.Name)
            ),
            Schema.KindName => observed.Registries.Values.Any(registry => registry.Subjects.ContainsKey(live.Key.Name)),
            KafkaConnector.KindName => observed.Connectors.Values.Any(connectors =>
                connectors.ContainsKey(live.Key.Name)
            ),
            KafkaUser.KindName when live.At("spec", "authentication", "type")?.GetString() == "scram-sha-512" =>
                observed.Users.Values.Any(users => users.GetValueOrDefault(live.Key.Name)?.Iterations is not null),
            KafkaMirror.KindName => observed.Connectors.Values.Any(connectors =>
                connectors.Keys.Any(name => name.Contains(live.Key.Name, StringComparison.Ordinal))
            ),
            _ => true,
        };

    /// <summary>Only pods are simulated, so two managed servers also act as the external ones.</summary>
    private sealed class ExternalServers(SimulatedKafka kafka) : IKafkaAdminProvider
    {
        public static ResourceKey ManagedKeyOf(ResourceKey cluster) =>
            cluster.Kind == KafkaCluster.KindName
                ? cluster
                : ResourceKey.Of(KafkaCluster.KindName, cluster.Namespace, "legacy");

        public IKafkaAdmin For(ResourceKey cluster) => kafka.For(ManagedKeyOf(cluster));

        public ISchemaRegistry ForRegistry(ResourceKey registry) =>
            kafka.ForRegistry(ResourceKey.Of(SchemaRegistry.KindName, registry.Namespace, "shop"));
    }

    private sealed class ShiftedTime(DateTimeOffset start) : TimeProvider
    {
        private readonly TimeSpan _shift = start - System.GetUtcNow();

        public override DateTimeOffset GetUtcNow() => System.GetUtcNow() + _shift;
    }

    /// <summary>Simulated pods do not serve TLS.</summary>
    private sealed class NoTlsProbe : ITlsProbe
    {
        public Task<string?> ThumbprintAsync(string host, int port, CancellationToken cancellationToken) =>
            Task.FromResult<string?>(null);
    }
}
