using GitOpsKafka.Cli.Simulation.Kubernetes;
using GitOpsKafka.Clients.Kubernetes.Watching;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Topics;
using GitOpsKafka.Tests.Unit.Core.Planning;
using GitOpsKafka.Webhook.Serving;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Time.Testing;

namespace GitOpsKafka.Tests.Unit.Webhook;

public sealed class AdmissionCacheTests
{
    [Fact]
    public async Task Related_resources_are_available_from_the_initial_sync_until_the_watches_become_stale()
    {
        var time = new FakeTimeProvider();
        var api = new SimulatedKubernetes(time, new Random(1));
        foreach (var resource in new[] { World.Cluster(), World.Topic() })
            await api.ApplyAsync(resource.Manifest, new ApplyOptions(MetadataKeys.FieldManager), default);
        var caches = new WatchCaches(AdmissionCache.Scopes(null), api, time, new Random(1), NullLoggerFactory.Instance);
        var admissionCache = new AdmissionCache(caches);
        Assert.Equal(
            ("the watch caches have not synced yet", false, 0),
            (
                admissionCache.NotReadyReason,
                admissionCache.RelatedResources.IsComplete,
                admissionCache.RelatedResources.TopicsOf(World.OrdersCluster).Count()
            )
        );

        using var stop = new CancellationTokenSource();
        var watchTask = caches.RunAsync(stop.Token);
        await caches.WaitForSyncAsync(default);
        Assert.Null(admissionCache.NotReadyReason);
        var related = admissionCache.RelatedResources;
        Assert.Equal((true, 1), (related.IsComplete, related.TopicsOf(World.OrdersCluster).Count()));
        Assert.Equal("4.2.1", related.FindCluster(World.OrdersCluster)?.Spec.Version);
        Assert.Single(related.Clusters);
        Assert.Single(related.OfKind<KafkaTopic>(World.OrdersCluster.Namespace));

        time.Advance(TimeSpan.FromMinutes(16));
        Assert.Null(admissionCache.NotReadyReason);
        Assert.Equal(
            (false, 0),
            (
                admissionCache.RelatedResources.IsComplete,
                admissionCache.RelatedResources.TopicsOf(World.OrdersCluster).Count()
            )
        );
        Assert.Null(admissionCache.RelatedResources.FindCluster(World.OrdersCluster));
        await stop.CancelAsync();
        await watchTask;
    }
}
