using System.Text.Json.Nodes;
using GitOpsKafka.Adapters.Bus;
using GitOpsKafka.Adapters.Hosting;
using GitOpsKafka.Adapters.Kubernetes;
using GitOpsKafka.Controllers.Runner;
using GitOpsKafka.Platform.Kinds.Clusters;
using GitOpsKafka.Platform.Kinds.Clusters.Status.Checks;
using GitOpsKafka.Platform.Kinds.ExternalClusters;
using GitOpsKafka.Platform.Kinds.Topics;
using GitOpsKafka.Platform.Kinds.Users;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Platform.Status;
using Microsoft.Extensions.Logging;

namespace GitOpsKafka.Controllers.Clusters.Health;

/// <summary>
/// Reports the <see cref="UnconfirmedStatus"/> of the topics and users of an unreachable cluster. No change reports it,
/// because those resources have not changed.
/// </summary>
internal sealed class ClusterOutageLoop(
    WatchCaches caches,
    WorkerAssignment assignment,
    StatusWriter status,
    TimeProvider time,
    ILogger<ClusterOutageLoop> logger
) : ILoop
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(5);

    /// <summary>An outage costs two writes for each resource, which the restart of a single broker must not.</summary>
    private static readonly TimeSpan MinOutage = TimeSpan.FromMinutes(2);

    private readonly LoopStatusWriter _writer = new(status, time, logger);

    public async Task RunAsync(CancellationToken cancellationToken)
    {
        await caches.WaitForSyncAsync(cancellationToken);
        var checkedVersion = -1L;
        while (!cancellationToken.IsCancellationRequested)
        {
            var version = caches.Version;
            var observed = ObservedState.Unknown with { Objects = caches.Observe() };
            var outages = FindOutages(observed);
            if (outages.Count > 0 || version != checkedVersion)
                checkedVersion = await UpdateAsync(observed, outages, cancellationToken) ? version : -1;
            await Task.Delay(Interval, time, cancellationToken);
        }
    }

    /// <summary>Returns since when each unreachable cluster has been unreachable.</summary>
    private static Dictionary<ResourceKey, DateTimeOffset?> FindOutages(ObservedState observed)
    {
        var managed = observed
            .OfType(ResourceKinds.Clusters)
            .Values.Where(cluster => cluster.IsCondition(PartitionsCheck.Type, "Unknown"))
            .Select(cluster => (cluster.Key, Since: cluster.ConditionSince(PartitionsCheck.Type)));
        var external = observed
            .OfType(ResourceKinds.ExternalClusters)
            .Values.Where(cluster => cluster.IsCondition("Ready", "False"))
            .Select(cluster => (cluster.Key, Since: cluster.ConditionSince("Ready")));
        return managed
            .Concat(external)
            .ToDictionary(outage => ResourceKinds.ResourceOf(outage.Key), outage => outage.Since);
    }

    /// <returns>False if a status was outdated, because its write can fail or its owner can change.</returns>
    private async Task<bool> UpdateAsync(
        ObservedState observed,
        Dictionary<ResourceKey, DateTimeOffset?> outages,
        CancellationToken cancellationToken
    )
    {
        var outdated = observed
            .OfType(ResourceKinds.Topics)
            .Values.Concat(observed.OfType(ResourceKinds.Users).Values)
            .Where(live => outages.Count > 0 || UnconfirmedStatus.IsReportedBy(live))
            .Select(live => (Live: live, Status: NextStatus(live, observed, outages)))
            .Where(update => update.Status is not null)
            .ToList();
        await Loops.ForEachAsync(
            outdated.Where(update => assignment.Owns(ResourceKinds.ResourceOf(update.Live.Key))),
            async update =>
            {
                await _writer.TryWriteIfUnchangedAsync(update.Live, update.Status!, cancellationToken);
            },
            cancellationToken
        );
        return outdated.Count == 0;
    }

    private JsonNode? NextStatus(
        KubeObject live,
        ObservedState observed,
        Dictionary<ResourceKey, DateTimeOffset?> outages
    )
    {
        // MissingParentLoop reports a cluster that does not exist.
        if (ResourceKinds.ParentOf(live) is not { } cluster || MissingParent.HealthOf(live, observed) is not null)
            return null;
        var now = time.GetUtcNow();
        if (!outages.TryGetValue(cluster, out var since))
            return UnconfirmedStatus.IsReportedBy(live) ? UnconfirmedStatus.End(live, now) : null;
        return now - since >= MinOutage && live.IsConditionTrue("Ready")
            ? UnconfirmedStatus.Begin(live, cluster, now)
            : null;
    }
}
