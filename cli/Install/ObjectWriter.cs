namespace GitOpsKafka.Cli.Install;

/// <summary>Applies and deletes objects, and prints the name of each object that changed. Not thread-safe.</summary>
internal sealed class ObjectWriter(IKubernetesApi api, IInstallReporter console)
{
    private static readonly ApplyOptions Apply = new(MetadataKeys.InstallManager);

    /// <summary>The number of objects that were created, changed or deleted so far.</summary>
    public int ChangeCount { get; private set; }

    /// <summary>Formats a key as <c>Kind/namespace/name</c> or, if it is cluster-scoped, <c>Kind/name</c>.</summary>
    public static string NameOf(ObjectKey key) =>
        key.Namespace.Length == 0 ? $"{key.Type.Kind}/{key.Name}" : key.ToString();

    /// <summary>
    /// Applies an object unless a dry run shows that nothing would change. Some API servers store an object again after
    /// an apply that changes only the timestamp in <c>managedFields</c>.
    /// </summary>
    public async Task ApplyAsync(KubeObject desired, CancellationToken cancellationToken)
    {
        var live = await CheckAsync(desired, cancellationToken);
        if (InstallationObjects.IsProvidedAccount(live))
        {
            console.Warn($"{NameOf(desired.Key)} already exists; it is not changed, but gets the roles of GitOpsKafka");
            return;
        }

        if (live is not null)
        {
            var predicted = await api.ApplyAsync(desired, Apply with { DryRun = true }, cancellationToken);
            if (JsonNode.DeepEquals(ContentOf(live), ContentOf(predicted)))
                return;
        }

        await api.ApplyAsync(Preconditions.Pin(desired, live), Apply, cancellationToken);
        Report(desired.Key, live is null ? "created" : "configured");
    }

    /// <returns>The object that an apply would replace, or null if there is none.</returns>
    /// <exception cref="KubernetesApiException">The object is foreign, or it could not be read.</exception>
    public async Task<KubeObject?> CheckAsync(KubeObject desired, CancellationToken cancellationToken)
    {
        var live = await api.GetAsync(desired.Key, cancellationToken);
        if (!InstallationObjects.IsProvidedAccount(live))
            InstallationObjects.RequireReplaceable(live, desired);
        return live;
    }

    public async Task DeleteAsync(KubeObject live, CancellationToken cancellationToken)
    {
        if (await api.DeleteAsync(live.Key, live.Uid, cancellationToken))
            Report(live.Key, "deleted");
    }

    private static JsonObject ContentOf(KubeObject live)
    {
        var json = live.ToNode();
        json.Remove("status");
        var metadata = json["metadata"]!.AsObject();
        metadata.Remove("managedFields");
        metadata.Remove("resourceVersion");
        return json;
    }

    private void Report(ObjectKey key, string action)
    {
        ChangeCount++;
        console.Report($"{NameOf(key)} {action}");
    }
}
