using System.Net;
using System.Text.Json;
using System.Text.Json.Nodes;
using GitOpsKafka.Controllers.Migrations;
using GitOpsKafka.Controllers.Writes;
using GitOpsKafka.Platform.Approvals;
using GitOpsKafka.Platform.Kinds;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Platform.Status;

namespace GitOpsKafka.Controllers.Runner;

/// <summary>Writes the status of a resource if it differs from the live status.</summary>
/// <param name="podProblems">Explains failing pods in the conditions of every kind. Null omits that.</param>
/// <param name="conflicts">Names the foreign objects that prevent background work. Null omits that.</param>
/// <param name="acceptances">Adds the records of the accepted and the applied manifest. Null omits both.</param>
internal sealed class StatusWriter(
    IKubernetesApi kubernetes,
    TimeProvider time,
    PodProblemLoop? podProblems = null,
    NameConflicts? conflicts = null,
    Acceptances? acceptances = null
)
{
    private const int MaxAttempts = 5;

    public DateTimeOffset Now => time.GetUtcNow();

    public NameConflicts? Conflicts => conflicts;

    /// <summary>
    /// Writes the status of the resource that a change belongs to. It starts from the last known state, which is the
    /// precondition of the write, and reads the resource only if that state is outdated. Does nothing if the resource
    /// does not exist.
    /// </summary>
    public async Task WriteAsync<T>(
        TrackedResource resource,
        Func<KubeObject, T> status,
        CancellationToken cancellationToken
    )
    {
        if (resource is { IsAssumed: false, Live: { } known })
        {
            try
            {
                resource.Confirm(
                    await WriteIfChangedAsync(known, status(known), isConditional: true, cancellationToken)
                );
                return;
            }
            catch (KubernetesApiException outdated)
                when (outdated.IsConflict || outdated.Status == HttpStatusCode.NotFound)
            {
                // The resource was changed or deleted in the meantime, so it is read below.
            }
        }

        // The result is not recorded, so that a later step still notices that the resource has changed.
        if (await kubernetes.GetAsync(resource.Key, cancellationToken) is { } live)
            await WriteAsync(live, status(live), cancellationToken);
    }

    /// <returns>False if the live status was already equal.</returns>
    public async Task<bool> WriteAsync<T>(KubeObject live, T status, CancellationToken cancellationToken)
    {
        var written = acceptances is null
            ? await WriteIfChangedAsync(live, status, isConditional: false, cancellationToken)
            : await KeepAcceptanceAsync(
                live,
                current => WriteIfChangedAsync(current, status, isConditional: true, cancellationToken),
                cancellationToken
            );
        return !ReferenceEquals(written, live);
    }

    /// <summary>Writes a status on the condition that the resource has not changed.</summary>
    /// <exception cref="KubernetesApiException">The resource was changed or deleted.</exception>
    public Task WriteOrConflictAsync<T>(KubeObject live, T status, CancellationToken cancellationToken) =>
        WriteIfChangedAsync(live, status, isConditional: true, cancellationToken);

    /// <summary>Writes a status that was computed from a cached resource, unless that resource has changed.</summary>
    /// <returns>False if the live status was already equal, or if the resource was changed or deleted.</returns>
    public async Task<bool> WriteIfUnchangedAsync<T>(KubeObject live, T status, CancellationToken cancellationToken)
        where T : notnull
    {
        try
        {
            return !ReferenceEquals(
                await WriteIfChangedAsync(live, status, isConditional: true, cancellationToken),
                live
            );
        }
        catch (KubernetesApiException outdated) when (outdated.IsConflict || outdated.Status == HttpStatusCode.NotFound)
        {
            return false;
        }
    }

    /// <summary>
    /// Writes the condition that reports a blocked change, and the state of a blocked deletion. They have their own
    /// field manager, so the writers of the remaining status can ignore them.
    /// </summary>
    /// <param name="block">Null to remove the block.</param>
    /// <returns>The resource afterward.</returns>
    public Task<KubeObject> WriteBlockAsync(KubeObject live, BlockStatus? block, CancellationToken cancellationToken) =>
        ApplyBlockAsync(live, block, resourceVersion: null, cancellationToken);

    /// <summary>Like <see cref="WriteBlockAsync"/>, but on the condition that the resource has not changed.</summary>
    /// <exception cref="KubernetesApiException">The resource was changed or deleted.</exception>
    public Task WriteBlockOrConflictAsync(KubeObject live, BlockStatus block, CancellationToken cancellationToken) =>
        ApplyBlockAsync(live, block, live.ResourceVersion, cancellationToken);

    private Task<KubeObject> ApplyBlockAsync(
        KubeObject live,
        BlockStatus? block,
        string? resourceVersion,
        CancellationToken cancellationToken
    )
    {
        var status = new JsonObject();
        if (block?.Removal is { } removal)
            status[RemovalStatus.Field] = JsonSerializer.SerializeToNode(removal, ResourceJson.Options);
        if (block?.Approval is { } approval)
            status[NeededApproval.Field] = JsonSerializer.SerializeToNode(approval, ResourceJson.Options);
        if (block?.Condition is { } condition)
            status["conditions"] = new JsonArray(JsonSerializer.SerializeToNode(condition, ResourceJson.Options));
        var json = JsonSerializer.SerializeToElement(status);
        return ApplyAsync(live, json, MetadataKeys.BlockManager, resourceVersion, cancellationToken);
    }

    /// <summary>Writes the condition that reports a rejected manifest, with its own field manager.</summary>
    /// <param name="rejection">The condition; null to remove it.</param>
    public Task WriteRejectionAsync(KubeObject live, Condition? rejection, CancellationToken cancellationToken)
    {
        var status = rejection is null ? new object() : new { Conditions = new[] { rejection } };
        var json = JsonSerializer.SerializeToElement(status, ResourceJson.Options);
        return ApplyAsync(live, json, MetadataKeys.RejectionManager, resourceVersion: null, cancellationToken);
    }

    /// <summary>Writes one of the <see cref="KindDefinition.StatusRecords"/>, unless it has that value.</summary>
    /// <param name="value">Computes the value from the current resource. Null and an empty list remove the field.</param>
    /// <returns>The resource afterward.</returns>
    /// <exception cref="KubernetesApiException">The resource was deleted, or it keeps changing.</exception>
    public async Task<KubeObject> WriteRecordAsync(
        KubeObject live,
        string field,
        Func<KubeObject, object?> value,
        CancellationToken cancellationToken
    )
    {
        for (var attempt = 1; ; attempt++)
        {
            var record = JsonSerializer.SerializeToElement(value(live), ResourceJson.Options);
            var status = StatusWithoutBlock(live) ?? JsonElement.Parse("{}");
            var json = With(status, field, record);
            if (JsonElement.DeepEquals(status, json))
                return live;
            try
            {
                return await ApplyIfChangedAsync(live, json, isConditional: true, cancellationToken);
            }
            catch (KubernetesApiException outdated) when (outdated.IsConflict && attempt < MaxAttempts)
            {
                if (await kubernetes.GetAsync(live.Key, cancellationToken) is not { } found || found.Uid != live.Uid)
                    throw;
                live = found;
            }
        }
    }

    /// <summary>Writes only the records of the accepted and the applied manifest.</summary>
    public Task WriteAcceptanceAsync(KubeObject live, CancellationToken cancellationToken) =>
        KeepAcceptanceAsync(
            live,
            current => WriteAcceptanceOrConflictAsync(current, cancellationToken),
            cancellationToken
        );

    /// <summary>Like <see cref="WriteAcceptanceAsync"/>, but only if the resource has not changed.</summary>
    /// <exception cref="KubernetesApiException">The resource was changed or deleted.</exception>
    public Task<KubeObject> WriteAcceptanceOrConflictAsync(KubeObject live, CancellationToken cancellationToken)
    {
        var json = WithManifestRecords(JsonElement.Parse("{}"), live);
        return ApplyAsync(live, json, MetadataKeys.AcceptanceManager, live.ResourceVersion, cancellationToken);
    }

    /// <summary>
    /// Repeats a conditional write with the current resource, because another worker may have accepted a newer version.
    /// The older record would exempt its manifest from the checks, and would no longer excuse existing violations.
    /// </summary>
    /// <returns>The result of the write, or the given resource if it was deleted.</returns>
    private async Task<KubeObject> KeepAcceptanceAsync(
        KubeObject live,
        Func<KubeObject, Task<KubeObject>> write,
        CancellationToken cancellationToken
    )
    {
        var current = live;
        for (var attempt = 1; ; attempt++)
        {
            try
            {
                return await write(current);
            }
            catch (KubernetesApiException outdated) when (outdated.IsConflict && attempt < MaxAttempts)
            {
                if (await kubernetes.GetAsync(live.Key, cancellationToken) is not { } found || found.Uid != live.Uid)
                    return live;
                current = found;
            }
        }
    }

    /// <returns>The updated resource, or the given one if its status was already equal.</returns>
    private Task<KubeObject> WriteIfChangedAsync<T>(
        KubeObject live,
        T status,
        bool isConditional,
        CancellationToken cancellationToken
    )
    {
        var json = PodCauses.AddTo(
            WithoutRemoval(JsonSerializer.SerializeToElement(status, ResourceJson.Options)),
            podProblems?.ProblemsOf(live.Key) ?? []
        );
        json = conflicts?.AddTo(json, live) ?? json;
        foreach (var field in ResourceKinds.Get(live.Key.Type.Kind).StatusRecords)
            json = With(json, field, live.Status.Field(field));
        return ApplyIfChangedAsync(live, json, isConditional, cancellationToken);
    }

    private async Task<KubeObject> ApplyIfChangedAsync(
        KubeObject live,
        JsonElement json,
        bool isConditional,
        CancellationToken cancellationToken
    )
    {
        json = WithManifestRecords(json, live);
        if (StatusWithoutBlock(live) is { } liveStatus && JsonElement.DeepEquals(liveStatus, json))
            return live;
        var resourceVersion = isConditional ? live.ResourceVersion : null;
        return await ApplyAsync(live, json, MetadataKeys.StatusManager, resourceVersion, cancellationToken);
    }

    /// <summary>
    /// A change adds its record to the status that it writes anyway. Any other writer keeps the stored one.
    /// </summary>
    private JsonElement WithManifestRecords(JsonElement status, KubeObject live)
    {
        if (acceptances is null)
            return status;
        if (AcceptanceGuard.AppliesTo(ResourceKinds.Get(live.Key.Type.Kind)))
            status = acceptances.AddTo(status, live);
        status = With(status, DefaultsRecord.Field, live.Status.Field(DefaultsRecord.Field));
        var applied = WriteScope.RunOf(live.Key)?.RecordFor(live)
            ?? AppliedManifest.StoredIn(live)
            ?? OriginAnnotations.Convert(live);
        return With(status, AppliedManifest.Field, JsonSerializer.SerializeToElement(applied, ResourceJson.Options));
    }

    private Task<KubeObject> ApplyAsync(
        KubeObject live,
        JsonElement status,
        string manager,
        string? resourceVersion,
        CancellationToken cancellationToken
    )
    {
        var desired = live.Key.NewObject();
        desired["status"] = JsonObject.Create(status);
        if (resourceVersion is not null)
            desired["metadata"]!["resourceVersion"] = resourceVersion;
        var options = new ApplyOptions(manager) { Live = live };
        return kubernetes.ApplyStatusAsync(KubeObject.Of(live.Key.Type, desired), options, cancellationToken);
    }

    /// <summary>
    /// Returns the live status without the condition and the record of a blocked change, or null if there is no status.
    /// </summary>
    private static JsonElement? StatusWithoutBlock(KubeObject live)
    {
        if (!live.IsConditionTrue(ReportedBlock.ConditionType))
            return live.Status.Json is { } json ? WithoutRemoval(json) : null;
        var status = live.ToNode()["status"]!;
        status["conditions"]!
            .AsArray()
            .RemoveAll(condition => condition!["type"]!.GetValue<string>() == ReportedBlock.ConditionType);
        return WithoutRemoval(JsonSerializer.SerializeToElement(status));
    }

    /// <summary>The other writers of a status must not own the record, or it would outlast its block.</summary>
    private static JsonElement WithoutRemoval(JsonElement status) =>
        Without(Without(status, RemovalStatus.Field), NeededApproval.Field);

    private static JsonElement With(JsonElement status, string field, JsonElement? value)
    {
        if (
            value is not { ValueKind: not JsonValueKind.Null } record
            || (record.ValueKind == JsonValueKind.Array && record.GetArrayLength() == 0)
        )
            return Without(status, field);
        var json = JsonObject.Create(status)!;
        json[field] = JsonSerializer.SerializeToNode(record);
        return JsonSerializer.SerializeToElement(json);
    }

    private static JsonElement Without(JsonElement status, string field)
    {
        if (status.ValueKind != JsonValueKind.Object || !status.TryGetProperty(field, out _))
            return status;
        var json = JsonObject.Create(status)!;
        json.Remove(field);
        return JsonSerializer.SerializeToElement(json);
    }
}
