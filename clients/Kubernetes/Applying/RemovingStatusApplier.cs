using System.Net;

namespace GitOpsKafka.Clients.Kubernetes.Applying;

/// <summary>
/// Does for the status of a GitOpsKafka resource what <see cref="RemovingApplier"/> does for its manifest. Server-side
/// apply leaves a null in place of an emptied map, and keeps a removed field that an update owns. One patch then
/// replaces the status. Thread-safe.
/// </summary>
/// <remarks>
/// The patch owns the fields that it sets. That ownership stays, because the status subresource does not accept
/// managed fields. <see cref="StatusRemoval"/> allows for it.
/// </remarks>
internal sealed class RemovingStatusApplier(KubernetesHttpApi api)
{
    private const int MaxAttempts = 5;

    public async Task<KubeObject> ApplyAsync(
        KubeObject desired,
        ApplyOptions options,
        CancellationToken cancellationToken
    )
    {
        var precondition = desired.ResourceVersion.Length > 0 ? desired.ResourceVersion : null;
        // An apply would publish the new status together with the remains of the old one.
        if (
            options.Live is { } live
            && StatusRemoval.HasUpdater(live)
            && await PatchAsync(desired, precondition, options, isOnlyForRemoval: true, cancellationToken) is { } done
        )
            return done;

        KubeObject applied;
        try
        {
            applied = await api.ApplyStatusOnceAsync(desired, options, cancellationToken);
        }
        catch (KubernetesApiException rejection) when (rejection.Status == HttpStatusCode.UnprocessableEntity)
        {
            // If the desired status itself is invalid, the patch is rejected too.
            var patched = await PatchAsync(desired, precondition, options, isOnlyForRemoval: false, cancellationToken);
            return patched ?? await api.ApplyStatusOnceAsync(desired, options, cancellationToken);
        }

        if (!HasRemains(applied, desired, options.FieldManager))
            return applied;
        precondition = precondition is null ? null : applied.ResourceVersion;
        return await PatchAsync(desired, precondition, options, isOnlyForRemoval: true, cancellationToken) ?? applied;
    }

    /// <summary>Most results equal the desired status, which is cheaper to check than the managed fields.</summary>
    private static bool HasRemains(KubeObject applied, KubeObject desired, string manager) =>
        applied.Status.Json is { } actual
        && !(desired.Status.Json is { } expected && JsonElement.DeepEquals(actual, expected))
        && new StatusRemoval(applied, desired, manager).RemovesFields;

    /// <param name="precondition">The resource version that the caller requires, or null for any version.</param>
    /// <param name="isOnlyForRemoval">Whether to write nothing if no field needs to be removed.</param>
    /// <returns>Null if nothing was written, which includes a resource that does not exist.</returns>
    private async Task<KubeObject?> PatchAsync(
        KubeObject desired,
        string? precondition,
        ApplyOptions options,
        bool isOnlyForRemoval,
        CancellationToken cancellationToken
    )
    {
        for (var attempt = 1; ; attempt++)
        {
            // A cached resource lacks the managed fields of its status.
            if (await api.GetAsync(desired.Key, cancellationToken) is not { } live)
                return null;
            var removal = new StatusRemoval(live, desired, options.FieldManager);
            if (isOnlyForRemoval && !removal.RemovesFields)
                return null;
            try
            {
                var patch = ApiBodies.ForStatusReplacement(removal.Status, precondition ?? live.ResourceVersion);
                return await api.PatchStatusAsync(desired.Key, patch, options, cancellationToken);
            }
            catch (KubernetesApiException outdated)
                when (outdated.IsConflict && precondition is null && attempt < MaxAttempts)
            {
                // Another writer may have added a field, so the next attempt reads the resource again.
            }
        }
    }
}
