using System.Text.Json.Nodes;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Adapters.Kubernetes;

/// <summary>Sends the write of <see cref="ApplyOptions.IsMergePatch"/>. Thread-safe.</summary>
/// <remarks>
/// A patch that creates the map of labels or annotations owns that map. Once it owns no key of the map, Kubernetes 1.20
/// gives it all keys, which no apply could then remove. The worker therefore releases the map.
/// </remarks>
internal sealed class MergePatcher(KubernetesHttpApi api)
{
    public async Task<KubeObject> PatchAsync(
        KubeObject patch,
        ApplyOptions options,
        CancellationToken cancellationToken
    )
    {
        // The server may serve the type in another version.
        var json = patch.ToNode();
        json.Remove("apiVersion");
        var patched = await api.PatchAsync(patch.Key, json, options, cancellationToken);
        if (options.FieldManager != MetadataKeys.WorkerManager || ReleaseMaps(patched) is not { } entries)
            return patched;
        try
        {
            var release = ApiBodies.ForMetadata(patched, "managedFields", entries);
            return await api.PatchAsync(patch.Key, release, options, cancellationToken);
        }
        catch (KubernetesApiException outdated) when (outdated.IsConflict)
        {
            // The patch itself has succeeded, and the one that removes its key tries again.
            return patched;
        }
    }

    /// <returns>The new <c>metadata.managedFields</c>, or null if the worker owns neither map.</returns>
    private static JsonArray? ReleaseMaps(KubeObject patched)
    {
        var entries = patched.ToNode()["metadata"]!["managedFields"]?.AsArray() ?? [];
        var own = entries.FirstOrDefault(entry => (string?)entry!["manager"] == MetadataKeys.WorkerManager);
        if (own?["fieldsV1"] is not JsonObject fields || fields["f:metadata"] is not JsonObject metadata)
            return null;
        var isReleased = false;
        foreach (var name in (string[])["f:annotations", "f:labels"])
        {
            if (metadata[name] is JsonObject keys)
                isReleased |= keys.Count == 0 ? metadata.Remove(name) : keys.Remove(".");
        }

        // An empty set would claim the metadata itself.
        if (metadata.Count == 0)
            fields.Remove("f:metadata");
        return isReleased ? entries : null;
    }
}
