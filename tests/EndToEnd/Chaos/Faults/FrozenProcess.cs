using k8s;

namespace GitOpsKafka.Tests.EndToEnd.Chaos.Faults;

/// <summary>
/// Stops a reconciler or a worker with SIGSTOP until its Lease and its session in the consumer group have expired. If
/// the fault lasts about ten seconds longer, the liveness probe fails, and the kubelet terminates the process.
/// </summary>
internal sealed class FrozenProcess(EmptyCluster cluster, PodName pod) : IFault
{
    /// <summary>Longer than the default Lease of 15 seconds and the default session of 10 seconds.</summary>
    private static readonly TimeSpan MinFreezeTime = TimeSpan.FromSeconds(16);

    private int? _process;

    public FaultKind Kind => FaultKind.FrozenProcess;

    public string Description => $"{pod} is frozen past its Lease";

    public FaultImpact Impact { get; } = new() { Pods = [pod.Name] };

    public async Task InjectAsync()
    {
        await Eventually.TrueAsync(
            async () => (_process = await cluster.Nodes.FindProcessAsync(pod.Name, CancellationToken.None)) is not null,
            $"{pod} to run",
            TimeSpan.FromMinutes(5)
        );
        await cluster.Nodes.FreezePodAsync(pod.Name, CancellationToken.None);
        await Task.Delay(MinFreezeTime);
        Assert.True(IsFrozen(), $"{pod} did not stay frozen.");
        await Eventually.TrueAsync(async () => !await HoldsLeaseAsync(), $"the Lease of {pod} to expire");
    }

    public async Task HealAsync()
    {
        if (IsFrozen())
            await cluster.Nodes.ThawPodAsync(pod.Name, CancellationToken.None);
    }

    private bool IsFrozen()
    {
        try
        {
            return _process is { } id && File.ReadLines($"/proc/{id}/status").Contains("State:\tT (stopped)");
        }
        catch (IOException)
        {
            // The kubelet has killed the process.
            return false;
        }
    }

    /// <summary>Waits for the standby as well, which takes over up to four seconds after the Lease expires.</summary>
    private async Task<bool> HoldsLeaseAsync() =>
        (await cluster.Kubernetes.CoordinationV1.ListNamespacedLeaseAsync(pod.Namespace)).Items.Any(lease =>
            lease.Spec is { RenewTime: { } renewedAt, LeaseDurationSeconds: { } seconds }
            && lease.Spec.HolderIdentity == pod.Name
            && DateTime.UtcNow < renewedAt.ToUniversalTime().AddSeconds(seconds + 6)
        );
}
