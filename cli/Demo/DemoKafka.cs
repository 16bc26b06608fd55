using System.Buffers.Text;
using System.Security.Cryptography;
using GitOpsKafka.Cli.Simulation.Kafka;
using GitOpsKafka.Cli.Simulation.Kubernetes;
using GitOpsKafka.Core.Kinds.ExternalClusters;

namespace GitOpsKafka.Cli.Demo;

/// <summary>
/// Provides the simulated Kafka clusters to the reconciler and the worker. An empty cluster stands in for each external
/// one, and brokers reload their certificates. Thread-safe.
/// </summary>
internal sealed class DemoKafka(SimulatedKubernetes kubernetes, SimulatedKafka kafka, ServedCertificates certificates)
    : IKafkaAdminProvider
{
    private readonly Lock _lock = new();

    public IKafkaAdmin For(ResourceKey cluster)
    {
        if (cluster.Kind == ExternalKafkaCluster.KindName)
            StartStandIn(cluster);
        return new ReloadingAdmin(kafka.For(cluster), broker => certificates.Reload(cluster, broker));
    }

    public ISchemaRegistry ForRegistry(ResourceKey registry) => kafka.ForRegistry(registry);

    private void StartStandIn(ResourceKey key)
    {
        lock (_lock)
        {
            var cluster = kafka.Cluster(key);
            if (cluster.Id.Length > 0 || kubernetes.Store.Find(ResourceKinds.ObjectOf(key))?.Object is not { } live)
                return;
            // Two resources with the same address must have the same cluster ID.
            var hash = SHA256.HashData(Encoding.UTF8.GetBytes($"{live.At("spec", "connection", "bootstrapServers")}"));
            var id = live.At("spec", "clusterId")?.GetString() ?? Base64Url.EncodeToString(hash.AsSpan(0, 16));
            cluster.StartExternally(id, "simulated.invalid", brokers: 3);
        }
    }

    private sealed class ReloadingAdmin(IKafkaAdmin admin, Action<int> reload) : DelegatingKafkaAdmin
    {
        public override async Task ReloadCertificatesAsync(
            int broker,
            string listener,
            CancellationToken cancellationToken
        )
        {
            await admin.ReloadCertificatesAsync(broker, listener, cancellationToken);
            reload(broker);
        }

        protected override Task<T> CallAsync<T>(
            KafkaCall call,
            Func<IKafkaAdmin, Task<T>> invoke,
            CancellationToken cancellationToken
        ) => invoke(admin);
    }
}
