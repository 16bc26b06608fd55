using System.Net;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Ports;

namespace GitOpsKafka.Tests.Unit.Controllers.Users;

/// <summary>An API server that denies each read of a KafkaOperation. Thread-safe.</summary>
internal sealed class UnreadableRecords(IKubernetesApi inner) : DelegatingKubernetesApi(inner)
{
    public override Task<KubeObject?> GetAsync(ObjectKey key, CancellationToken cancellationToken) =>
        key.Type == ResourceType.KafkaOperations
            ? throw new KubernetesApiException(HttpStatusCode.Forbidden, "Forbidden", "kafkaoperations is forbidden")
            : base.GetAsync(key, cancellationToken);
}
