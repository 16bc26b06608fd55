using GitOpsKafka.Clients.Bus;
using GitOpsKafka.Clients.Kubernetes;
using GitOpsKafka.Clients.Kubernetes.Access;

namespace GitOpsKafka.Clients.PortForwarding;

/// <summary>Registers port forwarding with a host.</summary>
public static class PortForwardServices
{
    /// <summary>
    /// Adds the <see cref="PortForwarder"/> that the clients for Kafka, Connect, schema registries and the event topic
    /// use. It adds nothing if every connection is direct.
    /// </summary>
    public static IServiceCollection AddPortForwarding(this IServiceCollection services, PortForwardMode mode)
    {
        if (!PortForwarder.IsEnabled(mode, ClientEnvironment.Current))
            return services;
        services.AddOptions<BusOptions>().Configure<PortForwarder>((bus, forwarder) => bus.Forwarder = forwarder);
        return services.AddSingleton(provider => new PortForwarder(
            provider.GetRequiredService<KubernetesHttpApi>,
            mode,
            LocalDns.OfMachine(),
            provider.GetRequiredService<ILogger<PortForwarder>>()
        ));
    }
}
