using GitOpsKafka.Cli.Demo.Prerequisites;
using GitOpsKafka.Cli.Simulation.Backups;
using GitOpsKafka.Clients.Kubernetes.Watching;
using GitOpsKafka.Queries;
using GitOpsKafka.Queries.Audit;
using GitOpsKafka.Queries.History;
using GitOpsKafka.Queries.Sources;
using GitOpsKafka.Reconciler.Sources;
using GitOpsKafka.Webhook.Serving;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.Hosting;

namespace GitOpsKafka.Cli.Demo.Serving;

/// <summary>
/// The embedded platform of <c>demo --serve</c>, to which a user can apply any manifest. It replaces every client of
/// the reconciler and the worker, so that they contact no server that a manifest names.
/// </summary>
internal abstract class ServedPlatform : EmbeddedPlatform
{
    private const string InstallationNamespace = ResourceLocator.InstallationNamespace;

    /// <summary>Bounds the memory of a demo that runs for days.</summary>
    private const int MaxIndexedEvents = 50_000;

    private IDemoTimeline? _timeline;

    protected ServedPlatform(TimeProvider time, long partitionBytes)
        : base(time, partitionBytes)
    {
        Backups = new SimulatedBackups(Simulated, time);
        Supplier = new PrerequisiteSupplier(Simulated, time);
    }

    public SimulatedBackups Backups { get; }

    public PrerequisiteSupplier Supplier { get; }

    public DemoSource Source => (DemoSource)Services.GetRequiredService<IDesiredSource>();

    public override async Task StartAsync(IDemoTimeline timeline, CancellationToken cancellationToken)
    {
        _timeline = timeline;
        Supplier.SupplyNamespace("default");
        Supplier.SupplyNamespace(InstallationNamespace);
        var labels = new JsonObject { [MetadataKeys.Cluster] = RepositoryConfigMap.ClusterLabel };
        var repository = DemoManifests.CreateObject(RepositoryConfigMap.KeyIn(InstallationNamespace), labels: labels);
        await Simulated.CreateAsync(repository, cancellationToken);
        await base.StartAsync(timeline, cancellationToken);
    }

    /// <summary>Adds defaults, related resources, previews and the audit log to admission, after the start.</summary>
    public void UseCompleteWebhook() => DemoWebhook.Register(Simulated, Services, resource => Supply([resource]));

    /// <summary>Registers the data sources of the console. The console shares the worker's watch caches.</summary>
    public void AddConsoleSources(IServiceCollection services)
    {
        var topic = new EventTopicTarget(BusOptions.BootstrapServers, BusOptions.Topic, BusOptions.Kafka);
        services.AddSingleton(DemoConsole.Notice);
        services.AddSingleton(Time);
        services.AddSingleton(Kubernetes);
        services.AddSingleton(Kafka);
        services.AddSingleton(Services.GetRequiredService<WatchCaches>());
        services.AddAuditIndex(_ => new AuditIndexOptions
        {
            FindTopicAsync = _ => Task.FromResult(topic),
            ReadCheckpointAsync = token => CheckpointEvidence.ReadAsync(Kubernetes, InstallationNamespace, token),
            ScratchDirectory = Folder,
            MaxEvents = MaxIndexedEvents,
        });
    }

    protected override void Configure(HostApplicationBuilder builder)
    {
        base.Configure(builder);
        builder.Configuration.AddInMemoryCollection([
            new("EventCluster:Namespace", InstallationNamespace),
            new("Worker:Image", "gitopskafka:demo"),
        ]);
        builder.Services.AddSingleton<IBackupApi>(Backups).AddSingleton(SourceRestriction.Demo);
    }

    protected override void PostConfigure(IServiceCollection services) =>
        services
            .Decorate<IDesiredSource, TimeProvider>((source, _) => new DemoSource(source, Supply))
            .AddSingleton<AdmissionAuditQueue>()
            .AddHostedService(provider => provider.GetRequiredService<AdmissionAuditQueue>());

    private void Supply(IReadOnlyCollection<Resource> resources)
    {
        foreach (var key in Supplier.Supply(resources))
        {
            var name = $"{key.Namespace}/{key.Name}".TrimStart('/');
            _timeline?.Write($"  The demo supplied {key.Type.Kind} {name}.", StatusLevel.Inactive);
        }
    }
}
