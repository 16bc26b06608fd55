using GitOpsKafka.Tests.EndToEnd.Chaos.Faults;

namespace GitOpsKafka.Tests.EndToEnd.Chaos.Schedule;

/// <summary>One fault, with a commit that it interrupts and one that is pushed while it lasts. Immutable.</summary>
/// <param name="Start">
/// The earliest start, counted from the first round. A round also waits for the recovery from the previous fault, so
/// faults never add up to more than a replication factor of 3 tolerates.
/// </param>
/// <param name="Lead">The time between the first commit and the fault.</param>
/// <param name="Variant">Selects the variant of the fault. Consecutive seeds take turns.</param>
/// <param name="CommitDuring">Null if the platform must resume its work without the help of a new commit.</param>
/// <param name="TargetSeed">Selects the target of the fault among the pods and machines.</param>
/// <param name="Hold">How long the fault lasts after it has taken effect.</param>
internal sealed record ChaosRound(
    TimeSpan Start,
    ScheduledCommit CommitBefore,
    TimeSpan Lead,
    FaultKind Fault,
    int Variant,
    int TargetSeed,
    ScheduledCommit? CommitDuring,
    TimeSpan Hold
);
