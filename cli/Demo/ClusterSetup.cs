using GitOpsKafka.Core.CrdSchemas;

namespace GitOpsKafka.Cli.Demo;

/// <summary>
/// Creates the prerequisites of the demo on a real Kubernetes cluster, and deletes them afterward. Not thread-safe.
/// </summary>
internal sealed class ClusterSetup(IKubernetesApi api, string @namespace)
{
    private static readonly ApplyOptions Apply = new(MetadataKeys.InstallManager);
    private static readonly TimeSpan WaitTimeout = TimeSpan.FromMinutes(5);

    private readonly Stack<KubeObject> _created = [];

    public bool HasCreatedObjects => _created.Count > 0;

    private ObjectKey NamespaceKey => new(ResourceType.Namespaces, "", @namespace);

    /// <summary>Creates the namespace and the CRDs that are not installed yet.</summary>
    /// <returns>The objects that were created.</returns>
    /// <exception cref="CommandException">The namespace already exists.</exception>
    public async Task<IReadOnlyCollection<ObjectKey>> CreateAsync(CancellationToken cancellationToken)
    {
        if (await api.GetAsync(NamespaceKey, cancellationToken) is not null)
            throw new CommandException(
                $"namespace \"{@namespace}\" already exists; the demo deletes its namespace when it ends, so "
                    + "choose a new one with --namespace"
            );
        foreach (var kind in CrdFiles.Kinds)
            await CreateAsync(CrdWriter.Define(kind), cancellationToken);
        await CreateAsync(DemoManifests.CreateObject(NamespaceKey), cancellationToken);
        foreach (var kind in CrdFiles.Kinds)
            await UntilAsync(
                () => IsEstablishedAsync(kind, cancellationToken),
                $"{kind.Type} to be established",
                cancellationToken
            );
        return [.. _created.Select(created => created.Key)];
    }

    /// <summary>
    /// Deletes the resources first, while the worker can still finalize them in order. Then deletes the objects that
    /// the setup created, newest first. Objects that existed before the demo are kept.
    /// </summary>
    public async Task DeleteAsync(CancellationToken cancellationToken)
    {
        foreach (var kind in _created.Any(created => created.Key == NamespaceKey) ? ResourceKinds.All : [])
        {
            foreach (var resource in (await api.ListAsync(kind.Type, @namespace, null, cancellationToken)).Items)
                await DeleteAsync(resource, cancellationToken);
        }

        while (_created.TryPop(out var created))
            await DeleteAsync(created, cancellationToken);
    }

    private async Task CreateAsync(KubeObject desired, CancellationToken cancellationToken)
    {
        if (desired.Key != NamespaceKey && await api.GetAsync(desired.Key, cancellationToken) is not null)
            return;
        _created.Push(await api.ApplyAsync(Preconditions.Require(desired, expected: null), Apply, cancellationToken));
    }

    private async Task DeleteAsync(KubeObject live, CancellationToken cancellationToken)
    {
        var key = live.Key;
        await api.DeleteAsync(key, live.Uid, cancellationToken);
        await UntilAsync(
            async () => await api.GetAsync(key, cancellationToken) is null,
            $"{key} to be deleted",
            cancellationToken
        );
    }

    private async Task<bool> IsEstablishedAsync(ResourceKind kind, CancellationToken cancellationToken) =>
        await api.GetAsync(new ObjectKey(CrdWriter.Definitions, "", $"{kind.Type}"), cancellationToken)
            is { } definition
        && definition.IsConditionTrue("Established");

    private static Task UntilAsync(
        Func<Task<bool>> condition,
        string description,
        CancellationToken cancellationToken
    ) => DemoWait.UntilAsync(condition, description, WaitTimeout, cancellationToken);
}
