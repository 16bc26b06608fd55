namespace GitOpsKafka.Tests.Simulation.Generated.Matrix;

/// <summary>What happens after one write of an operation.</summary>
internal enum Disturbance
{
    Crash,
    Cancellation,
    Revert,

    /// <summary>The source is suspended, and then gets the revert.</summary>
    SuspendedRevert,
    ResourceSuspension,
    SourceSuspension,
    Rename,
    Recreation,
    SecondOperation,
}
