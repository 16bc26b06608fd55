using System.Net;

namespace GitOpsKafka.Cli.Import.Strimzi.Input;

/// <summary>Lists Strimzi's resources on a Kubernetes API server. It reads no Secrets.</summary>
internal sealed class StrimziServerReader(IKubernetesApi kubernetes)
{
    /// <param name="namespace">The namespace to read, or null for all namespaces.</param>
    /// <exception cref="CommandException">
    /// Strimzi is not installed, or the user cannot list one of its kinds.
    /// </exception>
    public async Task<List<StrimziResource>> ReadAsync(string? @namespace, CancellationToken cancellationToken)
    {
        var resources = new List<StrimziResource>();
        var servedKinds = new HashSet<string>(StringComparer.Ordinal);
        foreach (var type in StrimziKinds.Types)
        {
            if (servedKinds.Contains(type.Kind))
                continue;
            if (await ListAsync(type, @namespace, cancellationToken) is not { } list)
                continue;
            servedKinds.Add(type.Kind);
            resources.AddRange(list.Items.Select(ToResource));
        }

        resources.AddRange(await ReadConfigMapsAsync(resources, cancellationToken));
        return servedKinds.Count > 0
            ? resources
            : throw new CommandException(
                $"the Kubernetes cluster does not serve {StrimziResource.Group} in version v1beta2 or v1; "
                    + "select another cluster with --context, or pass the manifests with --file"
            );
    }

    /// <summary>
    /// Reads the ConfigMaps with metric rules and log levels. The report lists each one that is missing.
    /// </summary>
    private async Task<List<StrimziResource>> ReadConfigMapsAsync(
        List<StrimziResource> resources,
        CancellationToken cancellationToken
    )
    {
        var keys =
            from resource in resources
            let spec = resource.Kind == StrimziKinds.Kafka ? resource.Spec["kafka"] : resource.Spec
            from field in new[] { spec["metricsConfig"], spec["logging"] }
            let name = field["valueFrom"]["configMapKeyRef"]["name"].Text
            where name is not null && ResourceNames.IsValid(name)
            select new ObjectKey(ResourceType.ConfigMaps, resource.Namespace, name);
        var configMaps = new List<StrimziResource>();
        foreach (var key in keys.Distinct())
        {
            try
            {
                if (await kubernetes.GetAsync(key, cancellationToken) is { } live)
                    configMaps.Add(ToResource(live));
            }
            catch (KubernetesApiException error) when (error.Status == HttpStatusCode.Forbidden)
            {
                // The import needs no permission for ConfigMaps, and reports the field that refers to this one.
            }
        }

        return configMaps;
    }

    private static StrimziResource ToResource(KubeObject live)
    {
        var roots = JsonComposer.TryCompose(live.Json.GetRawText(), ManifestLimits.Default)
            ?? throw new CommandException($"{live.Key} is too large or too deeply nested to be converted");
        return new StrimziResource(null, roots[0], null);
    }

    /// <returns>Null if the server does not serve the type.</returns>
    private async Task<ObjectList?> ListAsync(
        ResourceType type,
        string? @namespace,
        CancellationToken cancellationToken
    )
    {
        try
        {
            return await kubernetes.ListAsync(type, @namespace, null, cancellationToken);
        }
        catch (KubernetesApiException error) when (error.Status == HttpStatusCode.NotFound)
        {
            return null;
        }
        catch (KubernetesApiException error) when (error.Status == HttpStatusCode.Forbidden)
        {
            throw new CommandException(
                $"cannot list {type}: {error.Message}; request the list permission for all resources of the API group "
                    + $"{type.Group}, or export the resources with kubectl and pass them with --file"
            );
        }
    }
}
