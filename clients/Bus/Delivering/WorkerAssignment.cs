using GitOpsKafka.Clients.Bus.Publishing;
using GitOpsKafka.Core.EventClusters;

namespace GitOpsKafka.Clients.Bus.Delivering;

/// <summary>
/// Identifies the resources whose events this process receives. Each resource belongs to exactly one of the workers on
/// an event topic. With leader election, a Lease decides what the process owns while it is outside the consumer group.
/// Otherwise it owns all resources until Kafka has assigned its partitions, and the assignment does not change while
/// Kafka is unreachable. Thread-safe.
/// </summary>
/// <param name="eventCluster">
/// The managed event cluster, if there is one. Its resources belong to the worker that holds its Lease.
/// </param>
public sealed class WorkerAssignment(EventCluster? eventCluster = null)
{
    private volatile bool _ownsEventCluster;
    private volatile Partitions? _partitions;
    private volatile bool _isBacklogged;
    private volatile bool _isInGroup;
    private int _awaitedEvents;
    private volatile bool _hasFallback;
    private volatile bool _ownsAllOutsideGroup;

    /// <summary>Raised after each update, on the thread that made the update.</summary>
    public event Action? Changed;

    /// <summary>Whether the process has stopped reading events because too many are unfinished.</summary>
    public bool IsBacklogged
    {
        get => _isBacklogged;
        internal set => _isBacklogged = value;
    }

    /// <summary>Whether the process is a member of the consumer group and has at least one partition.</summary>
    public bool IsInGroup => _isInGroup;

    /// <summary>Whether a running change cannot finish until the process reads a later event.</summary>
    public bool AwaitsEvent => Volatile.Read(ref _awaitedEvents) > 0;

    public void BeginEventWait() => Interlocked.Increment(ref _awaitedEvents);

    public void EndEventWait() => Interlocked.Decrement(ref _awaitedEvents);

    public bool Owns(ResourceKey resource)
    {
        if (eventCluster?.Contains(resource) == true)
            return _ownsEventCluster;
        if (_hasFallback && !_isInGroup)
            return _ownsAllOutsideGroup;
        return _partitions is not { } partitions
            || partitions.Assigned.Contains(KeyPartitioner.PartitionFor(resource.ToString(), partitions.Count));
    }

    /// <summary>Records that this worker has acquired or lost the Lease of the event cluster.</summary>
    public void SetOwnsEventCluster(bool isOwner)
    {
        _ownsEventCluster = isOwner;
        Changed?.Invoke();
    }

    /// <summary>Sets whether the process owns all resources or none while it is outside the consumer group.</summary>
    public void SetOwnsAllOutsideGroup(bool ownsAll)
    {
        _ownsAllOutsideGroup = ownsAll;
        _hasFallback = true;
        Changed?.Invoke();
    }

    /// <summary>Records that the session has expired or the consumer has stopped.</summary>
    internal void LeaveGroup()
    {
        _isInGroup = false;
        Changed?.Invoke();
    }

    /// <param name="partitionCount">The partition count of the topic; 0 if the topic does not exist.</param>
    internal void Update(ImmutableHashSet<int> assigned, int partitionCount)
    {
        _partitions = partitionCount == 0 ? null : new Partitions(assigned, partitionCount);
        _isInGroup = partitionCount > 0 && !assigned.IsEmpty;
        Changed?.Invoke();
    }

    private sealed record Partitions(ImmutableHashSet<int> Assigned, int Count);
}
