using System.Net;
using GitOpsKafka.Core.Identity;
using GitOpsKafka.Worker.Writes;

namespace GitOpsKafka.Worker.Runner.Applying;

/// <summary>
/// Writes the objects of a plan with server-side apply. It forces conflicts, because Git is the source of truth for
/// every field that it sets.
/// </summary>
/// <param name="acceptance">Records the manifest that a change applies. Null omits that.</param>
/// <param name="images">Resolves the <see cref="DownloadImage"/>. Null omits that.</param>
internal sealed class ObjectWriter(
    IKubernetesApi kubernetes,
    AcceptanceGuard? acceptance = null,
    WorkerImageReader? images = null
)
{
    public static ApplyOptions Options { get; } = new(MetadataKeys.FieldManager);

    public WritePreflight Preflight { get; } = new(kubernetes, images);

    /// <exception cref="ArgumentException">The effect does not write an object.</exception>
    public Task WriteAsync(Effect effect, CancellationToken cancellationToken) =>
        effect switch
        {
            Effect.ApplyObject apply => ApplyAsync(apply, cancellationToken),
            Effect.DeleteObject delete => kubernetes.DeleteAsync(delete.Key, delete.Uid, cancellationToken),
            _ => throw new ArgumentException(
                $"{effect.Describe()}: this effect does not write an object",
                nameof(effect)
            ),
        };

    /// <summary>Writes an effect of a plan that may contain both a resource and its generated objects.</summary>
    /// <returns>
    /// False when the remaining effects must be planned again: the resource was created and its objects need its UID,
    /// or mutating admission changed its pod settings.
    /// </returns>
    public async Task<bool> WriteAndContinueAsync(Effect effect, CancellationToken cancellationToken)
    {
        if (effect is not Effect.ApplyObject { Desired.Key.Type.Group: ResourceKinds.Group } apply)
        {
            await WriteAsync(effect, cancellationToken);
            return true;
        }

        var response = await ApplyAsync(apply, cancellationToken);
        return apply.Exists && !MutatedResource.IsMutated(apply.Desired, response);
    }

    /// <exception cref="KubernetesApiException">
    /// The API server rejected the object, or another owner has an object with that name.
    /// </exception>
    /// <exception cref="AdmissionDeniedException">
    /// The object is a GitOpsKafka resource that admission does not allow yet.
    /// </exception>
    public async Task<KubeObject> ApplyAsync(Effect.ApplyObject effect, CancellationToken cancellationToken)
    {
        effect = effect with { Desired = await Preflight.ResolveImageAsync(effect.Desired, cancellationToken) };
        if (effect.TakesOwnership)
            await TakeOverAsync(effect.Desired.Key, cancellationToken);
        var owner = WriteScope.RunOf(effect.Desired.Key);
        if (owner is not null && acceptance is not null)
            await acceptance.PrepareWriteAsync(owner, cancellationToken);
        try
        {
            await ReleaseSharedFieldsAsync(effect, cancellationToken);
            var options = OptionsOf(effect);
            var response = await kubernetes.ApplyAsync(effect.Desired, options, cancellationToken);
            if (owner is not null)
                acceptance?.Accept(owner, response);
            if (owner is not null && effect.Desired.Annotation(MetadataKeys.DesiredHash) is not null)
                owner.WrittenResource = response;
            return await RecordMutationsAsync(effect, response, cancellationToken);
        }
        catch (KubernetesApiException rejection) when (IsDenial(rejection, effect))
        {
            throw new AdmissionDeniedException(rejection);
        }
        catch (KubernetesApiException failure)
            when (effect.Desired.Key.Type.Group != ResourceKinds.Group
                && GatedFields.DescribeUnknown(effect.Desired.Key, failure.Message) is { } message
            )
        {
            // The server responds with 500, and the preflight sends no dry run for most objects.
            throw new KubernetesApiException(
                HttpStatusCode.BadRequest,
                GatedFields.FieldNotSupported,
                message,
                failure
            );
        }
    }

    /// <summary>Returns whether admission allows the write of a GitOpsKafka resource as a dry run.</summary>
    /// <exception cref="KubernetesApiException">The request failed for another reason.</exception>
    public async Task<bool> IsAdmittedAsync(Effect.ApplyObject effect, CancellationToken cancellationToken)
    {
        try
        {
            await ReleaseSharedFieldsAsync(effect, cancellationToken);
            var options = OptionsOf(effect) with { DryRun = true };
            await kubernetes.ApplyAsync(effect.Desired, options, cancellationToken);
            return true;
        }
        catch (KubernetesApiException rejection) when (IsDenial(rejection, effect))
        {
            return false;
        }
    }

    /// <summary>Deletes the Kubernetes object of a resource, unless the run has already done so.</summary>
    /// <exception cref="AdmissionDeniedException">Admission does not allow the deletion yet.</exception>
    public async Task DeleteResourceAsync(DeleteRun run, CancellationToken cancellationToken)
    {
        if (run.IsObjectDeleted)
            return;
        var effect = run.Change.Effects.OfType<Effect.DeleteObject>().Single();
        // This change has done what an optional finalizer waits for. The finalizer is removed first, so that a pruned
        // resource never looks as if another tool had deleted it. After a handover, no finalizer has work to do.
        var needsNoTeardown =
            ResourceKinds.Get(effect.Key.Type.Kind).Deletion.HasOptionalTeardown || Handovers.IsHandover(run.Change);
        var isReleased = needsNoTeardown && TeardownFinalizer.IsSetOn(run.Live);
        try
        {
            if (isReleased)
                await kubernetes.RemoveFinalizerAsync(run.Live, MetadataKeys.TeardownFinalizer, cancellationToken);
            await kubernetes.DeleteAsync(effect.Key, effect.Uid, cancellationToken);
        }
        catch (KubernetesApiException rejection) when (rejection.Status == HttpStatusCode.UnprocessableEntity)
        {
            throw new AdmissionDeniedException(rejection);
        }

        run.RecordOnce(effect);
        run.IsObjectDeleted = true;
    }

    private static ApplyOptions OptionsOf(Effect.ApplyObject effect) =>
        effect.FieldManager == MetadataKeys.WorkerManager
            ? ApplyOptions.WorkerPatch
            : new ApplyOptions(effect.FieldManager) { Live = effect.Live };

    private static bool IsDenial(KubernetesApiException rejection, Effect.ApplyObject effect) =>
        rejection.Status == HttpStatusCode.UnprocessableEntity && effect.Desired.Key.Type.Group == ResourceKinds.Group;

    /// <summary>
    /// Records on a generated object what mutating admission changed in it. The whole object is applied again, because
    /// a patch would pass the mutated values through a policy that may not be idempotent.
    /// </summary>
    private async Task<KubeObject> RecordMutationsAsync(
        Effect.ApplyObject effect,
        KubeObject response,
        CancellationToken cancellationToken
    )
    {
        var isGenerated =
            effect.FieldManager == MetadataKeys.FieldManager && effect.Desired.Label(MetadataKeys.Cluster) is not null;
        if (!isGenerated || AdmissionMutations.Record(effect.Desired, response) is not { } recorded)
            return response;
        return await kubernetes.ApplyAsync(recorded, Options, cancellationToken);
    }

    /// <summary>
    /// Lets the next apply, or its dry run, remove the <see cref="SharedFields"/>. It changes no value. The resource is
    /// read again, because a cached one lacks the managed fields of its status.
    /// </summary>
    private async Task ReleaseSharedFieldsAsync(Effect.ApplyObject effect, CancellationToken cancellationToken)
    {
        if (
            effect.Live is { } known
            && SharedFields.Release(known, effect.Desired) is not null
            && await kubernetes.GetAsync(known.Key, cancellationToken) is { } live
            && SharedFields.Release(live, effect.Desired) is { } managedFields
        )
            await kubernetes.SetMetadataAsync(live, "managedFields", managedFields, cancellationToken);
    }

    /// <summary>
    /// Takes ownership of the fields that other managers added to a StatefulSet, so that the next apply removes them.
    /// If the process stops in between, the fields are owned and still differ, so the next plan removes them.
    /// </summary>
    private async Task TakeOverAsync(ObjectKey key, CancellationToken cancellationToken)
    {
        if (
            await kubernetes.GetAsync(key, cancellationToken) is { } live
            && StatefulSetTakeover.Of(live) is { } managedFields
        )
            await kubernetes.SetMetadataAsync(live, "managedFields", managedFields, cancellationToken);
    }
}
