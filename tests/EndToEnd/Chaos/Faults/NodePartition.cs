namespace GitOpsKafka.Tests.EndToEnd.Chaos.Faults;

/// <summary>
/// Cuts the pods of a machine off from all other pods. Kubernetes and the clients still reach them, so they stay ready,
/// and a broker among them keeps accepting requests for the partitions that it no longer leads.
/// </summary>
internal sealed class NodePartition(EmptyCluster cluster, Machine machine) : IFault
{
    public FaultKind Kind => FaultKind.NetworkPartition;

    public string Description => $"{machine} is cut off from the other nodes";

    public FaultImpact Impact { get; private set; } = new() { Node = machine.Name };

    public async Task InjectAsync()
    {
        await ClusterFirewall.CutNodeAsync(machine.Number, CancellationToken.None);
        Impact = await machine.GetImpactAsync(cluster.Kubernetes);
        await Eventually.TrueAsync(
            async () => await ClusterFirewall.CountDroppedAsync(CancellationToken.None) > 0,
            $"packets of {machine} to be dropped"
        );
    }

    public Task HealAsync() => ClusterFirewall.HealAsync(CancellationToken.None);
}
