using k8s.Models;

namespace GitOpsKafka.Tests.EndToEnd.Chaos.Faults;

/// <summary>
/// Kills a pod and deletes its PVC, as docs/guides/node-maintenance.md describes for a volume that is lost. The pod
/// returns immediately with an empty volume, so there is nothing to heal.
/// </summary>
internal sealed class LostVolume(EmptyCluster cluster, PodName pod) : IFault
{
    public FaultKind Kind => FaultKind.LostVolume;

    public string Description => $"{pod} loses its volume";

    public FaultImpact Impact { get; } = new() { Pods = [pod.Name], DestroysData = true };

    public async Task InjectAsync()
    {
        var lostVolume = await pod.GetVolumeAsync(cluster.Kubernetes);
        var lost = (await pod.FindPvcAsync(cluster.Kubernetes))!;
        await DeleteAsync($"pvc/{lost.Name()}");
        // Without this, the kubelet would stop the process gracefully, and a spool could still be drained.
        if (await cluster.Nodes.FindProcessAsync(pod.Name, CancellationToken.None) is not null)
            await cluster.Nodes.KillPodAsync(pod.Name, CancellationToken.None);
        await DeleteAsync($"pod/{pod.Name}", "--grace-period=1");
        await Eventually.TrueAsync(
            async () =>
            {
                if (await pod.FindPvcAsync(cluster.Kubernetes) is { } pvc)
                    return pvc.Uid() != lost.Uid();
                // Older StatefulSet controllers create a PVC only together with its pod.
                await DeleteAsync($"pod/{pod.Name}");
                return false;
            },
            $"{pod} to get a new PVC",
            TimeSpan.FromMinutes(3)
        );
        Assert.NotEqual(lostVolume, await pod.GetVolumeAsync(cluster.Kubernetes));
    }

    public Task HealAsync() => Task.CompletedTask;

    private Task<string> DeleteAsync(params string[] arguments) =>
        cluster.KubectlAsync([
            "delete",
            .. arguments,
            "--namespace",
            pod.Namespace,
            "--wait=false",
            "--ignore-not-found",
        ]);
}
