using GitOpsKafka.Cli.Observed;
using GitOpsKafka.Clients.Kubernetes.Watching;
using GitOpsKafka.Queries;
using GitOpsKafka.Ui.Hosting;

namespace GitOpsKafka.Cli.Ui;

/// <summary>
/// Finds the namespaces in which the user may list and watch each type. A forbidden watch would never sync, and would
/// hide the namespaces that the user may read. Thread-safe.
/// </summary>
internal sealed class WatchPermissions(KubernetesAccess kubernetes)
{
    /// <summary>Each namespace costs a review and a watch for each type.</summary>
    private const int MaxSearchedNamespaces = 100;

    private const int MaxListedNames = 10;

    /// <param name="namespaces">The value of <c>--namespace</c>; null to find the namespaces.</param>
    /// <exception cref="CommandException">The user may not read any GitOpsKafka resource.</exception>
    public async Task<PermittedWatches> FindAsync(string? namespaces, CancellationToken cancellationToken)
    {
        var requested = namespaces?.Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);
        var isExplicit = requested is { Length: > 0 };
        var scopes = ConsoleWatches.Scopes(null).ToList();
        var checks = scopes.Select(async scope =>
            !isExplicit && await CanWatchAsync(scope.Type, "", cancellationToken)
        );
        var isClusterWide = await Task.WhenAll(checks);
        var clusterWide = scopes.Where((_, index) => isClusterWide[index]).ToList();
        if (clusterWide.Count == scopes.Count)
            return new PermittedWatches([.. clusterWide], []);

        var candidates = isExplicit
            ? [.. requested!.Distinct(StringComparer.Ordinal)]
            : await SearchNamespacesAsync(cancellationToken);
        var limited = await Task.WhenAll(
            scopes.Except(clusterWide).Select(scope => LimitAsync(scope, candidates, cancellationToken))
        );
        var permitted = clusterWide
            .Concat(
                from access in limited
                where access.Namespaces.Count > 0
                select access.Scope with
                {
                    Namespace = string.Join(',', access.Namespaces),
                }
            )
            .ToImmutableArray();
        if (!permitted.Any(scope => scope.Type.Group == ResourceKinds.Group))
        {
            throw new CommandException(
                $"you may not list and watch any GitOpsKafka resource in {NamesOf(candidates)}; select your namespace "
                    + "with --namespace, or ask for the ClusterRole view or gitopskafka-view"
            );
        }

        var hasClusterWideKind = clusterWide.Exists(scope => scope.Type.Group == ResourceKinds.Group);
        var shown = isExplicit ? candidates : [.. limited.SelectMany(access => access.Namespaces).Distinct()];
        var problem = hasClusterWideKind ? DescribeTypes(limited) : DescribeNamespaces(shown, limited, isExplicit);
        return new PermittedWatches(permitted, problem is null ? [] : [problem]);
    }

    private async Task<List<string>> SearchNamespacesAsync(CancellationToken cancellationToken)
    {
        if (!await kubernetes.Diagnostics.IsAllowedAsync("list", ResourceType.Namespaces, "", cancellationToken))
            return [kubernetes.Namespace];
        var all = await kubernetes.Api.ListAsync(ResourceType.Namespaces, null, null, cancellationToken);
        if (all.Items.Length > MaxSearchedNamespaces)
            return [kubernetes.Namespace];
        return [.. all.Items.Select(item => item.Key.Name).Order(StringComparer.Ordinal)];
    }

    private async Task<TypeAccess> LimitAsync(
        WatchScope scope,
        List<string> candidates,
        CancellationToken cancellationToken
    )
    {
        var allowed = new List<string>();
        foreach (var batch in candidates.Chunk(4))
        {
            var results = await Task.WhenAll(batch.Select(name => CanWatchAsync(scope.Type, name, cancellationToken)));
            allowed.AddRange(batch.Where((_, index) => results[index]));
        }

        return new TypeAccess(scope, allowed);
    }

    /// <param name="namespace">Empty for all namespaces.</param>
    private async Task<bool> CanWatchAsync(ResourceType type, string @namespace, CancellationToken cancellationToken) =>
        await kubernetes.Diagnostics.IsAllowedAsync("list", type, @namespace, cancellationToken)
        && await kubernetes.Diagnostics.IsAllowedAsync("watch", type, @namespace, cancellationToken);

    private static DataSourceProblem DescribeTypes(TypeAccess[] limited) =>
        new(
            "Limited permissions",
            $"You may not list and watch these types in all namespaces: {TypesOf(limited)}. The pages omit those that "
                + "you may not read."
        )
        {
            Level = StatusLevel.Neutral,
            Remedy = "The ClusterRole view has these permissions.",
        };

    /// <returns>Null if the user has requested these namespaces and may read everything in them.</returns>
    private static DataSourceProblem? DescribeNamespaces(List<string> shown, TypeAccess[] limited, bool isExplicit)
    {
        var sentences = new List<string>();
        if (!isExplicit)
            sentences.Add($"You may not read all namespaces, so the console shows the resources in {NamesOf(shown)}.");
        var gaps = shown
            .GroupBy(
                name => TypesOf(limited.Where(access => !access.Namespaces.Contains(name))),
                StringComparer.Ordinal
            )
            .Where(gap => gap.Key.Length > 0);
        sentences.AddRange(gaps.Select(gap => $"In {NamesOf([.. gap])}, you may not list and watch {gap.Key}."));
        if (sentences.Count == 0)
            return null;
        return new DataSourceProblem("Limited permissions", string.Join(' ', sentences))
        {
            Level = StatusLevel.Neutral,
            Remedy = "Select other namespaces with --namespace, or ask for the ClusterRole view.",
        };
    }

    private static string TypesOf(IEnumerable<TypeAccess> types) =>
        string.Join(", ", types.Select(access => access.Scope.Type.Plural));

    private static string NamesOf(List<string> namespaces)
    {
        var names = string.Join(", ", namespaces.Take(MaxListedNames));
        return namespaces.Count switch
        {
            1 => $"the namespace {names}",
            <= MaxListedNames => $"the namespaces {names}",
            _ => $"the namespaces {names} and others",
        };
    }

    /// <summary>The namespaces in which the user may list and watch one type.</summary>
    private sealed record TypeAccess(WatchScope Scope, List<string> Namespaces);
}
