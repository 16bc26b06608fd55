using GitOpsKafka.Controllers.Runner;
using GitOpsKafka.Controllers.Scheduling;
using GitOpsKafka.Controllers.Writes;
using GitOpsKafka.Platform.Kinds.Clusters.Monitoring;
using GitOpsKafka.Platform.Kinds.Clusters.Quotas;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Observation;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Platform.Servers;
using Microsoft.Extensions.Logging;

namespace GitOpsKafka.Controllers.Clusters.Configuration;

/// <summary>
/// Keeps the quotas in <c>spec.quotas</c> in Kafka, and removes those that the spec no longer has. It records each
/// entity before it sets the quota, so that a crash leaves none behind. The quotas of other entities are left alone.
/// </summary>
internal sealed class QuotaLoop(
    IKafkaAdminProvider kafka,
    IKubernetesApi kubernetes,
    KubernetesEventRecorder events,
    TimeProvider time,
    ILogger<QuotaLoop> logger
) : ControlLoop
{
    private static readonly TimeSpan Interval = TimeSpan.FromMinutes(1);

    private readonly MessageDeduplicator _failures = new(time);

    public override LoopSettings Settings { get; } =
        new("set the quotas of", MonitoredClusters.Types) { Debounce = TimeSpan.FromSeconds(1) };

    public override bool Selects(KubeObject live, ObservedState observed) =>
        !live.IsTerminating
        && (live.At("spec", "quotas") is not null || live.Annotation(ManagedQuotas.Annotation) is not null);

    public override async Task<LoopResult> ReconcileAsync(WorkItem item, CancellationToken cancellationToken)
    {
        // A cache that is behind would bring back the quotas of an earlier spec.
        if (
            await kubernetes.GetAsync(item.Live.Key, cancellationToken) is not { IsTerminating: false } live
            || MonitoredClusters.TryRead(live) is not IClusterWithQuotas cluster
            || ServerPolicy.Of((Resource)cluster) is not { IsReadOnly: false, Precondition: null }
            || Suspension.IsAnnotated(live)
            || !cluster.HasReadyBroker(item.Observed)
        )
            return LoopResult.After(Interval);
        using var writes = WriteScope.Begin(item.Resource);
        try
        {
            if (await ApplyAsync(live, cluster, cancellationToken) is { } rejection)
                await ReportAsync(item, rejection, cancellationToken);
            else
                _failures.Clear(item.Live);
            return LoopResult.After(Interval);
        }
        catch (KubernetesApiException outdated) when (outdated.IsConflict)
        {
            return LoopResult.Retry;
        }
        catch (ServerApiException failure)
        {
            await ReportAsync(item, failure, cancellationToken);
            return failure.IsRejection ? LoopResult.After(Interval) : LoopResult.Retry;
        }
    }

    private async Task ReportAsync(WorkItem item, ServerApiException failure, CancellationToken cancellationToken)
    {
        if (!_failures.IsNew(item.Live, failure.Message))
            return;
        logger.QuotasNotSet(failure, item.Resource);
        var message = $"failed to apply spec.quotas; retrying: {failure.Message}";
        await events.RecordAsync(item.Live, "QuotasNotSet", message, isWarning: true, cancellationToken);
    }

    /// <returns>
    /// The first rejection, which did not keep the other quotas from being set; null if there is none.
    /// </returns>
    private async Task<ServerApiException?> ApplyAsync(
        KubeObject live,
        IClusterWithQuotas cluster,
        CancellationToken cancellationToken
    )
    {
        var admin = kafka.For(cluster.Key);
        if ((await admin.DescribeClusterAsync(cancellationToken)).ClusterId != cluster.ClusterId)
            return null;
        var desired = (cluster.Quotas ?? [])
            .Where(quota => ClientQuotaChecks.FindProblem(quota) is null)
            .DistinctBy(quota => quota.ToEntity())
            .ToDictionary(quota => quota.ToEntity(), quota => quota.ToLimits());
        var managed = ManagedQuotas.Of(live).Union(desired.Keys);
        live = await RecordAsync(live, managed, cancellationToken);

        var actual = await admin.DescribeQuotasAsync(cancellationToken);
        var rejections = new Dictionary<QuotaEntity, ServerApiException>();
        foreach (var entity in managed.OrderBy(entity => entity.Describe(), StringComparer.Ordinal))
        {
            try
            {
                // A removal is sent even if the broker does not list the quota, because the broker may be behind.
                if (!desired.TryGetValue(entity, out var limits) || actual.GetValueOrDefault(entity) != limits)
                    await admin.SetQuotaAsync(entity, limits ?? QuotaLimits.None, cancellationToken);
            }
            catch (ServerApiException rejection) when (rejection.IsRejection)
            {
                // A server that does not support an entity also rejects its removal.
                if (desired.ContainsKey(entity) || actual.ContainsKey(entity))
                    rejections[entity] = rejection;
            }
        }

        await RecordAsync(live, [.. desired.Keys.Union(rejections.Keys)], cancellationToken);
        return rejections.Values.FirstOrDefault();
    }

    /// <exception cref="KubernetesApiException">The resource has changed, so the entities may be outdated.</exception>
    private async Task<KubeObject> RecordAsync(
        KubeObject live,
        IReadOnlyCollection<QuotaEntity> entities,
        CancellationToken cancellationToken
    )
    {
        if (ManagedQuotas.Of(live).SetEquals(entities))
            return live;
        var metadata = ManagedQuotas.ToMetadata(entities);
        metadata["resourceVersion"] = live.ResourceVersion;
        return await kubernetes.ApplyAsync(
            live.ToApplyPatch("metadata", metadata),
            new ApplyOptions(MetadataKeys.QuotaManager),
            cancellationToken
        );
    }
}
