namespace GitOpsKafka.Tests.EndToEnd.Chaos.Faults;

/// <summary>
/// One occurrence of a fault. Call <see cref="PrepareAsync"/>, <see cref="InjectAsync"/> and <see cref="HealAsync"/> in
/// that order, and finish one fault before the next. Not thread-safe.
/// </summary>
internal interface IFault
{
    FaultKind Kind { get; }

    /// <summary>What happens to which target, for the timeline.</summary>
    string Description { get; }

    FaultImpact Impact { get; }

    /// <summary>
    /// Does the part that disturbs nothing, such as taking a snapshot. An etcd restore reverts what happens between
    /// this call and <see cref="InjectAsync"/>.
    /// </summary>
    Task PrepareAsync() => Task.CompletedTask;

    /// <summary>Starts the fault, and returns when its effect was observed. Fails if it has no effect.</summary>
    Task InjectAsync();

    /// <summary>
    /// Ends the fault, and does what the manual requires of an administrator afterward. It does not wait for Kafka or
    /// GitOpsKafka to recover. It may be called repeatedly, and after a failed <see cref="InjectAsync"/>.
    /// </summary>
    Task HealAsync();
}
