using System.Text.Json.Nodes;
using GitOpsKafka.Platform.Kinds.Sources;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Platform.Rules;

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
    /// <exception cref="CliException">
    /// The GitSource is invalid, or conflicts with one that a repository manages.
    /// </exception>
    public static async Task<SourceInstaller> PrepareAsync(
        Installer installer,
        SourceRequest request,
        CancellationToken cancellationToken
    )
    {
        var key = request.Key;
        var sources = await installer.Installation.ListAsync(key.Type, key.Namespace, null, cancellationToken);
        var live = sources.FirstOrDefault(source => source.Key == key);
        var desired = request.RenderSource(live);
        // The reconciler would revert the change.
        if (live is not null && IsManagedByGit(live) && !HasFieldsOf(live, desired))
            throw new CliException(
                $"a repository manages {key}, and the flags differ from its spec; change its manifest in Git instead"
            );
        return new SourceInstaller(installer, request, desired, live);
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
    /// Waits until the resources of the commit are ready. If the same source has applied a commit before, the command
    /// is an upgrade, which must not fail because of a change that a team has in progress.
    /// </summary>
    public async Task WaitForFirstCommitAsync(CancellationToken cancellationToken)
    {
        if (previous?.At("status", "appliedCommit") is not null && HasFieldsOf(previous, desired))
            return;
        await installer.Waiter.WaitAsync("the commit", () => ProbeCommitAsync(cancellationToken), cancellationToken);
    }

    private static bool IsManagedByGit(KubeObject source) => source.Label(MetadataKeys.Source) is not null;

    /// <summary>Returns whether two GitSources agree in all fields that the flags set.</summary>
    private static bool HasFieldsOf(KubeObject live, KubeObject other)
    {
        string[] fields = ["url", "branch", "path", "defaultNamespace", "credentials", "trustedCertificates"];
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
        ?? throw new CliException($"{request.Key} was deleted; run the command again");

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
