using GitOpsKafka.Core.Kinds.Sources;

namespace GitOpsKafka.Cli.Install;

/// <summary>What an uninstall deletes in addition to GitOpsKafka itself. Immutable.</summary>
internal sealed record UninstallScope(bool DeletesResources, bool DeletesNamespace, bool DeletesCrds)
{
    /// <summary>
    /// Whether the GitSources of <c>bootstrap</c> are deleted. By default they are kept, because they have fields that
    /// no flag restores, such as <c>suspend</c> and <c>signers</c>.
    /// </summary>
    public bool DeletesSources => DeletesResources || DeletesNamespace || DeletesCrds;
}

/// <summary>The objects that an uninstall deletes. The user confirms exactly these. Immutable.</summary>
/// <param name="Owned">The objects of the installation, in apply order.</param>
/// <param name="Sources">The GitSources that <c>bootstrap</c> created, unless they are kept.</param>
/// <param name="Resources">The resources that the worker must tear down, in apply order.</param>
/// <param name="Namespace">The namespace, or null if it is kept.</param>
/// <param name="Kept">The resources that remain.</param>
internal sealed record UninstallPlan(
    IReadOnlyList<KubeObject> Owned,
    IReadOnlyList<KubeObject> Sources,
    IReadOnlyList<KubeObject> Resources,
    KubeObject? Namespace,
    IReadOnlyList<KubeObject> Crds,
    IReadOnlyList<KubeObject> Kept
)
{
    public bool IsEmpty => Owned.Count + Sources.Count + Resources.Count + Crds.Count == 0 && Namespace is null;

    /// <exception cref="CommandException">
    /// Another tool or namespace has the installation, or the scope would delete a resource without its teardown.
    /// </exception>
    public static async Task<UninstallPlan> CreateAsync(
        LiveInstallation installation,
        UninstallScope scope,
        CancellationToken cancellationToken
    )
    {
        var hasWorker = await RequireOwnershipAsync(installation, cancellationToken);
        var all = await installation.ListResourcesAsync(null, null, cancellationToken);
        var sources = all.FindAll(live =>
            scope.DeletesSources && live.Key.Namespace == installation.Namespace && InstallLabels.IsManagedByCli(live)
        );
        var eventCluster = all.FindAll(live => ManagedEventCluster.Contains(live.Key, installation.Namespace));
        var others = all.Except(sources).Except(eventCluster).ToList();
        var deleted = scope.DeletesResources ? others : [];
        var kept = others.Except(deleted).Concat(scope.DeletesNamespace ? [] : eventCluster).ToList();
        RequireSafeScope(scope, installation.Namespace, deleted, kept, hasWorker);

        var crds = new List<KubeObject>();
        foreach (var crd in scope.DeletesCrds ? InstallManifests.Crds : [])
        {
            if (await installation.Api.GetAsync(crd.Key, cancellationToken) is { } live)
                crds.Add(live);
        }

        var liveNamespace = scope.DeletesNamespace ? await installation.FindNamespaceAsync(cancellationToken) : null;
        if (liveNamespace is not null && liveNamespace.Label(MetadataKeys.Operator) is null)
            throw new CommandException($"GitOpsKafka was not installed in {installation.Namespace}; check --namespace");
        var owned = await installation.ListOwnedAsync(cancellationToken);
        var keptSecrets = kept.Where(live => live.Key.Type == ResourceKinds.Sources).SelectMany(SecretsOf).ToHashSet();
        owned.RemoveAll(live => keptSecrets.Contains(live.Key));
        return new UninstallPlan(owned, sources, deleted, liveNamespace, crds, kept);
    }

    /// <summary>Returns the lines that the user confirms.</summary>
    public IEnumerable<string> Describe()
    {
        if (IsEmpty)
        {
            yield return "GitOpsKafka is not installed. There is nothing to delete.";
            yield break;
        }

        yield return "These objects will be deleted:";
        foreach (var live in Resources.Concat(Sources).Concat(Owned).Concat(Crds))
            yield return $"  {ObjectWriter.NameOf(live.Key)}";
        if (Namespace is not null)
            yield return $"  {ObjectWriter.NameOf(Namespace.Key)}, with everything in it";
        var counts = Kept.GroupBy(live => live.Key.Type.Kind).Select(kind => Print.Count(kind.Count(), kind.Key));
        if (Kept.Count > 0)
            yield return $"These resources are kept: {string.Join(", ", counts)}.";
    }

    /// <returns>Whether the installation has a worker.</returns>
    private static async Task<bool> RequireOwnershipAsync(
        LiveInstallation installation,
        CancellationToken cancellationToken
    )
    {
        // Resources and CRDs belong to the whole cluster, so an installation in any other namespace still needs them.
        var workers = await installation.ListWorkersAsync(null, cancellationToken);
        foreach (var worker in workers)
        {
            Ownership.RequireCli(worker, "uninstall", "remove it with the tool that installed it");
            if (worker.Key.Namespace != installation.Namespace)
                throw new CommandException(
                    $"GitOpsKafka is installed in the namespace {worker.Key.Namespace}; "
                        + $"pass --namespace {worker.Key.Namespace}"
                );
        }

        return !workers.IsEmpty;
    }

    private static void RequireSafeScope(
        UninstallScope scope,
        string installNamespace,
        List<KubeObject> deleted,
        List<KubeObject> kept,
        bool hasWorker
    )
    {
        if (deleted.Find(DeletionProtection.IsEnabled) is { } protectedResource)
            throw new CommandException(
                $"{protectedResource.Key} has spec.deletionProtection; set it to false before you delete the resources"
            );
        if (deleted.Find(AllowsDeletion) is { } externalServer)
            throw new CommandException(
                $"{externalServer.Key} has spec.allowDeletion, so deleting the resources could delete objects on that "
                    + "server; set it to false first"
            );
        if (
            !hasWorker
            && deleted.Exists(live =>
                ResourceKinds.Get(live.Key.Type.Kind).Deletion.NeedsTeardown || TeardownFinalizer.IsSetOn(live)
            )
        )
            throw new CommandException("--delete-resources needs a running worker; run 'gitopskafka install' first");
        if (scope.DeletesNamespace && kept.Find(live => live.Key.Namespace == installNamespace) is { } inNamespace)
            throw new CommandException(
                $"--delete-namespace would delete {inNamespace.Key}; also pass --delete-resources"
            );
        if (scope.DeletesCrds && kept is [var first, ..])
            throw new CommandException(
                $"--delete-crds would delete {first.Key}; also pass --delete-resources and --delete-namespace"
            );
    }

    /// <summary>Returns the Secrets without which a GitSource cannot read its repository.</summary>
    private static IEnumerable<ObjectKey> SecretsOf(KubeObject source)
    {
        if (source.At("spec", "credentials", "name")?.GetString() is { } credentials)
            yield return new ObjectKey(ResourceType.Secrets, source.Key.Namespace, credentials);
        if (source.At("spec", "trustedCertificates", "secretKeyRef", "name")?.GetString() is { } certificates)
            yield return new ObjectKey(ResourceType.Secrets, source.Key.Namespace, certificates);
    }

    private static bool AllowsDeletion(KubeObject live) =>
        live.At("spec", "allowDeletion") is { ValueKind: JsonValueKind.True };
}
