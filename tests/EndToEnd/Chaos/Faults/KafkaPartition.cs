namespace GitOpsKafka.Tests.EndToEnd.Chaos.Faults;

/// <summary>
/// Cuts a reconciler or a worker off from all Kafka clusters, including the event cluster. It still reaches the API
/// server and Git, so it keeps its Lease.
/// </summary>
internal sealed class KafkaPartition(EmptyCluster cluster, PodName pod) : IFault
{
    public FaultKind Kind => FaultKind.NetworkPartition;

    public string Description => $"{pod} is cut off from Kafka";

    public FaultImpact Impact { get; } = new() { Pods = [pod.Name] };

    public async Task InjectAsync()
    {
        var address = await Eventually.GetAsync(
            async () => (await pod.FindAsync(cluster.Kubernetes))?.Status.PodIP,
            $"{pod} to have an address"
        );
        await ClusterFirewall.CutPodAsync(address, CancellationToken.None);
        // An idle reconciler contacts Kafka only when it checks for drift.
        await Eventually.TrueAsync(
            async () => await ClusterFirewall.CountDroppedAsync(CancellationToken.None) > 0,
            $"packets of {pod} to be dropped",
            TimeSpan.FromMinutes(3)
        );
    }

    public Task HealAsync() => ClusterFirewall.HealAsync(CancellationToken.None);
}
