using System.Globalization;

namespace GitOpsKafka.TestCluster;

/// <summary>
/// Partitions the network of the local nodes with <c>tests/cluster/firewall</c>. A new partition replaces the previous
/// one. Processes of this machine still reach all pods.
/// </summary>
public static class ClusterFirewall
{
    /// <summary>Cuts the pods of a node off from the pods of the other nodes. Nodes are numbered from 1.</summary>
    public static Task CutNodeAsync(int node, CancellationToken cancellationToken) =>
        RunAsync(cancellationToken, "cut-node", Format(node));

    /// <summary>Cuts the kubelet and the pods of a node off from the API server.</summary>
    public static Task CutApiServerAsync(int node, Uri apiServer, CancellationToken cancellationToken) =>
        RunAsync(cancellationToken, "cut-api", Format(node), Format(apiServer.Port));

    /// <summary>Cuts the pod that has this IP address off from all other pods.</summary>
    public static Task CutPodAsync(string address, CancellationToken cancellationToken) =>
        RunAsync(cancellationToken, "cut-pod", address);

    /// <summary>Returns the number of packets that the latest partition has dropped.</summary>
    public static async Task<long> CountDroppedAsync(CancellationToken cancellationToken) =>
        long.Parse(await RunAsync(cancellationToken, "dropped"), CultureInfo.InvariantCulture);

    /// <summary>Ends the partition, if there is one.</summary>
    public static Task HealAsync(CancellationToken cancellationToken) => RunAsync(cancellationToken, "heal");

    private static string Format(int number) => number.ToString(CultureInfo.InvariantCulture);

    private static async Task<string> RunAsync(CancellationToken cancellationToken, params string[] arguments) =>
        (await ToolRun.RunAsync(TestDependencies.GetScriptPath("firewall"), arguments, cancellationToken))
            .EnsureSuccess()
            .Output;
}
