using System.Collections.Immutable;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Adapters.Bus;

/// <summary>
/// Identifies the resources whose events this process receives. Each resource belongs to exactly one of the workers on
/// an event topic. The process owns all resources until Kafka has assigned its partitions, and the assignment does not
/// change while Kafka is unreachable. Thread-safe.
/// </summary>
public sealed class WorkerAssignment
{
    private volatile Partitions? _partitions;
    private volatile bool _isBacklogged;

    /// <summary>Raised after each update, on the thread that made the update.</summary>
    public event Action? Changed;

    /// <summary>Whether the process has stopped reading events because too many are unfinished.</summary>
    public bool IsBacklogged
    {
        get => _isBacklogged;
        internal set => _isBacklogged = value;
    }

    public bool Owns(ResourceKey resource) =>
        _partitions is not { } partitions
        || partitions.Assigned.Contains(KeyPartitioner.PartitionFor(resource.ToString(), partitions.Count));

    /// <param name="partitionCount">The partition count of the topic; 0 if the topic does not exist.</param>
    internal void Update(ImmutableHashSet<int> assigned, int partitionCount)
    {
        _partitions = partitionCount == 0 ? null : new Partitions(assigned, partitionCount);
        Changed?.Invoke();
    }

    private sealed record Partitions(ImmutableHashSet<int> Assigned, int Count);
}
