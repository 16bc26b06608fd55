using GitOpsKafka.Clients.Kubernetes;
using GitOpsKafka.Clients.Kubernetes.Watching;
using GitOpsKafka.Core.Kinds.Sources;
using GitOpsKafka.Queries.Access;
using GitOpsKafka.Queries.History;
using GitOpsKafka.Ui.Hosting;
using Microsoft.Extensions.Options;

namespace GitOpsKafka.Ui.Access;

/// <summary>
/// Lists each kind in each namespace that has a live resource or an event. Most namespaces use few kinds, so this needs
/// far fewer reviews than all combinations. Thread-safe.
/// </summary>
internal sealed class GrantCandidates(
    WatchCaches caches,
    AuditIndex auditLog,
    IOptions<ConsoleOptions> console,
    IOptions<KubernetesApiOptions> kubernetes
) : IGrantCandidates
{
    /// <summary>The only namespaces in which the console can create reviews; null if it can in all.</summary>
    private readonly HashSet<string>? _localNamespaces = console.Value.LocalAccessReviews
        ? new(kubernetes.Value.Namespace!.Split(',', StringSplitOptions.TrimEntries), StringComparer.Ordinal)
        : null;

    private volatile LiveGrants? _live;

    public ImmutableArray<ReadGrant> ClusterWide { get; } =
        console.Value.LocalAccessReviews ? [] : [.. ResourceKinds.All.Select(kind => new ReadGrant(kind.Name, null))];

    public IReadOnlyList<ReadGrant> ListNamespaced()
    {
        var version = caches.Version;
        var live = _live;
        if (live?.Version != version)
            _live = live = new LiveGrants(version, [.. ListLive().Distinct()]);
        return [.. live.Grants.Union(auditLog.Scopes).Where(CanBeReviewed)];
    }

    private IEnumerable<ReadGrant> ListLive()
    {
        foreach (var kind in ResourceKinds.All)
        {
            foreach (var key in caches.Of(kind.Type).Snapshot.Keys)
                yield return new ReadGrant(kind.Name, key.Namespace);
        }

        // The pages show the reconciler's own repository as a GitSource.
        foreach (var key in caches.Of(ResourceType.ConfigMaps).Snapshot.Keys)
        {
            if (key.Name == RepositoryConfigMap.Name)
                yield return new ReadGrant(GitSource.KindName, key.Namespace);
        }
    }

    /// <summary>An event can name a kind that this version does not know. No permission covers such an event.</summary>
    private bool CanBeReviewed(ReadGrant grant) =>
        grant.Namespace is { Length: > 0 } @namespace
        && ResourceKinds.Find(grant.Kind) is not null
        && (_localNamespaces is null || _localNamespaces.Contains(@namespace));

    private sealed record LiveGrants(long Version, ImmutableArray<ReadGrant> Grants);
}
