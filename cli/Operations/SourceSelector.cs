using GitOpsKafka.Cli.Output;
using GitOpsKafka.Core.Kinds;
using GitOpsKafka.Queries.Sources;

namespace GitOpsKafka.Cli.Operations;

/// <summary>Selects the source that the arguments of <c>reconcile</c> refer to.</summary>
internal sealed class SourceSelector(CliConsole console, IKubernetesApi api)
{
    private const string OwnRepositoryHint =
        $"a repository in the reconciler's configuration needs the ConfigMap {RepositoryConfigMap.Name} "
        + "(see 'gitopskafka docs guides/git-sources.md#the-reconcilers-own-repository')";

    private readonly ResourceLocator _locator = new(api);

    /// <param name="key">A source, or a resource that a source manages; null for the installation's source.</param>
    /// <returns>Null after printing why there is no such source.</returns>
    public async Task<LiveResource?> SelectAsync(
        ResourceKey? key,
        string installationNamespace,
        CancellationToken cancellationToken
    )
    {
        if (key is null)
            return await SelectDefaultAsync(installationNamespace, cancellationToken);
        if (await _locator.FindAsync(key, cancellationToken) is not { } live)
            return Fail(ResourceArguments.NotFound(key));
        if (ResourceKinds.Get(key.Kind).Category == KindCategory.Source)
            return live;
        if (await _locator.FindSourceOfAsync(live.Resource, cancellationToken) is not { } source)
            return Fail($"{key} has no known source; a resource outside Git is reconciled whenever it changes");
        return await _locator.FindAsync(source, cancellationToken)
            ?? Fail($"{key} was applied by {source}, which was not found; {OwnRepositoryHint}");
    }

    private async Task<LiveResource?> SelectDefaultAsync(string @namespace, CancellationToken cancellationToken)
    {
        var sources = await _locator.ListSourcesAsync(@namespace, cancellationToken);
        if (sources.Count == 0)
            return Fail($"no source found in namespace {@namespace}; select another one with -n; {OwnRepositoryHint}");
        if (sources.Count == 1)
            return sources[0];
        var names = string.Join(", ", sources.Select(source => source.Key.Name));
        return sources.Find(source => source.IsOwnRepository)
            ?? sources.Find(source => source.Key.Name == ResourceLocator.DefaultSourceName)
            ?? throw new CommandException($"namespace {@namespace} has the sources {names}; name one as source/NAME");
    }

    private LiveResource? Fail(string message)
    {
        console.NoteError(message);
        return null;
    }
}
