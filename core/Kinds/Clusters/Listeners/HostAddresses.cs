using System.ComponentModel;
using GitOpsKafka.Core.Kinds.Clusters.Nodes;
using GitOpsKafka.Core.Kinds.Clusters.Rendering;
using GitOpsKafka.Core.Kinds.Clusters.Topology;

namespace GitOpsKafka.Core.Kinds.Clusters.Listeners;

/// <summary>
/// The addresses of the Kubernetes node that runs one broker. Only the worker may read Nodes, but every process that
/// plans needs the addresses for node ports. Immutable.
/// </summary>
public sealed record HostAddresses
{
    public const string Field = "hostAddresses";

    [Description("UID of the broker's pod.")]
    public string PodUid { get; init; } = "";

    [Description("The first address of each type, such as ExternalIP. Absent if the Kubernetes node has none.")]
    public IReadOnlyDictionary<string, string>? Addresses { get; init; }

    /// <param name="node">The Kubernetes node; null if it no longer exists.</param>
    public static HostAddresses Of(string podUid, KubeObject? node)
    {
        var addresses = new Dictionary<string, string>(StringComparer.Ordinal);
        foreach (var entry in (node?.Status.Field("addresses")).Items())
            addresses.TryAdd(entry.Text("type") ?? "", entry.Text("address") ?? "");
        return new HostAddresses { PodUid = podUid, Addresses = addresses.Count == 0 ? null : addresses };
    }

    public static bool AreNeededBy(KafkaCluster cluster) =>
        cluster.Spec.Listeners.Any(listener => listener?.Type is ListenerType.NodePort);

    /// <summary>Returns the pods that need an entry in the status, also while their StatefulSet is recreated.</summary>
    public static IEnumerable<PodView> PodsOf(KafkaCluster cluster, ObservedState observed) =>
        from role in new ClusterIdentity(ClusterLayout.AddPoolsTo(cluster, observed), "").BrokerRoles
        where AreNeededBy(cluster)
        from pod in PodView.FindByRole(role, observed)
        where pod is { NodeName: not null, HostAddress: not null }
        orderby pod.NodeId
        select pod;

    /// <returns>Null if the live status has no entry for the pod.</returns>
    public static HostAddresses? Find(KafkaCluster cluster, string podUid, ObservedState observed) =>
        cluster.FindLiveStatusIn(observed)?.HostAddresses?.FirstOrDefault(entry => entry.PodUid == podUid);

    /// <summary>Returns the address of the type that the listener requests, or null if the node has none.</summary>
    internal string? For(ListenerView listener) =>
        Addresses?.GetValueOrDefault($"{listener.Spec.External?.AddressType ?? NodeAddressType.ExternalIP}");
}
