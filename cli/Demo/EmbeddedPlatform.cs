using GitOpsKafka.Cli.Simulation.Connect;
using GitOpsKafka.Cli.Simulation.Kafka;
using GitOpsKafka.Cli.Simulation.Kubernetes;
using GitOpsKafka.Cli.Simulation.Nodes;
using GitOpsKafka.Clients.Kubernetes.Watching;
using GitOpsKafka.Webhook.Admission;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace GitOpsKafka.Cli.Demo;

/// <summary>Runs the demo on in-memory Kubernetes and Kafka, with the real webhook code for admission.</summary>
internal class EmbeddedPlatform : DemoPlatform
{
    /// <summary>Fast enough for a short demo, and slow enough to show the order of the steps.</summary>
    private static readonly NodeTiming Timing = new(
        TimeSpan.FromMilliseconds(400),
        TimeSpan.FromMilliseconds(150),
        TimeSpan.FromMilliseconds(100)
    );

    private readonly CancellationTokenSource _stop = new();
    private readonly Task _nodes;

    /// <param name="partitionBytes">The size of the smallest partitions, on which the time of a move depends.</param>
    public EmbeddedPlatform(TimeProvider time, long partitionBytes = 1 << 20)
        : base(time)
    {
        Simulated = new SimulatedKubernetes(
            time,
            new Random(1),
            new SimulatedKubernetesOptions { BookmarkInterval = TimeSpan.FromSeconds(10) }
        );
        SimulatedKafka = new SimulatedKafka(
            Simulated,
            time,
            TimeSpan.FromMilliseconds(150),
            partitionBytes: partitionBytes
        );
        Connects = new SimulatedConnects(Simulated);
        var reviewer = new AdmissionReviewer(static () => NoRelatedResources.Instance, UpdatePreview.None, time);
        Simulated.UseAdmission(review => reviewer.Review(new(review)).Body.ToArray());
        Nodes = new SimulatedNodes(Simulated, time, new Random(2), Timing);
        _nodes = Nodes.RunAsync(_stop.Token);
    }

    public SimulatedKubernetes Simulated { get; }

    public SimulatedKafka SimulatedKafka { get; }

    public SimulatedConnects Connects { get; }

    public override DemoManifests Manifests => DemoManifests.Embedded;

    public override string Introduction =>
        "This demo runs GitOpsKafka with a temporary Git repository. Kubernetes and Kafka are simulated in memory.\n"
        + "Lines with $ show what a user would type. Lines with a time are events from the audit log.";

    public override TimeSpan StepTimeout => TimeSpan.FromSeconds(60);

    public override int? UnavailableWrites => SimulatedKafka.UnavailableWrites;

    public override bool HasWebhook => true;

    protected SimulatedNodes Nodes { get; }

    public override Task<KubeObject> ApplyAsUserAsync(
        KubeObject desired,
        ApplyOptions options,
        CancellationToken cancellationToken
    ) => Simulated.ApplyAsync(desired, options, SimulatedUser.Person, cancellationToken);

    public override async ValueTask DisposeAsync()
    {
        await base.DisposeAsync();
        await _stop.CancelAsync();
        await _nodes;
        _stop.Dispose();
    }

    protected override void Configure(HostApplicationBuilder builder)
    {
        var certificates = new ServedCertificates(Simulated);
        builder
            .Services.AddSingleton<IKubernetesApi>(Simulated)
            .AddSingleton<ITlsProbe>(certificates)
            .AddSingleton<IKafkaAdminProvider>(new DemoKafka(Simulated, SimulatedKafka, certificates))
            .AddSingleton<ICanaryClientFactory>(SimulatedKafka)
            .AddSingleton<IConnectApiProvider>(Connects)
            .AddSingleton(provider => new WatchCaches(
                Simulated,
                null,
                Time,
                new Random(3),
                provider.GetRequiredService<ILoggerFactory>()
            ));
    }
}
