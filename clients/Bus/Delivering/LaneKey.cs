using GitOpsKafka.Core.Kinds;

namespace GitOpsKafka.Clients.Bus.Delivering;

/// <summary>Identifies the <see cref="DeliveryLane"/> of an event. Immutable.</summary>
/// <param name="Parent">The resource whose server the change needs; null if the lane is not tied to one.</param>
internal readonly record struct LaneKey(ConcurrencyClass Class, ResourceKey? Parent)
{
    /// <summary>Returns the lane of an event. Its manifest has not been validated at this point.</summary>
    public static LaneKey Of(PlatformEvent data)
    {
        if (
            data is not PlatformEvent.ChangeRequested change
            || ResourceKinds.Find(change.Resource.Kind) is not { } kind
        )
            return new LaneKey(ConcurrencyClass.Short, null);

        // Each rollout concerns a different resource, so a limit for each parent would not limit anything.
        var concurrency = kind.ConcurrencyOf(change.Deltas);
        if (concurrency == ConcurrencyClass.Rollout)
            return new LaneKey(concurrency, null);
        return new LaneKey(concurrency, kind.ParentOf(change.Resource.Namespace, change.Manifest));
    }
}
