using System.Net;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Queries.Resources;
using GitOpsKafka.Simulation.Kubernetes;

namespace GitOpsKafka.Tests.Unit.Queries;

public sealed class LiveStateReaderTests
{
    [Theory]
    [InlineData("GitSource")]
    [InlineData("KafkaMirror")]
    [InlineData("KafkaOperation")]
    public Task Kind_that_cannot_be_listed_is_an_error(string kind) =>
        Assert.ThrowsAsync<KubernetesApiException>(() =>
            LiveStateReader.ObserveAsync(new ServerWithout(kind), default)
        );

    private sealed class ServerWithout(string kind)
        : DelegatingKubernetesApi(new SimulatedKubernetes(TimeProvider.System, new Random(1)))
    {
        public override Task<ObjectList> ListAsync(
            ResourceType type,
            string? @namespace,
            string? labelSelector,
            CancellationToken cancellationToken
        ) =>
            type.Kind == kind
                ? throw new KubernetesApiException(HttpStatusCode.NotFound, "NotFound", "no such resource")
                : base.ListAsync(type, @namespace, labelSelector, cancellationToken);
    }
}
