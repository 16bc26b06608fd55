using GitOpsKafka.Queries.History;

namespace GitOpsKafka.Queries.Clusters;

/// <summary>The progress of the change that is being applied to a cluster. Immutable.</summary>
/// <param name="Step">The current step, as the status describes it.</param>
/// <param name="WaitingFor">A phrase that follows "waiting for"; null if the change is not waiting.</param>
/// <param name="Restarts">Empty if no node restarts, or if the pods are unknown.</param>
/// <param name="Moves">The first reassignments that are in progress.</param>
/// <param name="MovingPartitions">The number of reassignments that are in progress.</param>
public sealed record ClusterProgress(
    string Step,
    string? WaitingFor,
    ImmutableArray<NodeRestart> Restarts,
    ImmutableArray<PartitionMoveRow> Moves,
    int MovingPartitions
)
{
    /// <summary>The brokers that take part in the reassignments that are in progress, sorted by ID.</summary>
    public ImmutableArray<BrokerMoves> MovingBrokers { get; init; } = [];

    /// <summary>Whether <see cref="Done"/> counts the nodes that are up to date, instead of reported steps.</summary>
    public bool CountsNodes { get; init; }

    /// <summary>Null if the change is not paused.</summary>
    public PauseCause? Pause { get; init; }

    /// <summary>Why the change is paused and how to continue it, if the status reports that.</summary>
    public string? Remedy { get; init; }

    /// <summary>The change in the audit log; null if the audit log is unavailable or has no open change.</summary>
    public ChangeItem? Change { get; init; }

    /// <summary>The number of completed restarts or moves; null if it is unknown.</summary>
    public int? Done { get; init; }

    public int? Total { get; init; }

    public DateTimeOffset? Since { get; init; }
}

public enum PauseCause
{
    /// <summary>An error budget burns too fast. The change resumes automatically.</summary>
    ErrorBudget,

    /// <summary>The cluster has the annotation that pauses restarts.</summary>
    Annotation,

    /// <summary>A suspension, a hold, a window or a soak time. See <see cref="ClusterProgress.Remedy"/>.</summary>
    Other,
}

/// <param name="Problem">Why the node is down; null if it is running or starting.</param>
public sealed record NodeRestart(string Pod, RestartPhase Phase, string? Problem = null);

public enum RestartPhase
{
    /// <summary>The node must restart, and it is not its turn yet.</summary>
    Pending,

    /// <summary>The node must restart, but an annotation excludes it.</summary>
    Held,
    Stopping,
    Starting,
    UpToDate,
}

/// <param name="Incoming">The number of replicas that the broker is copying.</param>
/// <param name="Outgoing">The number of replicas that it loses afterward.</param>
public sealed record BrokerMoves(int Broker, int Incoming, int Outgoing);

/// <param name="Adding">The brokers that are copying the partition.</param>
/// <param name="Removing">The brokers that lose their replica afterward.</param>
public sealed record PartitionMoveRow(
    string Partition,
    ImmutableArray<int> Adding,
    ImmutableArray<int> Removing,
    long? Bytes
);
