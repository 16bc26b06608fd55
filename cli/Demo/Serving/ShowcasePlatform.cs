using GitOpsKafka.Core.Kinds.Clusters.Rendering;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.Hosting;

namespace GitOpsKafka.Cli.Demo.Serving;

/// <summary>The platform of <c>demo --serve</c> with the built-in manifests.</summary>
internal sealed class ShowcasePlatform : ServedPlatform
{
    /// <summary>Long enough for a person to see each step of a rolling restart.</summary>
    private static readonly TimeSpan BrokerRecoveryTime = TimeSpan.FromSeconds(7);

    private volatile bool _isPaced;

    public ShowcasePlatform(TimeProvider time)
        : base(time, partitionBytes: 192L << 20)
    {
        Nodes.DelayLogRecovery(IsRecovering);
    }

    public override string Introduction =>
        "This demo runs GitOpsKafka with a temporary Git repository. Kubernetes, Kafka and its clients are simulated\n"
        + "in memory, and the SLA history before the start is generated.";

    /// <summary>Makes brokers start slowly from now on. Before this call, they start as fast as possible.</summary>
    public void SlowDownBrokers() => _isPaced = true;

    /// <summary>Changes the retention of a topic as a user does with <c>kubectl edit</c>.</summary>
    public Task EditRetentionAsync(ObjectKey topic, TimeSpan retention, CancellationToken cancellationToken)
    {
        var config = new JsonObject { ["retention.ms"] = (long)retention.TotalMilliseconds };
        var patch = new JsonObject { ["spec"] = new JsonObject { ["config"] = config } };
        return Simulated.PatchAsync(topic, patch, "kubectl-edit", cancellationToken);
    }

    protected override void Configure(HostApplicationBuilder builder)
    {
        base.Configure(builder);
        builder.Configuration.AddInMemoryCollection(
            new Dictionary<string, string?>(StringComparer.Ordinal)
            {
                ["Git:Name"] = "platform",
                ["Git:PollInterval"] = "00:00:01",
                ["Reconciler:ResyncInterval"] = "00:00:10",
            }
        );
    }

    private bool IsRecovering(KubeObject pod)
    {
        if (pod.Label(MetadataKeys.Role) != "broker")
            return false;
        var age = Time.GetUtcNow() - pod.At("metadata", "creationTimestamp")?.GetDateTimeOffset();
        // Like a real broker, it waits for its rack. A cluster that the user adds may have no racks.
        var lacksRack = pod.Annotation(NodeRuntimeAnnotations.Rack) is null;
        return (_isPaced || lacksRack) && age < BrokerRecoveryTime;
    }
}
