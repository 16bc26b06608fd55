using GitOpsKafka.Clients.Kubernetes.Watching;
using GitOpsKafka.Core.Operations;
using GitOpsKafka.Queries.Lists;
using GitOpsKafka.Queries.Resources;

namespace GitOpsKafka.Queries.Operations;

/// <summary>
/// Lists the operations of the resources that a viewer may read. A tenant thus sees its own, although their records are
/// in the namespace of the cluster. Thread-safe.
/// </summary>
public sealed class OperationListQuery(WatchCaches caches)
{
    public static ImmutableArray<string> Phases { get; } = [.. Enum.GetNames<OperationPhase>()];

    /// <exception cref="InvalidQueryException">The phase is unknown.</exception>
    public OperationList Run(ViewRequest request)
    {
        var phase = request.Choice("phase", Phases);

        var cache = caches.Find(ResourceType.KafkaOperations);
        var records = (cache?.Snapshot.Values ?? []).Select(KafkaOperation.Read).OfType<KafkaOperation>();
        var visible = OperationItem.Of(records.Where(operation => request.Viewer.CanRead(operation.Resource))).ToList();
        var matches = visible.FindAll(item =>
            (phase is null || item.Phase == phase)
            && item.BelongsTo(request.List.Namespace)
            && request.List.MatchesSearch(item.Name, item.Resource.Name, item.Description)
        );
        var namespaces = ResourceFacets.ValuesOf(visible.Select(item => item.Resource.Namespace));
        return new OperationList(request.List.PageOf(matches), namespaces, ProblemOf(cache));
    }

    private static DataSourceProblem? ProblemOf(WatchCache? cache) =>
        cache switch
        {
            null or { IsListed: false } => new DataSourceProblem(
                "Operations may be missing",
                "The console has not been able to list KafkaOperations."
            )
            {
                Remedy = "If this persists, apply the CRDs and the roles of this release.",
            },
            { IsStale: true } => new DataSourceProblem(
                "Kubernetes is unreachable",
                "This page shows the last known state."
            )
            {
                LastUpdatedAt = cache.LastSyncedAt,
            },
            { Scope.Namespace.Length: > 0 } => new DataSourceProblem(
                "Limited namespaces",
                "Operations on a cluster are shown only if the console watches the namespace of that cluster."
            )
            {
                Level = StatusLevel.Neutral,
            },
            _ => null,
        };
}

/// <summary>The page "Operations". Immutable.</summary>
public sealed record OperationList(
    PagedList<OperationItem> Operations,
    ImmutableArray<string> Namespaces,
    DataSourceProblem? Problem
);
