using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Healing;
using GitOpsKafka.Core.Kinds.Clusters.Rolling;
using GitOpsKafka.Worker.Clusters;
using Microsoft.Extensions.Logging.Abstractions;

namespace GitOpsKafka.Cli.Clusters;

/// <summary>Runs the worker's safety checks for <c>replace --dry-run</c>. Thread-safe.</summary>
internal sealed class ReplacementPreview(IKubernetesApi api, IKafkaAdminProvider kafka, TimeProvider time)
{
    private readonly ClusterReader _reader = new(api, kafka, time, NullLogger<ClusterReader>.Instance);

    /// <summary>Returns a sentence that says whether the node can be replaced now, or why that is unknown.</summary>
    public async Task<string> DescribeAsync(KubeObject live, NodeObjects node, CancellationToken cancellationToken)
    {
        try
        {
            var observed = await _reader.ObserveClusterAsync(live.Key, cancellationToken);
            var health = await _reader.QueryHealthAsync(ReadableClusters.Read(live), observed, cancellationToken);
            var known = new Observed<KafkaHealthView>.Known(health);
            return NodeShutdown.Replacing(node, live, observed).FindObstacle(node.Name, known) is { } obstacle
                ? $"The replacement is not safe now, so it would wait for {obstacle}."
                : "The other nodes have all its data now.";
        }
        catch (Exception failure) when (failure is ServerApiException or KubernetesApiException)
        {
            return $"Could not check whether the other nodes have all its data: {failure.Message}";
        }
    }
}
