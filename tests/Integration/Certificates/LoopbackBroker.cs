using GitOpsKafka.Worker.Clusters.Certificates;

namespace GitOpsKafka.Tests.Integration.Certificates;

/// <summary>
/// Routes every admin request and TLS probe for a cluster to one broker on loopback, regardless of the host name and
/// broker id.
/// </summary>
internal sealed class LoopbackBroker(IKafkaAdmin admin, int nodeId)
    : DelegatingKafkaAdmin,
        IKafkaAdminProvider,
        ITlsProbe
{
    private readonly TlsProbe _probe = new(TimeProvider.System, TimeSpan.FromSeconds(5));

    public int Reloads { get; private set; }

    public IKafkaAdmin For(ResourceKey cluster) => this;

    public Task<string?> ThumbprintAsync(string host, int port, CancellationToken cancellationToken) =>
        _probe.ThumbprintAsync("127.0.0.1", port, cancellationToken);

    public override Task ReloadCertificatesAsync(int broker, string listener, CancellationToken cancellationToken)
    {
        Reloads++;
        return admin.ReloadCertificatesAsync(nodeId, listener, cancellationToken);
    }

    protected override Task<T> CallAsync<T>(
        KafkaCall call,
        Func<IKafkaAdmin, Task<T>> invoke,
        CancellationToken cancellationToken
    ) => invoke(admin);
}
