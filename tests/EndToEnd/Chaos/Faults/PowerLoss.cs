namespace GitOpsKafka.Tests.EndToEnd.Chaos.Faults;

/// <summary>Powers a machine off, which kills its kubelet and its pods without warning. Its volumes survive.</summary>
internal sealed class PowerLoss(EmptyCluster cluster, Machine machine) : IFault
{
    public FaultKind Kind => FaultKind.PowerLoss;

    public string Description => $"{machine} loses power";

    public FaultImpact Impact { get; private set; } = new() { Node = machine.Name };

    public async Task InjectAsync()
    {
        await cluster.Nodes.PowerOffNodeAsync(machine.Number, CancellationToken.None);
        Impact = await machine.GetImpactAsync(cluster.Kubernetes);
        await machine.WaitUntilUnreachableAsync(cluster.Kubernetes);
    }

    public Task HealAsync() => cluster.Nodes.PowerOnNodeAsync(machine.Number, CancellationToken.None);
}
