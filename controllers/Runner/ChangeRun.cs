using GitOpsKafka.Adapters.Kafka.Moving;
using GitOpsKafka.Platform.Events;
using GitOpsKafka.Platform.Planning;

namespace GitOpsKafka.Controllers.Runner;

/// <summary>
/// The state of one attempt to apply a change, from its start to its outcome. Not thread-safe; held only in memory.
/// </summary>
internal class ChangeRun(PlatformEvent.ChangeRequested request, DesiredResource desired)
{
    private string _lastWrites = "";

    public PlatformEvent.ChangeRequested Request => request;

    public DesiredResource Desired => desired;

    /// <summary>The steps that this run has completed, one line each.</summary>
    public List<string> CompletedSteps { get; } = [];

    /// <summary>The reason for waiting that was last written to the status, and the time of that write.</summary>
    public (string Reason, DateTimeOffset At) LastReport { get; set; }

    /// <summary>When Connect first rejected the connector outside a rollout; null if it has not.</summary>
    public long? RejectedAt { get; set; }

    public MoveProgress Moves { get; } = new();

    /// <summary>The mover of this run; null until replicas must be moved.</summary>
    public ReplicaMover? Mover { get; set; }

    /// <returns>The remaining change; null if the live state matches the desired state.</returns>
    public Change? Plan(ObservedState observed) =>
        Planner.PlanOne(desired, request.Cause.Commit, observed, request.ChangeId);

    /// <summary>
    /// Records the writes of one pass. Identical writes in the next pass mean that something reverts them, such as a
    /// webhook that mutates every write.
    /// </summary>
    /// <returns>
    /// The reason to wait, because writing again immediately would loop forever; null if the run should plan again.
    /// </returns>
    public string? DetectRevertedWrites(IReadOnlyCollection<Effect> writes)
    {
        var (previous, current) = (
            _lastWrites,
            string.Join(
                "; ",
                writes.Select(write =>
                    $"{write.Describe()} {string.Join(' ', (write as Effect.ApplyObject)?.Deltas ?? [])}"
                )
            )
        );
        _lastWrites = current;
        return current == previous
            ? "another controller or webhook to stop reverting these writes: "
                + $"{string.Join("; ", writes.Select(write => write.Describe()))}"
            : null;
    }
}
