using System.Net;
using GitOpsKafka.Platform.Kinds.Mirrors;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Queries.Resources;
using GitOpsKafka.Simulation.Kubernetes;

namespace GitOpsKafka.Tests.Unit.Queries;

public sealed class LiveStateReaderTests
{
    [Fact]
    public async Task Kind_that_an_older_installation_lacks_has_no_resources()
    {
        var observed = await LiveStateReader.ObserveAsync(new ServerWithout(KafkaMirror.KindName), default);

        Assert.Empty(observed.Objects[MirrorKind.Instance.Type]);
    }

    [Fact]
    public Task Server_without_an_installation_is_an_error() =>
        Assert.ThrowsAsync<KubernetesApiException>(() =>
            LiveStateReader.ObserveAsync(new ServerWithout("GitSource"), default)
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
