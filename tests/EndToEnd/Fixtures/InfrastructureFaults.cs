using k8s;

namespace GitOpsKafka.Tests.EndToEnd.Fixtures;

/// <summary>
/// Takes down parts of the test infrastructure that GitOpsKafka depends on, and restores them afterward.
/// </summary>
internal sealed class InfrastructureFaults(RealPlatform platform)
{
    private static readonly CancellationToken None = CancellationToken.None;

    /// <summary>
    /// Powers a node off until Kubernetes reports it as unreachable. Returns when the node is Ready again.
    /// </summary>
    /// <param name="number">The number of the node, starting at 1.</param>
    public async Task PowerCycleNodeAsync(int number)
    {
        try
        {
            await platform.Cluster.PowerOffNodeAsync(number, None);
            await Eventually.TrueAsync(
                async () =>
                    (await platform.Kubernetes.CoreV1.ReadNodeAsync($"node{number}")).Status.Conditions.Any(condition =>
                        condition is { Type: "Ready", Status: "Unknown" }
                    ),
                $"node{number} to become unreachable"
            );
        }
        finally
        {
            await platform.Cluster.PowerOnNodeAsync(number, None);
        }
    }

    /// <summary>Kills the broker that hosts the event topic. Returns when the broker serves requests again.</summary>
    public async Task InterruptEventBrokerAsync(TimeSpan duration)
    {
        await platform.EventBroker.KillAsync();
        await Task.Delay(duration);
        await platform.EventBroker.StartAsync(None);
    }
}
