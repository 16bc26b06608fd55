using GitOpsKafka.Adapters.Kafka;
using GitOpsKafka.Adapters.Kafka.Admin;
using GitOpsKafka.Adapters.PortForwarding;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Resources;
using Microsoft.Extensions.Options;

namespace GitOpsKafka.Adapters.Canary;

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
