using k8s;
using k8s.Models;

namespace GitOpsKafka.Tests.EndToEnd.Chaos.Faults;

/// <summary>A Kubernetes node as the target of a fault. Immutable.</summary>
/// <param name="Number">The number of the node, starting at 1.</param>
internal sealed record Machine(int Number)
{
    public string Name => $"node{Number}";

    /// <summary>Returns the impact of a fault that takes down all pods of the node.</summary>
    public async Task<FaultImpact> GetImpactAsync(IKubernetes kubernetes)
    {
        var pods = await kubernetes.CoreV1.ListPodForAllNamespacesAsync(fieldSelector: $"spec.nodeName={Name}");
        return new FaultImpact { Node = Name, Pods = [.. pods.Items.Select(pod => pod.Name())] };
    }

    /// <summary>Waits until Kubernetes reports that the kubelet no longer responds.</summary>
    public Task WaitUntilUnreachableAsync(IKubernetes kubernetes) =>
        Eventually.TrueAsync(
            async () =>
                (await kubernetes.CoreV1.ReadNodeAsync(Name)).Status.Conditions.Any(condition =>
                    condition is { Type: "Ready", Status: "Unknown" }
                ),
            $"{Name} to become unreachable"
        );

    public override string ToString() => Name;
}
