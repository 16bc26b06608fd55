using GitOpsKafka.Cli.Simulation.Kubernetes;
using GitOpsKafka.Cli.Simulation.Nodes;
using GitOpsKafka.Core.Kinds.Connect.Rendering;

namespace GitOpsKafka.Cli.Simulation.Connect;

/// <summary>
/// Simulates the Connect workers in the pods of a simulated Kubernetes cluster. A group responds while one of its pods
/// is Ready, and always if it is external. It never loses its connectors. Thread-safe.
/// </summary>
public sealed class SimulatedConnects(SimulatedKubernetes api) : IConnectApiProvider
{
    private readonly Lock _lock = new();
    private readonly Dictionary<ResourceKey, SimulatedConnect> _groups = [];

    /// <summary>Whether the workers report a plugin. If not, the rules accept every connector class.</summary>
    internal bool ListsPlugins { get; set; } = true;

    public IConnectApi For(ResourceKey connect) => Group(connect);

    /// <summary>
    /// Returns the simulated group, through which tests inject failures that the REST API cannot cause.
    /// </summary>
    public SimulatedConnect Group(ResourceKey connect)
    {
        lock (_lock)
        {
            if (!_groups.TryGetValue(connect, out var group))
                _groups[connect] = group = new SimulatedConnect(connect, () => IsUp(connect))
                {
                    ListsPlugins = ListsPlugins,
                };
            return group;
        }
    }

    private bool IsUp(ResourceKey connect) =>
        ServerPolicy.IsExternal(connect)
        || api.Store.List(ResourceType.Pods, connect.Namespace)
            .Items.Any(pod =>
                pod.Label(MetadataKeys.Cluster) == ConnectRenderer.LabelOf(connect.Name) && Pods.IsReady(pod)
            );
}
