using GitOpsKafka.Core.Canary;
using GitOpsKafka.Tests.Support.Histories;

namespace GitOpsKafka.Tests.Support.Generated.Platform;

/// <summary>Creates the canary's clients. That of an external cluster follows its live address.</summary>
internal sealed class SimulatedCanaries(SimulationEnvironment environment, SimulatedServers servers)
    : ICanaryClientFactory
{
    private readonly ICanaryClientFactory _clients = environment.Kafka;

    public ICanaryClient Create(ResourceKey cluster) =>
        ServerPolicy.IsExternal(cluster) ? new ExternalClient(() => Reach(cluster)) : _clients.Create(cluster);

    private ICanaryClient Reach(ResourceKey cluster)
    {
        var live = environment.Kubernetes.Store.Find(ResourceKinds.ObjectOf(cluster))?.Object;
        var addresses = live?.At("spec", "connection", "bootstrapServers")?.GetString() ?? "";
        return servers.FindKafkaHost(addresses) is { } host
            ? _clients.Create(SimulatedServers.KeyOfKafkaAt(host))
            : throw new ServerApiException(isRejection: false, $"connect to {addresses}: no response");
    }

    private sealed class ExternalClient(Func<ICanaryClient> reach) : ICanaryClient
    {
        public Task RefreshEndpointAsync(CancellationToken cancellationToken) => Task.CompletedTask;

        public async Task<CanaryMetadata> DescribeAsync(BrokerView? broker, CancellationToken cancellationToken) =>
            await reach().DescribeAsync(broker, cancellationToken);

        public async Task<long> ProduceAsync(
            CanaryPartition partition,
            string value,
            CancellationToken cancellationToken
        ) => await reach().ProduceAsync(partition, value, cancellationToken);

        public async Task<CanaryFetch> FetchAsync(
            CanaryPartition partition,
            long offset,
            CancellationToken cancellationToken
        ) => await reach().FetchAsync(partition, offset, cancellationToken);

        public void Dispose() { }
    }
}
