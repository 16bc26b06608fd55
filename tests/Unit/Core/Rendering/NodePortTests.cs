using GitOpsKafka.Core.Kinds.Clusters.Listeners;
using GitOpsKafka.Tests.Support.Rendering;

namespace GitOpsKafka.Tests.Unit.Core.Rendering;

public sealed class NodePortTests
{
    /// <summary>
    /// Clients and firewalls depend on the node ports, so a recreated Service must get the same port.
    /// </summary>
    [Fact]
    public void Services_use_the_configured_node_ports()
    {
        var external = Clusters.External();
        var listener = new Listener
        {
            Name = "node",
            Port = 9094,
            Type = ListenerType.NodePort,
            External = new ExternalAccess { NodePort = 32_000, BrokerNodePort = 32_100 },
        };

        var services = Clusters
            .Render(external with { Spec = external.Spec with { Listeners = [listener] } })
            .Where(rendered =>
                rendered.Key.Type == ResourceType.Services
                && rendered.Key.Name.StartsWith("orders-node-", StringComparison.Ordinal)
            )
            .ToDictionary(
                rendered => rendered.Key.Name,
                rendered => rendered.At("spec", "ports")!.Value[0].GetProperty("nodePort").GetInt32()
            );

        Assert.Equal(
            [32_100, 32_101, 32_102, 32_000],
            new[] { "orders-node-0", "orders-node-1", "orders-node-2", "orders-node-bootstrap" }.Select(name =>
                services[name]
            )
        );
        Assert.Equal(4, services.Count);
    }
}
