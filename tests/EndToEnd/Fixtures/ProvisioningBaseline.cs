using System.Diagnostics;

namespace GitOpsKafka.Tests.EndToEnd.Fixtures;

/// <summary>
/// Runs the same Kafka nodes from plain StatefulSets, without GitOpsKafka, as a baseline for the provisioning time.
/// </summary>
internal static class ProvisioningBaseline
{
    private static readonly CancellationToken None = CancellationToken.None;

    /// <summary>Starts the pods, measures the time until all of them are ready, and deletes them.</summary>
    public static async Task<TimeSpan> MeasureAsync(RealPlatform platform)
    {
        var kubectl = platform.Cluster.Kubectl;
        var manifests = await File.ReadAllTextAsync(Path.Combine(AppContext.BaseDirectory, "Floor", "nodes.yaml"));
        var started = Stopwatch.GetTimestamp();
        (await kubectl.ApplyAsync(manifests, None)).EnsureSuccess();
        var duration = await new NamespacePods(platform.Kubernetes, kubectl, "floor").WaitForReadyAsync(6, started);
        // Delete the StatefulSets first, because they would recreate the pods. Then wait until everything is deleted,
        // because the cleanup would slow down the pods that are measured next.
        (
            await kubectl.RunAsync(None, "delete", "statefulsets", "--all", "--namespace", "floor", "--cascade=orphan")
        ).EnsureSuccess();
        (
            await kubectl.RunAsync(None, "delete", "pods", "--all", "--namespace", "floor", "--timeout=180s")
        ).EnsureSuccess();
        (await kubectl.RunAsync(None, "delete", "namespace", "floor", "--timeout=120s")).EnsureSuccess();
        return duration;
    }
}
