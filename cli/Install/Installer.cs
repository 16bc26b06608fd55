namespace GitOpsKafka.Cli.Install;

/// <summary>
/// Installs or upgrades the CRDs and the three processes. Every step is idempotent, so a command that was interrupted
/// can be run again. Each instance is used once.
/// </summary>
internal sealed class Installer(
    IKubernetesApi api,
    IInstallReporter console,
    TimeProvider time,
    InstallRequest request,
    TimeSpan timeout
)
{
    /// <summary>The smallest volume that GKE's Hyperdisk provides.</summary>
    private const string NewSpoolSize = "4Gi";

    public LiveInstallation Installation { get; } = new(api, request.Namespace);

    public ObjectWriter Writer { get; } = new(api, console);

    public Waiter Waiter { get; } = new(console, time, timeout);

    /// <summary>Applies all objects, and waits until the processes are ready.</summary>
    /// <returns>The installed values.</returns>
    /// <exception cref="CommandException">
    /// Another installation is in the way, or a process is not ready in time.
    /// </exception>
    public async Task<InstallConfig> InstallAsync(CancellationToken cancellationToken)
    {
        var started = time.GetUtcNow();
        await Ownership.RequireNoOtherInstallationAsync(Installation, cancellationToken);
        var installed = await Installation.FindConfigAsync(cancellationToken);
        var config = request.ApplyTo(installed, ProductVersion.Number);
        if (installed is null && request.HasArbitraryUserId is null && await IsNewOnOpenShiftAsync(cancellationToken))
            config = config with { HasArbitraryUserId = true };
        if (installed is not null && installed.HasExternalKafka != config.HasExternalKafka)
            console.Warn("the event topic moves to another Kafka cluster; earlier events are not copied");

        // A foreign object must not leave a partial installation.
        var owned = InstallManifests.Render(config).Where(item => InstallTypes.Owned.Contains(item.Key.Type));
        foreach (var item in owned.Append(request.EventTopicSecret).OfType<KubeObject>())
            await Writer.CheckAsync(item, cancellationToken);

        await ApplyNamespaceAsync(config, cancellationToken);
        await ApplyCrdsAsync(cancellationToken);
        var secretVersion = await ApplyEventTopicSecretAsync(config, cancellationToken);
        var objects = InstallManifests
            .Render(config, secretVersion)
            .FindAll(item => InstallTypes.Owned.Contains(item.Key.Type));
        foreach (var item in objects)
            await Writer.ApplyAsync(await WithSpoolSizeAsync(item, cancellationToken), cancellationToken);

        foreach (var component in Component.All)
            await Waiter.WaitAsync(
                $"the {component.Name}",
                () => component.GetReadinessAsync(Installation, started, cancellationToken),
                cancellationToken
            );
        // The pods of the previous version may have needed these objects until now.
        await PruneAsync(objects, cancellationToken);
        return config;
    }

    /// <summary>Waits for the event cluster, unless the installation uses an external Kafka.</summary>
    public async Task WaitForEventClusterAsync(InstallConfig config, CancellationToken cancellationToken)
    {
        if (!config.HasExternalKafka)
            await Waiter.WaitAsync(
                "the event cluster",
                () => ManagedEventCluster.GetReadinessAsync(Installation, cancellationToken),
                cancellationToken
            );
    }

    public void PrintSummary() =>
        console.Report(
            Writer.ChangeCount == 0
                ? $"GitOpsKafka {ProductVersion.Number} is up to date. Nothing was changed."
                : $"GitOpsKafka {ProductVersion.Number} is installed in the namespace {request.Namespace}."
        );

    /// <summary>
    /// Returns whether the cluster is OpenShift and has no spool of an earlier installation. Other IDs would restart
    /// the event cluster of such an installation, and might not be able to read its volumes.
    /// </summary>
    private async Task<bool> IsNewOnOpenShiftAsync(CancellationToken cancellationToken)
    {
        var constraints = new ObjectKey(InstallTypes.Crds, "", "securitycontextconstraints.security.openshift.io");
        var spool = new ObjectKey(ResourceType.PersistentVolumeClaims, request.Namespace, "data-gitopskafka-worker-0");
        return await api.GetAsync(constraints, cancellationToken) is not null
            && await api.GetAsync(spool, cancellationToken) is null;
    }

    /// <summary>Sets the size of a StatefulSet's PVCs. The size is immutable, so a live one is kept.</summary>
    private async Task<KubeObject> WithSpoolSizeAsync(KubeObject item, CancellationToken cancellationToken)
    {
        if (item.Key.Type != ResourceType.StatefulSets)
            return item;
        var live = await api.GetAsync(item.Key, cancellationToken);
        var json = item.ToNode();
        RequestsOf(json)["storage"] = live is null ? NewSpoolSize : RequestsOf(live.ToNode())["storage"]!.ToString();
        return KubeObject.Of(item.Key.Type, json);

        static JsonNode RequestsOf(JsonObject statefulSet) =>
            statefulSet["spec"]!["volumeClaimTemplates"]![0]!["spec"]!["resources"]!["requests"]!;
    }

    private async Task ApplyNamespaceAsync(InstallConfig config, CancellationToken cancellationToken)
    {
        var json = InstallManifests.Render(config).Single(item => item.Key.Type == ResourceType.Namespaces).ToNode();
        var live = await Installation.FindNamespaceAsync(cancellationToken);
        if (live is { IsTerminating: true })
            throw new CommandException($"the namespace {config.Namespace} is being deleted; try again when it is gone");
        // The Pod Security labels could lock other workloads out of a namespace that the user created.
        if (live is not null && !InstallLabels.IsManagedByCli(live))
            json["metadata"]!["labels"] = new JsonObject { [MetadataKeys.Operator] = "true" };
        await Writer.ApplyAsync(KubeObject.Of(ResourceType.Namespaces, json), cancellationToken);
    }

    private async Task ApplyCrdsAsync(CancellationToken cancellationToken)
    {
        foreach (var crd in InstallManifests.Crds)
            await Writer.ApplyAsync(crd, cancellationToken);
        await Waiter.WaitAsync("the CRDs", () => GetCrdReadinessAsync(cancellationToken), cancellationToken);
    }

    private async Task<Readiness> GetCrdReadinessAsync(CancellationToken cancellationToken)
    {
        foreach (var key in InstallManifests.Crds.Select(crd => crd.Key))
        {
            var live = await api.GetAsync(key, cancellationToken);
            if (live is null || live.IsTerminating || !live.IsConditionTrue("Established"))
                return Readiness.Pending($"{key.Name} is not established", $"run 'kubectl describe crd {key.Name}'");
        }

        return Readiness.Ready("the CRDs are established");
    }

    /// <returns>The resource version of the Secret, or an empty string if the installation has none.</returns>
    private async Task<string> ApplyEventTopicSecretAsync(InstallConfig config, CancellationToken cancellationToken)
    {
        if (request.EventTopicSecret is { } desired)
            await Writer.ApplyAsync(desired, cancellationToken);
        var key = new ObjectKey(ResourceType.Secrets, config.Namespace, InstallSecrets.EventTopic);
        if (await api.GetAsync(key, cancellationToken) is not { } live)
            return "";
        if (config.HasExternalKafka || !InstallLabels.IsManagedByCli(live))
            return live.ResourceVersion;
        // The properties of an external Kafka would override those of the event cluster.
        await Writer.DeleteAsync(live, cancellationToken);
        return "";
    }

    /// <summary>Deletes the objects of an earlier version that this version no longer has.</summary>
    private async Task PruneAsync(List<KubeObject> desired, CancellationToken cancellationToken)
    {
        foreach (var live in await Installation.ListOwnedAsync(cancellationToken))
        {
            if (!InstallSecrets.Contains(live.Key) && !desired.Exists(item => item.Key == live.Key))
                await Writer.DeleteAsync(live, cancellationToken);
        }
    }
}
