using System.Text.Json;
using System.Text.Json.Nodes;
using GitOpsKafka.Platform.Kinds.Clusters.Healing;
using GitOpsKafka.Platform.Kinds.Clusters.Requests;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Planning.Diffing;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Controllers.Clusters.Automation;

/// <summary>
/// Writes and removes the annotations of a <see cref="ClusterRequest"/>. Each method returns false if the cluster has
/// changed since it was read, because the change may be a user's request. Thread-safe.
/// </summary>
internal sealed class ClusterRequestWriter(IKubernetesApi kubernetes, ActionResultRecorder results)
{
    public Task<bool> TrySetAsync(
        KubeObject live,
        ClusterRequest request,
        AutomaticRequest automatic,
        CancellationToken cancellationToken
    )
    {
        var annotations = new JsonObject
        {
            [request.Annotation] = automatic.Value,
            [request.ReasonAnnotation] = JsonSerializer.Serialize(automatic, ResourceJson.Options),
        };
        return TryApplyAsync(live, request, annotations, cancellationToken);
    }

    /// <summary>An automatic request has the same field manager as the record, so the write repeats it.</summary>
    public Task<bool> TryRecordAsync(KubeObject live, NodeReplacement record, CancellationToken cancellationToken)
    {
        var request = ClusterRequest.Replace;
        var annotations = new JsonObject
        {
            [NodeReplacement.Annotation] = JsonSerializer.Serialize(record, ResourceJson.Options),
        };
        if (request.FindAutomatic(live) is not null)
        {
            annotations[request.Annotation] = request.ValueIn(live);
            annotations[request.ReasonAnnotation] = live.Annotation(request.ReasonAnnotation);
        }
        return TryApplyAsync(live, request, annotations, cancellationToken);
    }

    /// <summary>Only the owner of an annotation can remove it, so a user's request is first set to an empty value.</summary>
    public Task<bool> TryRemoveAsync(KubeObject live, ClusterRequest request, CancellationToken cancellationToken) =>
        request.ValueIn(live) is null || request.FindAutomatic(live) is not null
            ? TryClearAsync(live, request, isWithdrawn: false, cancellationToken)
            : TryCompleteAsync(live, request, cancellationToken);

    /// <summary>Removes a request after an empty value, by which a watcher distinguishes it from a cancellation.</summary>
    public async Task<bool> TryCompleteAsync(
        KubeObject live,
        ClusterRequest request,
        CancellationToken cancellationToken
    )
    {
        var record = results.Conclude(live, request, isWithdrawn: false);
        var annotations = AnnotationsOf(request, record) ?? [];
        annotations[request.Annotation] = "";
        if (await TryWriteAsync(live, request, annotations, cancellationToken) is not { } emptied)
            return false;
        if (record is null)
        {
            await kubernetes.ApplyAsync(
                live.ToApplyPatch("metadata", []),
                new ApplyOptions(request.Manager),
                cancellationToken
            );
            return true;
        }

        results.Record(live, record);
        // After a conflict, the empty value is removed together with the record.
        await TryWriteAsync(emptied, request, AnnotationsOf(request, record), cancellationToken);
        return true;
    }

    /// <summary>
    /// Removes the record of a request that has ended, and the empty value that a crash may have left.
    /// </summary>
    public Task<bool> TryRemoveRecordAsync(
        KubeObject live,
        ClusterRequest request,
        CancellationToken cancellationToken
    ) => TryApplyAsync(live, request, annotations: null, cancellationToken);

    /// <summary>Removes an automatic request that is no longer needed.</summary>
    public Task<bool> TryWithdrawAsync(KubeObject live, ClusterRequest request, CancellationToken cancellationToken) =>
        TryClearAsync(live, request, isWithdrawn: true, cancellationToken);

    /// <summary>Removes the reason of a request that a user has withdrawn, or an empty value after a crash.</summary>
    public async Task RemoveLeftoversAsync(KubeObject live, ClusterRequest request, CancellationToken cancellationToken)
    {
        // The record of a request that has ended stays until ActionResultLoop removes it.
        if (
            request.ValueIn(live) is null
            && request.FindRecord(live) is not { Result: not null }
            && (live.Annotation(request.Annotation) ?? live.Annotation(request.ReasonAnnotation)) is not null
        )
        {
            // An empty value means completion only if the worker has written it.
            var users = FieldOwners.Of(live, [new FieldDelta(request.Path, null, null)]);
            var isWithdrawn =
                live.Annotation(request.Annotation) is null || users.Any(user => user.Manager != request.Manager);
            await TryClearAsync(live, request, isWithdrawn, cancellationToken);
        }
    }

    private async Task<bool> TryClearAsync(
        KubeObject live,
        ClusterRequest request,
        bool isWithdrawn,
        CancellationToken cancellationToken
    )
    {
        var record = results.Conclude(live, request, isWithdrawn);
        if (!await TryApplyAsync(live, request, AnnotationsOf(request, record), cancellationToken))
            return false;
        if (record is not null)
            results.Record(live, record);
        return true;
    }

    private static JsonObject? AnnotationsOf(ClusterRequest request, AutomaticRequest? record) =>
        record is null
            ? null
            : new() { [request.ReasonAnnotation] = JsonSerializer.Serialize(record, ResourceJson.Options) };

    private async Task<bool> TryApplyAsync(
        KubeObject live,
        ClusterRequest request,
        JsonObject? annotations,
        CancellationToken cancellationToken
    ) => await TryWriteAsync(live, request, annotations, cancellationToken) is not null;

    /// <returns>The cluster after the write, or null after a conflict.</returns>
    private async Task<KubeObject?> TryWriteAsync(
        KubeObject live,
        ClusterRequest request,
        JsonObject? annotations,
        CancellationToken cancellationToken
    )
    {
        var metadata = new JsonObject { ["resourceVersion"] = live.ResourceVersion };
        if (annotations is not null)
            metadata["annotations"] = annotations;
        try
        {
            return await kubernetes.ApplyAsync(
                live.ToApplyPatch("metadata", metadata),
                new ApplyOptions(request.Manager),
                cancellationToken
            );
        }
        catch (KubernetesApiException failure) when (failure.IsConflict)
        {
            return null;
        }
    }
}
