namespace GitOpsKafka.Tests.EndToEnd.Chaos.Faults;

/// <summary>
/// Cuts a machine off from the API server. Kubernetes reports its pods as not ready and removes them from their
/// Services, while its Kafka nodes keep working. That is why the impact lists no pods.
/// </summary>
internal sealed class ApiServerPartition(EmptyCluster cluster, Machine machine) : IFault
{
    public FaultKind Kind => FaultKind.NetworkPartition;

    public string Description => $"{machine} is cut off from the API server";

    public FaultImpact Impact { get; } = new() { Node = machine.Name };

    public async Task InjectAsync()
    {
        var apiServer = cluster.Nodes.ControlPlane.Server;
        await ClusterFirewall.CutApiServerAsync(machine.Number, apiServer, CancellationToken.None);
        await machine.WaitUntilUnreachableAsync(cluster.Kubernetes);
    }

    public Task HealAsync() => ClusterFirewall.HealAsync(CancellationToken.None);
}
