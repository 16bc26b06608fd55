using GitOpsKafka.Core.Kinds.Sources;

namespace GitOpsKafka.Cli.Install;

/// <summary>
/// Applies the GitSource of <c>bootstrap</c>, and waits for its first commit. Each instance is used once.
/// </summary>
/// <param name="previous">The GitSource before the command, or null if there was none.</param>
internal sealed class SourceInstaller(
    Installer installer,
    SourceRequest request,
    KubeObject desired,
    KubeObject? previous
)
{
    private LiveInstallation Installation => installer.Installation;

    /// <summary>Renders the GitSource. It writes nothing.</summary>
    /// <exception cref="CommandException">
    /// The GitSource is invalid or ambiguous, or conflicts with one that a repository manages.
    /// </exception>
    public static async Task<SourceInstaller> PrepareAsync(
        Installer installer,
        SourceRequest request,
        CancellationToken cancellationToken
    )
    {
        var installation = installer.Installation;
        var sources = await installation.ListAsync(request.Key.Type, installation.Namespace, null, cancellationToken);
        var key = ResolveKey(request, sources);
        var resolved = request with { Key = key };
        var live = sources.FirstOrDefault(source => source.Key == key);
        var desired = resolved.RenderSource(live);
        // The reconciler would revert the change.
        if (live is not null && IsManagedByGit(live) && !HasFieldsOf(live, desired))
            throw new CommandException(
                $"a repository manages {key}, and the flags differ from its spec; change its manifest in Git instead"
            );
        if (live is not null && !IsManagedByGit(live))
            InstallationObjects.RequireReplaceable(live, desired);
        foreach (var secret in resolved.RenderSecrets(storedCredentials: null))
            await installer.Writer.CheckAsync(secret, cancellationToken);
        return new SourceInstaller(installer, resolved, desired, live);
    }

    /// <summary>
    /// Stores the credentials, applies the GitSource, and waits until the reconciler has read a commit.
    /// </summary>
    public async Task ApplyAsync(CancellationToken cancellationToken)
    {
        var stored = await Installation.Api.GetAsync(request.CredentialsKey, cancellationToken);
        foreach (var secret in request.RenderSecrets(stored))
            await installer.Writer.ApplyAsync(secret, cancellationToken);
        // The API server may be unable to call the webhook for a moment after its pods are ready.
        if (previous is null || !IsManagedByGit(previous))
            await installer.Waiter.WaitAsync(
                "the webhook",
                () => WriteSourceAsync(cancellationToken),
                cancellationToken
            );
        await installer.Waiter.WaitAsync(
            "the repository",
            async () => SourceReadiness.Of(await GetAsync(cancellationToken)),
            cancellationToken
        );
    }

    /// <summary>
    /// Waits until a worker has adopted a new GitSource. That change travels through the event topic, so it shows that
    /// the installation works even if the repository has no manifests yet.
    /// </summary>
    public async Task WaitForAdoptionAsync(CancellationToken cancellationToken)
    {
        if (previous is null)
            await installer.Waiter.WaitAsync(
                "the event topic",
                () => ProbeAdoptionAsync(cancellationToken),
                cancellationToken
            );
    }

    /// <summary>
    /// Waits until the resources of the commit are ready. If the same source has applied a commit before, the command
    /// is an upgrade, which must not fail because of a change that a team has in progress.
    /// </summary>
    public async Task WaitForFirstCommitAsync(CancellationToken cancellationToken)
    {
        if (previous?.Status.AppliedCommit is not null && HasFieldsOf(previous, desired))
            return;
        await installer.Waiter.WaitAsync("the commit", () => ProbeCommitAsync(cancellationToken), cancellationToken);
    }

    /// <summary>
    /// Returns the key of the GitSource to apply. If an earlier run used another name than the default, the URL selects
    /// the source. The command does not guess, because a source that gets another repository prunes its resources.
    /// </summary>
    private static ObjectKey ResolveKey(SourceRequest request, ImmutableArray<KubeObject> sources)
    {
        var candidates = sources.Where(live => live.Key == request.Key || InstallLabels.IsManagedByCli(live)).ToList();
        if (request.IsNamed || candidates.TrueForAll(live => live.Key == request.Key))
            return request.Key;
        if (candidates.FindAll(live => live.At("spec", "url")?.GetString() == request.Url) is [var match])
            return match.Key;
        var names = candidates.Select(live => live.Key.Name).Order(StringComparer.Ordinal);
        throw new CommandException(
            "--repo does not identify one of the existing GitSources; "
                + $"pass --source {string.Join(" or --source ", names)} to change it, or a new name to add a source"
        );
    }

    private static bool IsManagedByGit(KubeObject source) => source.Label(MetadataKeys.Source) is not null;

    /// <summary>Returns whether two GitSources agree in all fields that the flags set.</summary>
    private static bool HasFieldsOf(KubeObject live, KubeObject other)
    {
        string[] fields =
        [
            "url",
            "branch",
            "tag",
            "semver",
            "commit",
            "path",
            "defaultNamespace",
            "credentials",
            "trustedCertificates",
        ];
        return Array.TrueForAll(fields, field => JsonNode.DeepEquals(SpecOf(live)[field], SpecOf(other)[field]));

        static JsonNode SpecOf(KubeObject source) => source.ToNode()["spec"]!;
    }

    private async Task<Readiness> WriteSourceAsync(CancellationToken cancellationToken)
    {
        await installer.Writer.ApplyAsync(desired, cancellationToken);
        return Readiness.Ready($"{request.Key} is accepted");
    }

    private async Task<KubeObject> GetAsync(CancellationToken cancellationToken) =>
        await Installation.Api.GetAsync(request.Key, cancellationToken)
        ?? throw new CommandException($"{request.Key} was deleted; run the command again");

    private async Task<Readiness> ProbeAdoptionAsync(CancellationToken cancellationToken) =>
        (await GetAsync(cancellationToken)).Annotation(MetadataKeys.DesiredHash) is null
            ? Readiness.Pending("no worker has received a change yet", "run 'gitopskafka check'")
            : Readiness.Ready("the workers receive changes from the event topic");

    private async Task<Readiness> ProbeCommitAsync(CancellationToken cancellationToken)
    {
        var live = await GetAsync(cancellationToken);
        if (SourceReadiness.Of(live) is { IsReady: false } unreadable)
            return unreadable;
        var source = ResourceJson.Read<GitSource>(live.Json);
        if (source.Spec.Suspend)
            return Readiness.Ready($"{request.Key} is suspended, so no commit is applied");

        var selector = $"{MetadataKeys.Source}={MetadataKeys.SourceLabelOf(source.Key)}";
        var resources = await Installation.ListResourcesAsync(null, selector, cancellationToken);
        if (ResourceReadiness.FindWorst(resources) is { } worst)
        {
            var ready = resources.Count(resource => ResourceReadiness.Of(resource).IsReady);
            return worst with { Message = $"{ready} of {resources.Count} resources are ready; {worst.Message}" };
        }

        var commit = source.Status!.Commit!;
        return source.Status.AppliedCommit == commit
            ? Readiness.Ready($"commit {commit[..8]} is applied, with {Print.Count(resources.Count, "resource")}")
            : Readiness.Pending(
                $"commit {commit[..8]} has changes that are not applied yet",
                "run 'gitopskafka audit list' to find a failed or blocked change, such as one for a missing namespace"
            );
    }
}
