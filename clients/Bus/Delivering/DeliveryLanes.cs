using System.Diagnostics;
using GitOpsKafka.Clients.Bus.Publishing;
using GitOpsKafka.Core.Kinds;

namespace GitOpsKafka.Clients.Bus.Delivering;

/// <summary>
/// Holds the lanes that have events, and sets their limits. The lock of <see cref="PumpDispatcher"/> guards this state.
/// </summary>
/// <remarks>
/// The lanes of short changes divide <see cref="PumpOptions.SharedConcurrency"/> equally. A lane gets its share even
/// while another lane still exceeds its own, because the changes of a dead cluster keep their slots for minutes.
/// </remarks>
internal sealed class DeliveryLanes(PumpOptions options)
{
    /// <summary>The smallest share, so that many dead clusters cannot reduce a healthy one to a single slot.</summary>
    private const int MinShare = 16;

    private readonly Dictionary<LaneKey, DeliveryLane> _lanes = [];

    // The slots of a lane read this field without the lock.
    private volatile int _sharingLaneCount;

    public IEnumerable<DeliveryLane> All => _lanes.Values;

    public DeliveryLane GetOrAdd(LaneKey key)
    {
        if (_lanes.TryGetValue(key, out var lane))
            return lane;
        lane = new DeliveryLane(key, new LaneSlots(() => LimitOf(key.Class)), options.MaxBuffered);
        _lanes.Add(key, lane);
        if (key.Class == ConcurrencyClass.Short)
            _sharingLaneCount++;
        return lane;
    }

    /// <summary>Removes a lane that has no events, which returns its share to the other lanes.</summary>
    public void RemoveIfIdle(DeliveryLane lane)
    {
        if (lane.IsIdle && _lanes.Remove(lane.Key) && lane.Key.Class == ConcurrencyClass.Short)
            _sharingLaneCount--;
    }

    private int LimitOf(ConcurrencyClass concurrency) =>
        concurrency switch
        {
            ConcurrencyClass.Short => Math.Min(options.Concurrency, CurrentShare()),
            ConcurrencyClass.Unbatched => Math.Min(options.Concurrency, options.UnbatchedConcurrency),
            ConcurrencyClass.Rollout => options.ClusterConcurrency,
            ConcurrencyClass.DataMove => options.MoveConcurrency,
            _ => throw new UnreachableException(),
        };

    private int CurrentShare() => Math.Max(MinShare, options.SharedConcurrency / Math.Max(1, _sharingLaneCount));
}
