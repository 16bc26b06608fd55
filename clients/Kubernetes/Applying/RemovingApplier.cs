using System.Net;

namespace GitOpsKafka.Clients.Kubernetes.Applying;

/// <summary>
/// Applies a GitOpsKafka resource even if that empties an object or a list. Server-side apply alone leaves a null in
/// place of an emptied object, which the schema rejects, and drops an emptied keyed list. Thread-safe.
/// </summary>
/// <remarks>
/// A merge patch then makes the whole change in one write. Removing the value in a separate write would create a state
/// that no commit declares, and that the webhook may deny.
/// </remarks>
internal sealed class RemovingApplier(KubernetesHttpApi api)
{
    private const int MaxAttempts = 5;

    public async Task<KubeObject> ApplyAsync(
        KubeObject desired,
        ApplyOptions options,
        CancellationToken cancellationToken
    )
    {
        if (options.Live is { } live && new FieldRemoval(live, desired, options.FieldManager).IsNeeded)
            return await PatchAndApplyAsync(desired, options, cancellationToken);
        try
        {
            return await api.ApplyOnceAsync(desired, options, cancellationToken);
        }
        catch (KubernetesApiException rejection) when (IsAboutNull(rejection))
        {
            return await PatchAndApplyAsync(desired, options, cancellationToken);
        }
    }

    private static bool IsAboutNull(KubernetesApiException rejection) =>
        rejection.Status == HttpStatusCode.UnprocessableEntity
        && rejection.Message.Contains("Invalid value: \"null\"", StringComparison.Ordinal);

    /// <returns>Null if the resource does not exist.</returns>
    private async Task<KubeObject?> PatchAsync(
        KubeObject desired,
        ApplyOptions options,
        CancellationToken cancellationToken
    )
    {
        var hasPrecondition = desired.At("metadata", "resourceVersion") is not null;
        for (var attempt = 1; ; attempt++)
        {
            // A cached resource lacks the managed fields of its status.
            if (await api.GetAsync(desired.Key, cancellationToken) is not { } live)
                return null;
            try
            {
                var patch = new FieldRemoval(live, desired, options.FieldManager).Patch;
                return await api.PatchAsync(desired.Key, patch, options, cancellationToken);
            }
            catch (KubernetesApiException outdated)
                when (outdated.IsConflict && !hasPrecondition && attempt < MaxAttempts)
            {
                // The caller did not request a precondition, so the next attempt reads the resource again.
            }
        }
    }

    private async Task<KubeObject> PatchAndApplyAsync(
        KubeObject desired,
        ApplyOptions options,
        CancellationToken cancellationToken
    )
    {
        if (await PatchAsync(desired, options, cancellationToken) is not { } patched)
            return await api.ApplyOnceAsync(desired, options, cancellationToken);
        if (options.DryRun)
            return patched;

        // The resource now looks applied, so no later change would repeat the remaining steps. Each request still has
        // its timeout.
        var json = desired.ToNode();
        var metadata = json["metadata"]!.AsObject();
        metadata.Remove("resourceVersion");
        metadata["uid"] = patched.Uid;
        var applied = await api.ApplyOnceAsync(KubeObject.Of(desired.Key.Type, json), options, CancellationToken.None);
        return await ReleasePatchedFieldsAsync(applied, options);
    }

    /// <summary>A patch owns the fields that it sets, which would keep a later apply from removing them.</summary>
    private async Task<KubeObject> ReleasePatchedFieldsAsync(KubeObject live, ApplyOptions options)
    {
        for (var attempt = 1; ; attempt++)
        {
            var entries = live.ToNode()["metadata"]!["managedFields"]!.AsArray();
            if (entries.RemoveAll(entry => FieldRemoval.IsPatchBy(entry!, options.FieldManager)) == 0)
                return live;
            try
            {
                var patch = ApiBodies.ForMetadata(live, "managedFields", entries);
                return await api.PatchAsync(live.Key, patch, options, CancellationToken.None);
            }
            catch (KubernetesApiException outdated) when (outdated.IsConflict && attempt < MaxAttempts)
            {
                if (await api.GetAsync(live.Key, CancellationToken.None) is not { } current)
                    throw;
                live = current;
            }
        }
    }
}
