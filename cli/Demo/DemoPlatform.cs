using GitOpsKafka.Cli.Run;
using GitOpsKafka.Cli.Run.Broker;
using GitOpsKafka.Clients.Bus;
using GitOpsKafka.Clients.Bus.Publishing;
using GitOpsKafka.Clients.Bus.Reading;
using GitOpsKafka.Reconciler.Loop;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace GitOpsKafka.Cli.Demo;

/// <summary>
/// The environment of the demo: a Git repository in a temporary folder, an in-memory broker for the event topic,
/// and the real reconciler and worker. The derived class provides Kubernetes. An instance is started once. Not
/// thread-safe.
/// </summary>
internal abstract class DemoPlatform : IAsyncDisposable
{
    private readonly EmbeddedBroker _broker;
    private IHost? _host;

    protected DemoPlatform(TimeProvider time)
    {
        Time = time;
        Folder = Directory.CreateTempSubdirectory("gitopskafka-demo-").FullName;
        Git = new DemoRepository(Path.Combine(Folder, "platform"), time);
        _broker = new EmbeddedBroker(time);
        BusOptions = _broker.CreateOptions(Path.Combine(Folder, "spool"));
    }

    public TimeProvider Time { get; }

    public DemoRepository Git { get; }

    public BusOptions BusOptions { get; }

    public abstract DemoManifests Manifests { get; }

    /// <summary>The first lines of the demo, which say what is real and what is simulated.</summary>
    public abstract string Introduction { get; }

    /// <summary>How long a step may wait for its expected result.</summary>
    public abstract TimeSpan StepTimeout { get; }

    /// <summary>
    /// The number of writes that found too few in-sync replicas, or null if the platform does not count them.
    /// </summary>
    public virtual int? UnavailableWrites => null;

    /// <summary>Whether the GitOpsKafka webhook is known to be registered with this Kubernetes cluster.</summary>
    public virtual bool HasWebhook => false;

    public IKubernetesApi Kubernetes => Services.GetRequiredService<IKubernetesApi>();

    public IKafkaAdminProvider Kafka => Services.GetRequiredService<IKafkaAdminProvider>();

    public KafkaEventPublisher Publisher => Services.GetRequiredService<KafkaEventPublisher>();

    public AuditLogReader AuditLog => Services.GetRequiredService<AuditLogReader>();

    /// <summary>A temporary folder that only this user can read. It is deleted when the demo ends.</summary>
    public string Folder { get; }

    protected bool IsStarted => _host is not null;

    protected IServiceProvider Services =>
        (_host ?? throw new InvalidOperationException("the demo was not started")).Services;

    public virtual Task StartAsync(IDemoTimeline timeline, CancellationToken cancellationToken)
    {
        var builder = Host.CreateEmptyApplicationBuilder(null);
        builder
            .Configuration.AddInMemoryCollection(AllInOne.ConfigurationOf(BusOptions))
            .AddInMemoryCollection(
                new Dictionary<string, string?>
                {
                    ["Git:Url"] = Git.Folder,
                    ["Git:PollInterval"] = "00:00:02",
                    ["Git:CacheDirectory"] = Path.Combine(Folder, "cache"),
                    ["Reconciler:ResyncInterval"] = "00:00:02",
                    ["Worker:Name"] = "demo",
                    ["Pump:RevokeTimeout"] = "00:00:01",
                }
            );
        builder.Logging.ClearProviders();
        builder.Services.AddSingleton(Time);
        Configure(builder);
        builder.Services.AddAllInOne(builder.Configuration);
        PostConfigure(builder.Services);
        _host = builder.Build();
        return _host.StartAsync(cancellationToken);
    }

    /// <summary>
    /// Commits the working tree and triggers the reconciler, as the push webhook of a Git server does.
    /// </summary>
    /// <returns>The SHA of the commit.</returns>
    public string Push(string message, string author = DemoRepository.DefaultAuthor)
    {
        var sha = Git.Commit(message, author);
        Services.GetRequiredService<WakeUpSignal>().Signal();
        return sha;
    }

    /// <summary>Performs a server-side apply as a user with kubectl.</summary>
    public abstract Task<KubeObject> ApplyAsUserAsync(
        KubeObject desired,
        ApplyOptions options,
        CancellationToken cancellationToken
    );

    /// <summary>Deletes what the demo created outside its temporary folder.</summary>
    public virtual Task CleanUpAsync(IDemoTimeline timeline) => Task.CompletedTask;

    public virtual async ValueTask DisposeAsync()
    {
        if (_host is not null)
            await _host.StopAsync(CancellationToken.None);
        _host?.Dispose();
        await _broker.DisposeAsync();
        Git.Dispose();
        Directory.Delete(Folder, recursive: true);
    }

    /// <summary>Registers the Kubernetes and Kafka clients.</summary>
    protected abstract void Configure(HostApplicationBuilder builder);

    /// <summary>Runs after the reconciler and the worker are registered, to decorate their services.</summary>
    protected virtual void PostConfigure(IServiceCollection services) { }
}
