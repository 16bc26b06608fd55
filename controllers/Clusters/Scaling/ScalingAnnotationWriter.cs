using System.Text.Json.Nodes;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Controllers.Clusters.Scaling;

/// <summary>
/// Writes the <see cref="MetadataKeys.Scaling"/> annotation on live KafkaClusters, and removes the
/// <see cref="MetadataKeys.Rebalance"/> annotation. Thread-safe.
/// </summary>
internal sealed class ScalingAnnotationWriter(IKubernetesApi kubernetes)
{
    private static readonly ApplyOptions Options = new(MetadataKeys.ScalingManager);

    /// <param name="value">The value of the annotation; null to remove it when all data has been moved.</param>
    public Task WriteAsync(KubeObject live, string? value, CancellationToken cancellationToken) =>
        ApplyAsync(live, BuildMetadata(value), cancellationToken);

    /// <summary>
    /// Removes the annotation of a completed rebalance. If the resource has changed since, the annotation stays until
    /// the next pass, because it may hold a new request.
    /// </summary>
    /// <param name="live">The resource from which the moves were planned.</param>
    public async Task CompleteRebalanceAsync(KubeObject live, CancellationToken cancellationToken)
    {
        // Only the field manager that owns the annotation can remove it. Applying a different value takes ownership,
        // and signals to watchers that the rebalance is complete. Both applies repeat the record of a scale-out that
        // waited for a drain, because they would otherwise remove it.
        var scaling = live.Annotation(MetadataKeys.Scaling);
        var metadata = BuildMetadata(scaling);
        (metadata["annotations"] ??= new JsonObject())[MetadataKeys.Rebalance] = "";
        if (await TryApplyIfUnchangedAsync(live, metadata, cancellationToken))
            await WriteAsync(live, scaling, cancellationToken);
    }

    /// <summary>
    /// Removes the empty annotation that remains if a worker stops during <see cref="CompleteRebalanceAsync"/>. It
    /// would make the next <c>kubectl annotate</c> fail.
    /// </summary>
    public async Task RemoveCompletedRebalanceAsync(KubeObject live, CancellationToken cancellationToken)
    {
        if (live.Annotation(MetadataKeys.Rebalance) is "")
            await TryApplyIfUnchangedAsync(
                live,
                BuildMetadata(live.Annotation(MetadataKeys.Scaling)),
                cancellationToken
            );
    }

    /// <returns>False if the resource has changed.</returns>
    private async Task<bool> TryApplyIfUnchangedAsync(
        KubeObject live,
        JsonObject metadata,
        CancellationToken cancellationToken
    )
    {
        metadata["resourceVersion"] = live.ResourceVersion;
        try
        {
            await ApplyAsync(live, metadata, cancellationToken);
            return true;
        }
        catch (KubernetesApiException failure) when (failure.IsConflict)
        {
            return false;
        }
    }

    private Task<KubeObject> ApplyAsync(KubeObject live, JsonObject metadata, CancellationToken cancellationToken) =>
        kubernetes.ApplyAsync(live.ToApplyPatch("metadata", metadata), Options, cancellationToken);

    private static JsonObject BuildMetadata(string? scaling) =>
        scaling is null
            ? new JsonObject()
            : new JsonObject { ["annotations"] = new JsonObject { [MetadataKeys.Scaling] = scaling } };
}
