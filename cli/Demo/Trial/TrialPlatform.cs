using GitOpsKafka.Cli.Demo.Serving;
using GitOpsKafka.Clients.Git;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Rendering;
using GitOpsKafka.Reconciler.Git;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.Hosting;

namespace GitOpsKafka.Cli.Demo.Trial;

/// <summary>The platform of <c>demo --serve --repository</c>, which tracks the user's repository.</summary>
internal sealed class TrialPlatform : ServedPlatform
{
    private static readonly TimeSpan RackTimeout = TimeSpan.FromSeconds(30);

    private readonly TrialRepository _repository;

    public TrialPlatform(TrialRepository repository, TimeProvider time)
        : base(time, partitionBytes: 1 << 20)
    {
        _repository = repository;
        Snapshots = repository.UncommittedFolder is { } folder ? new FolderSnapshots(folder, Git.Folder, time) : null;
        Nodes.DelayLogRecovery(IsWaitingForRack);
        // The plugins in the user's images are unknown.
        Connects.ListsPlugins = false;
    }

    /// <summary>Null if the reconciler reads the user's own commits.</summary>
    public FolderSnapshots? Snapshots { get; }

    public override string Introduction =>
        "This is a simulation. The reconciler, the webhook and the worker are real, but Kubernetes and Kafka are not.\n"
        + "The demo never writes to your repository, and contacts no server that a manifest names.";

    protected override void Configure(HostApplicationBuilder builder)
    {
        base.Configure(builder);
        builder.Configuration.AddInMemoryCollection(_repository.Configuration);
        // Simulated nodes start within a second, so the health conditions would otherwise lag far behind Ready.
        builder.Configuration["HealthChecks:Interval"] = "00:00:01";
        builder.Configuration["Certificates:Interval"] = "00:00:05";
        if (Snapshots is not null)
            builder.Configuration["Git:Url"] = Git.Folder;
        builder.Services.PostConfigure<GitSourceOptions>(git =>
            git.FollowsCheckout = GitUrl.Parse(git.Url).Transport is GitTransport.Local
        );
    }

    /// <summary>A real broker does not start before the worker has set its rack.</summary>
    private bool IsWaitingForRack(KubeObject pod)
    {
        var type = ResourceKinds.Get(KafkaCluster.KindName).Type;
        var cluster = new ObjectKey(type, pod.Key.Namespace, pod.Label(MetadataKeys.Cluster) ?? "");
        return pod.Label(MetadataKeys.Role) is "broker" or "combined"
            && pod.Annotation(NodeRuntimeAnnotations.Rack) is null
            && Simulated.Store.Find(cluster)?.Object.At("spec", "rack") is not null
            && Time.GetUtcNow() - pod.At("metadata", "creationTimestamp")?.GetDateTimeOffset() < RackTimeout;
    }
}
