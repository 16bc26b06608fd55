using GitOpsKafka.Clients.Kubernetes.Watching;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Time.Testing;

namespace GitOpsKafka.Tests.Unit.Clients.Kubernetes;

public sealed class WatchCachesTests
{
    [Fact]
    public void Caches_are_observed_only_after_they_sync_and_report_their_readiness()
    {
        using var context = new ManualSynchronizationContext();
        using var stop = new CancellationTokenSource();
        var time = new FakeTimeProvider();
        var caches = new WatchCaches(new WatchedApiFake(), null, time, new Random(1), NullLoggerFactory.Instance);
        Assert.Empty(caches.Observe());
        Assert.Equal("the watch caches have not synced yet", caches.WhyNotReady());

        var version = caches.Version;
        var change = caches.WaitForChangeAsync(version, default);
        var run = caches.RunAsync(stop.Token);
        context.Drain();

        Assert.True(change.IsCompletedSuccessfully);
        Assert.True(caches.IsSynced);
        Assert.Equal(
            [
                "ConfigMap",
                "ExternalKafkaCluster",
                "ExternalKafkaConnect",
                "ExternalSchemaRegistry",
                "GitSource",
                "Ingress",
                "KafkaBackup",
                "KafkaCluster",
                "KafkaConnect",
                "KafkaConnector",
                "KafkaGroup",
                "KafkaMirror",
                "KafkaOperation",
                "KafkaRestore",
                "KafkaTopic",
                "KafkaUser",
                "NetworkPolicy",
                "PersistentVolumeClaim",
                "Pod",
                "PodDisruptionBudget",
                "RestProxy",
                "Schema",
                "SchemaRegistry",
                "Service",
                "ServiceAccount",
                "StatefulSet",
            ],
            caches.Observe().Keys.Select(type => type.Kind).Order()
        );
        Assert.Equal("gitopskafka.io/cluster", caches.Of(ResourceType.Pods).Scope.LabelSelector);
        Assert.Null(caches.WhyNotReady());
        time.Advance(TimeSpan.FromMinutes(16));
        Assert.StartsWith(
            "no contact with the API server since 2000-01-01",
            caches.WhyNotReady(),
            StringComparison.Ordinal
        );
        stop.Cancel();
        context.Drain();
        Assert.True(run.IsCompletedSuccessfully);
    }
}
