using GitOpsKafka.Core.Kinds.Clusters;

namespace GitOpsKafka.Worker.Clusters.Configuration;

/// <summary>
/// Updates the dynamic configuration of running brokers: first the cluster-wide values in one request, then the
/// per-broker values. Thread-safe.
/// </summary>
internal sealed class SettingWriter(IKafkaAdminProvider kafka)
{
    public async Task WriteAsync(
        ResourceKey cluster,
        ClusterEffect.Reconfigure effect,
        CancellationToken cancellationToken
    )
    {
        foreach (var changes in effect.Changes.GroupBy(change => change.Broker).OrderBy(changes => changes.Key))
            await kafka
                .For(cluster)
                .AlterBrokerConfigAsync(
                    changes.Key,
                    changes.ToDictionary(change => change.Name, change => change.Next, StringComparer.Ordinal),
                    cancellationToken
                );
    }
}
