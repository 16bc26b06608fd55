using GitOpsKafka.Clients.Kafka;
using GitOpsKafka.Clients.Kafka.Admin;
using GitOpsKafka.Clients.PortForwarding;

namespace GitOpsKafka.Clients.Canary;

/// <summary>Creates canary clients that reach a cluster in the same way as its admin client. Thread-safe.</summary>
/// <param name="forwarder">Null if every broker is reached directly.</param>
public sealed class CanaryClientFactory(
    IKubernetesApi kubernetes,
    IOptions<KafkaAdminOptions> options,
    TimeProvider time,
    PortForwarder? forwarder = null
) : ICanaryClientFactory
{
    private readonly KafkaEndpointResolver _endpoints = new(kubernetes, options.Value);

    public ICanaryClient Create(ResourceKey cluster) =>
        new CanaryClient(
            cancellationToken => _endpoints.ResolveAsync(cluster, cancellationToken),
            options.Value.CredentialsInterval,
            time,
            forwarder
        );
}
