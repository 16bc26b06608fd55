using System.Collections.Immutable;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Observation;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Resources;
using Microsoft.Extensions.Logging;

namespace GitOpsKafka.Reconciler.Loop;

/// <summary>
/// Caches the last report of each schema registry. <see cref="ClusterReportCache{T}"/> defines how long a report is
/// valid. Thread-safe, except that only one <see cref="RefreshAsync"/> may run at a time.
/// </summary>
internal sealed class RegistryViewCache(IKafkaAdminProvider kafka, ILogger logger)
{
    /// <summary>
    /// The number of subjects per registry whose compatibility level is queried in one refresh. No single request
    /// returns all levels, so later refreshes query the remaining subjects.
    /// </summary>
    private const int MaxSubjectsPerRefresh = 20;

    private readonly ClusterPoller _poller = new(logger);
    private readonly ClusterReportCache<RegistryView> _reports = new(ChangedKafkaResources.ClustersOf);
    private int _refreshCount;

    /// <param name="schemas">The current live Schemas.</param>
    /// <inheritdoc cref="ClusterReportCache{T}.GetCurrent"/>
    public ImmutableDictionary<ResourceKey, RegistryView> GetCurrent(
        ImmutableDictionary<ObjectKey, KubeObject> schemas
    ) => _reports.GetCurrent(schemas);

    /// <inheritdoc cref="ClusterReportCache{T}.Invalidate"/>
    public void Invalidate(IReadOnlyCollection<ResourceKey> registries) => _reports.Invalidate(registries);

    /// <summary>
    /// Queries every registry that has a ready pod. The state of a registry that does not respond stays unknown. A
    /// subject's compatibility level is queried only if its Schema sets one.
    /// </summary>
    /// <param name="registries">The live SchemaRegistries.</param>
    /// <param name="schemas">The live Schemas.</param>
    public async Task RefreshAsync(
        ImmutableDictionary<ObjectKey, KubeObject> registries,
        ImmutableDictionary<ObjectKey, KubeObject> schemas,
        CancellationToken cancellationToken
    )
    {
        _reports.BeginRefresh();
        var previousReports = _reports.GetCurrent(schemas);
        var subjectsByRegistry = schemas
            .Values.Where(schema => schema.At("spec", "compatibility") is not null)
            .ToLookup(ResourceKinds.ParentOf, schema => schema.At("spec", "subject")?.GetString() ?? schema.Key.Name);
        var targets = registries
            .Values.Where(registry => !registry.IsTerminating && registry.At("status", "readyReplicas")?.GetInt32() > 0)
            .Select(registry => ResourceKinds.ResourceOf(registry.Key));
        _refreshCount++;
        await _poller.QueryAllAsync(targets, async registry =>
        {
            var view = await kafka
                .ForRegistry(registry)
                .DescribeAsync(SelectBatch(subjectsByRegistry[registry]), cancellationToken);
            _reports.Add(
                registry,
                previousReports.GetValueOrDefault(registry) is { } previous
                    ? view with
                    {
                        Levels = previous.Levels.SetItems(view.Levels),
                    }
                    : view
            );
        });
        _reports.EndRefresh(schemas);
    }

    private string[] SelectBatch(IEnumerable<string> subjects) =>
        subjects.Order(StringComparer.Ordinal).Chunk(MaxSubjectsPerRefresh).ToList() is { Count: > 0 } batches
            ? batches[_refreshCount % batches.Count]
            : [];
}
