using GitOpsKafka.Core.Kinds.Sources;
using GitOpsKafka.Worker.Migrations;

namespace GitOpsKafka.Worker.Setup;

/// <summary>
/// Performs the writes that a Helm release cannot perform itself. Helm does not own the release namespace, and it
/// cannot create a GitSource before the CRD exists and the webhook is running. Each step is idempotent, so all workers
/// can run it. Thread-safe.
/// </summary>
internal sealed class InstallationSetup(IKubernetesApi kubernetes, IOptions<SetupOptions> options)
{
    private static readonly ApplyOptions Apply = new(MetadataKeys.SetupManager);

    /// <summary>Sets the label by which the NetworkPolicies of managed clusters admit GitOpsKafka.</summary>
    /// <exception cref="KubernetesApiException">The API server did not respond, or rejected the request.</exception>
    public Task LabelNamespaceAsync(CancellationToken cancellationToken)
    {
        var metadata = new JsonObject
        {
            ["name"] = options.Value.Namespace,
            ["labels"] = new JsonObject { [MetadataKeys.Operator] = "true" },
        };
        var json = ResourceType.Namespaces.NewObject(metadata);
        return kubernetes.ApplyAsync(KubeObject.Of(ResourceType.Namespaces, json), Apply, cancellationToken);
    }

    /// <summary>
    /// Applies the GitSource with <see cref="SeedAsync"/>. As with other objects of a Helm release, a manual
    /// change lasts until the release changes, so the input is the version of the ConfigMap.
    /// </summary>
    /// <returns>The key of the GitSource if it was applied; otherwise null.</returns>
    /// <exception cref="KubernetesApiException">The API server did not respond, or rejected a request.</exception>
    /// <exception cref="FormatException">The ConfigMap is missing or invalid.</exception>
    public async Task<ObjectKey?> ApplySourceAsync(string configMapName, CancellationToken cancellationToken)
    {
        var key = new ObjectKey(ResourceType.ConfigMaps, options.Value.Namespace, configMapName);
        var configMap = await kubernetes.GetAsync(key, cancellationToken)
            ?? throw new FormatException($"{key} does not exist; create it, or remove Setup:SourceConfigMap");
        var desired = RenderSource(configMap);
        var hash = TextHash.Of($"{configMap.Uid}/{configMap.ResourceVersion}");
        var isApplied = await SeedAsync(kubernetes, desired, hash, Apply, _ => true, cancellationToken);
        return isApplied ? desired.Key : null;
    }

    /// <summary>
    /// Applies a resource of the installation if it is missing or the hash of its input has changed, so a manual change
    /// lasts until then. A resource that a source manages is left to that source.
    /// </summary>
    /// <param name="mayReplace">Decides about a resource whose status has no hash, as after a restore.</param>
    /// <returns>Whether the resource was applied.</returns>
    /// <exception cref="KubernetesApiException">The resource is foreign, or a request failed.</exception>
    public static async Task<bool> SeedAsync(
        IKubernetesApi api,
        KubeObject defaults,
        string hash,
        ApplyOptions apply,
        Predicate<KubeObject> mayReplace,
        CancellationToken cancellationToken
    )
    {
        var live = await api.GetAsync(defaults.Key, cancellationToken);
        if (live is not null && (live.IsTerminating || !UnmanagedResources.IsUnmanaged(live)))
            return false;
        var recorded = live?.Status.Text(DefaultsRecord.Field);
        if (recorded == hash)
            return false;
        InstallationObjects.RequireReplaceable(live, defaults);
        if (live is not null)
        {
            recorded ??= OriginAnnotations.DefaultsHashOf(live);
            if (recorded == hash || (recorded is null && !mayReplace(live)))
            {
                await RecordAsync(api, live, hash, cancellationToken);
                return false;
            }
        }

        // The precondition keeps this write from replacing a manifest that was just applied from Git.
        var applied = await api.ApplyAsync(Preconditions.Require(defaults, live), apply, cancellationToken);
        await RecordAsync(api, applied, hash, cancellationToken);
        return true;
    }

    private static async Task RecordAsync(
        IKubernetesApi api,
        KubeObject live,
        string hash,
        CancellationToken cancellationToken
    )
    {
        var status = live.ToApplyPatch("status", new JsonObject { [DefaultsRecord.Field] = hash });
        try
        {
            await api.ApplyStatusAsync(Preconditions.Require(status, live), Apply, cancellationToken);
        }
        catch (KubernetesApiException outdated) when (outdated.IsConflict)
        {
            // Another worker may have applied another input since, so the next round decides again.
        }
    }

    private static KubeObject RenderSource(KubeObject configMap)
    {
        var metadata = new JsonObject
        {
            ["name"] = ReadKey(configMap, "name"),
            ["namespace"] = configMap.Key.Namespace,
            // Kubernetes deletes the GitSource with the ConfigMap. The resources of a deleted GitSource keep running.
            ["ownerReferences"] = new JsonArray(configMap.ToOwnerReference()),
        };
        var json = ResourceKinds.Sources.NewObject(metadata);
        try
        {
            json["spec"] = JsonNode.Parse(ReadKey(configMap, "spec"));
        }
        catch (JsonException exception)
        {
            throw new FormatException($"the key spec of {configMap.Key} must be JSON: {exception.Message}", exception);
        }

        return KubeObject.Of(ResourceKinds.Sources, json);
    }

    private static string ReadKey(KubeObject configMap, string key) =>
        configMap.At("data", key)?.GetString()
        ?? throw new FormatException($"{configMap.Key} has no key {key}; it needs the keys name and spec");
}
