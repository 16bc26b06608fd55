using System.Net;
using GitOpsKafka.Core.Approvals;
using GitOpsKafka.Core.Kinds;
using GitOpsKafka.Worker.Migrations;
using GitOpsKafka.Worker.Writes;

namespace GitOpsKafka.Worker.Runner.Reporting;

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
        if (
            resource is { IsAssumed: false, Live: { } known }
            && await TryWriteAsync(known, status(known), cancellationToken) is { } written
        )
        {
            resource.Confirm(written);
            return;
        }

        // The result is not recorded, so that a later step still notices that the resource has changed.
        if (await kubernetes.GetAsync(resource.Key, cancellationToken) is { } live)
            await WriteAsync(live, status(live), cancellationToken);
    }

    /// <summary>Writes a status even if the resource has changed, unless it was deleted.</summary>
    public Task WriteAsync<T>(KubeObject live, T status, CancellationToken cancellationToken) =>
        RepeatAsync(live, current => WriteOrConflictAsync(current, status, cancellationToken), cancellationToken);

    /// <summary>Writes a status on the condition that the resource has not changed.</summary>
    /// <returns>The updated resource, or the given one if its status was already equal.</returns>
    /// <exception cref="KubernetesApiException">The resource was changed or deleted.</exception>
    public Task<KubeObject> WriteOrConflictAsync<T>(KubeObject live, T status, CancellationToken cancellationToken)
    {
        var json = PodCauses.AddTo(
            WithoutRemoval(JsonSerializer.SerializeToElement(status, ResourceJson.Options)),
            podProblems?.ProblemsOf(live.Key) ?? []
        );
        json = conflicts?.AddTo(json, live) ?? json;
        foreach (var field in ResourceKinds.Get(live.Key.Type.Kind).StatusRecords)
            json = With(json, field, live.Status.Field(field));
        return ApplyIfChangedAsync(live, json, cancellationToken);
    }

    /// <summary>Writes a status that was computed from a cached resource, unless that resource has changed.</summary>
    /// <returns>False if the live status was already equal, or if the resource was changed or deleted.</returns>
    public async Task<bool> WriteIfUnchangedAsync<T>(KubeObject live, T status, CancellationToken cancellationToken)
        where T : notnull =>
        await TryWriteAsync(live, status, cancellationToken) is { } written && !ReferenceEquals(written, live);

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
        return await RepeatAsync(live, WriteOnceAsync, cancellationToken)
            ?? throw new KubernetesApiException(HttpStatusCode.Conflict, "Conflict", $"{live.Key} was deleted");

        Task<KubeObject> WriteOnceAsync(KubeObject current)
        {
            var record = JsonSerializer.SerializeToElement(value(current), ResourceJson.Options);
            var status = StatusWithoutBlock(current) ?? JsonElement.Parse("{}");
            var json = With(status, field, record);
            return JsonElement.DeepEquals(status, json)
                ? Task.FromResult(current)
                : ApplyIfChangedAsync(current, json, cancellationToken);
        }
    }

    /// <summary>Writes only the records of the accepted and the applied manifest.</summary>
    public Task WriteAcceptanceAsync(KubeObject live, CancellationToken cancellationToken)
    {
        return RepeatAsync(live, WriteOnceAsync, cancellationToken);

        Task<KubeObject> WriteOnceAsync(KubeObject current)
        {
            var json = WithManifestRecords(JsonElement.Parse("{}"), current);
            return ApplyAsync(
                current,
                json,
                MetadataKeys.AcceptanceManager,
                current.ResourceVersion,
                cancellationToken
            );
        }
    }

    /// <returns>The resource afterward; null if it was changed or deleted.</returns>
    private async Task<KubeObject?> TryWriteAsync<T>(KubeObject live, T status, CancellationToken cancellationToken)
    {
        try
        {
            return await WriteOrConflictAsync(live, status, cancellationToken);
        }
        catch (KubernetesApiException failure) when (IsOutdated(failure))
        {
            return null;
        }
    }

    /// <summary>
    /// Repeats a conditional write with the current resource, because another worker may have written a newer record.
    /// An older acceptance would exempt its manifest from the checks, and would no longer excuse existing violations.
    /// </summary>
    /// <returns>The resource afterward; null if it was deleted.</returns>
    private async Task<KubeObject?> RepeatAsync(
        KubeObject live,
        Func<KubeObject, Task<KubeObject>> write,
        CancellationToken cancellationToken
    )
    {
        for (var attempt = 1; ; attempt++)
        {
            try
            {
                return await write(live);
            }
            catch (KubernetesApiException failure) when (IsOutdated(failure) && attempt < MaxAttempts)
            {
                if (await kubernetes.GetAsync(live.Key, cancellationToken) is not { } found || found.Uid != live.Uid)
                    return null;
                live = found;
            }
        }
    }

    private static bool IsOutdated(KubernetesApiException failure) =>
        failure.IsConflict || failure.Status == HttpStatusCode.NotFound;

    private async Task<KubeObject> ApplyIfChangedAsync(
        KubeObject live,
        JsonElement json,
        CancellationToken cancellationToken
    )
    {
        json = WithManifestRecords(json, live);
        if (StatusWithoutBlock(live) is { } liveStatus && JsonElement.DeepEquals(liveStatus, json))
            return live;
        return await ApplyAsync(live, json, MetadataKeys.StatusManager, live.ResourceVersion, cancellationToken);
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
