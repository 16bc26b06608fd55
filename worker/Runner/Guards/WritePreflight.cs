using System.Net;
using GitOpsKafka.Worker.Writes;

namespace GitOpsKafka.Worker.Runner.Guards;

/// <summary>
/// Checks the generated objects of a change before the first of them is written. A later failure could leave a
/// ConfigMap that names a missing plugin, or a deleted StatefulSet that cannot be recreated. Thread-safe.
/// </summary>
/// <param name="images">Resolves the <see cref="DownloadImage"/>. Null omits that.</param>
internal sealed class WritePreflight(IKubernetesApi kubernetes, WorkerImageReader? images = null)
{
    /// <exception cref="KubernetesApiException">
    /// The API server does not store a field, a StatefulSet would use a foreign object, or an image is unknown.
    /// </exception>
    public async Task CheckAsync(ChangeRun run, IReadOnlyList<Effect> effects, CancellationToken cancellationToken)
    {
        // A new resource is created first, because its status reports the failure.
        if (effects.Any(effect => effect is Effect.ApplyObject { Exists: false } write && IsResource(write.Desired)))
            return;
        foreach (var effect in effects)
        {
            var desired = (effect as Effect.ApplyObject)?.Desired ?? (effect as Effect.ReplaceObject)?.Desired;
            if (desired is null || IsResource(desired) || run.CheckedWrites.Contains(effect.Describe()))
                continue;
            desired = await ResolveImageAsync(desired, cancellationToken);
            if (desired.Key.Type == ResourceType.StatefulSets)
                await new OwnershipCheck(kubernetes).RequireAsync(desired.Key, desired, cancellationToken);
            if (await FindUnsupportedAsync(desired, effect is Effect.ReplaceObject, cancellationToken) is { } message)
                throw new KubernetesApiException(HttpStatusCode.BadRequest, GatedFields.FieldNotSupported, message);
            run.CheckedWrites.Add(effect.Describe());
        }
    }

    /// <summary>Returns the object with the image of the worker in place of the placeholder, if it has one.</summary>
    /// <exception cref="KubernetesApiException">The object needs that image, and it is unknown.</exception>
    public async Task<KubeObject> ResolveImageAsync(KubeObject desired, CancellationToken cancellationToken)
    {
        if (images is null || !DownloadImage.IsUnresolved(desired))
            return desired;
        if (await images.ReadAsync(cancellationToken) is { } image)
            return DownloadImage.Set(desired, image.Name);
        throw new KubernetesApiException(
            HttpStatusCode.BadRequest,
            "ImageUnknown",
            $"{desired.Key} needs the image of GitOpsKafka to download plugins or the JMX exporter, and the worker "
                + "cannot read it from the StatefulSet gitopskafka-worker; set Worker:Image"
        );
    }

    /// <returns>The message for a field that the API server would not store, or null.</returns>
    public async Task<string?> FindUnsupportedAsync(
        KubeObject desired,
        bool isRecreated,
        CancellationToken cancellationToken
    )
    {
        if (!isRecreated && !GatedFields.ExistIn(desired))
            return null;
        var live = await kubernetes.GetAsync(desired.Key, cancellationToken);
        // The server evidently stores these fields. A recreation deletes the object, so it is always checked.
        if (!isRecreated && live is not null && GatedFields.AreStoredIn(live, desired))
            return null;
        var probe = desired.ToNode();
        // The server would reject a change of the immutable fields under the existing name.
        if (isRecreated)
            probe["metadata"]!["name"] = $"{desired.Key.Name}--dry-run";
        try
        {
            var response = await kubernetes.ApplyAsync(
                KubeObject.Of(desired.Key.Type, probe),
                new ApplyOptions(MetadataKeys.FieldManager, DryRun: true),
                cancellationToken
            );
            return GatedFields.DescribeDropped(desired, response, live);
        }
        catch (KubernetesApiException failure)
            when (GatedFields.DescribeUnknown(desired.Key, failure.Message) is { } message)
        {
            // The server responds with 500, which would otherwise be retried forever.
            return message;
        }
        catch (KubernetesApiException failure)
            when (isRecreated && failure.Message.Contains("exceeded quota", StringComparison.Ordinal))
        {
            // Only the probe is a second object. The server checks quotas last, so the probe has passed validation.
            return null;
        }
    }

    private static bool IsResource(KubeObject desired) => desired.Key.Type.Group == ResourceKinds.Group;
}
