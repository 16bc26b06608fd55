using GitOpsKafka.Core.Identity;

namespace GitOpsKafka.Worker.Runner.Guards;

/// <summary>
/// Reads the <see cref="ServerPolicy"/> of a parent from the API server, because a cache could still allow what the
/// resource now forbids. A policy that follows from the kind needs no request. Thread-safe.
/// </summary>
internal sealed class PolicyReader(UncachedObserver observer, ObjectWriter objects)
{
    private readonly CoalescedReads<ResourceKey, KubeObject?> _reads = new();

    /// <summary>Returns the resource of a change, together with what the policy of its server needs.</summary>
    /// <exception cref="ServerApiException">The resource of the server does not provide its policy yet.</exception>
    public async Task<ObservedState> ObserveAsync(
        ChangeRun run,
        ResourceKey server,
        CancellationToken cancellationToken
    )
    {
        var parent = await ReadAsync(server, cancellationToken);
        var isTerminating = parent.Objects.Values.Any(objects => objects.Values.Any(live => live.IsTerminating));
        if ((isTerminating ? "be created again" : ServerPolicy.Of(server, parent).Precondition) is { } precondition)
            throw new ServerApiException(isRejection: false, $"waiting for {server} to {precondition}")
            {
                Reason = ExternalReasons.WaitingForCluster,
            };
        var observed = run.Resource.ToObservedState();
        return observed with { Objects = observed.Objects.SetItems(parent.Objects) };
    }

    /// <inheritdoc cref="ServerPolicy.MayDelete"/>
    public async Task<bool> MayDeleteAsync(KubeObject live, CancellationToken cancellationToken)
    {
        var server = Dependencies.Of(live);
        return ServerPolicy
            .Of(server, await ReadAsync(server, cancellationToken))
            .MayDelete(Declarations.ReadServerObject(live));
    }

    /// <summary>Deletes only the resource, unless the policy allows the deletion of its object too.</summary>
    /// <param name="effectsOf">Returns the effect that deletes the object, and the one that says that it stays.</param>
    /// <returns>Null if the object must be deleted.</returns>
    public async Task<StepResult?> DeleteOnlyResourceAsync<T>(
        DeleteRun run,
        Func<T, (Effect Delete, Effect Keep)> effectsOf,
        CancellationToken cancellationToken
    )
        where T : Resource
    {
        if (!ServerPolicy.ForKindOf(ResourceKinds.ParentOf(run.Live)).HasOtherOwners)
            return null;
        var (delete, keep) = effectsOf(ResourceJson.Read<T>(run.Live.Json));
        // The request is what the audit log and the preview have shown, so it must announce the deletion too.
        if (
            run.Request.Effects.Any(effect => effect.Describes(delete))
            && await MayDeleteAsync(run.Live, cancellationToken)
        )
            return null;
        run.RecordOnce(keep);
        await objects.DeleteResourceAsync(run, cancellationToken);
        return run.Complete();
    }

    private async Task<ObservedState> ReadAsync(ResourceKey server, CancellationToken cancellationToken)
    {
        if (ServerPolicy.ForKindOf(server).IsKnown)
            return ObservedState.Unknown;
        var live = await _reads.ReadAsync(
            server,
            () => observer.GetLiveAsync(server, cancellationToken),
            cancellationToken
        );
        return UncachedObserver.ToObservedState(ResourceKinds.ObjectOf(server), live);
    }
}
