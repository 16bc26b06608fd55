namespace GitOpsKafka.Tests.Simulation.Generated.Matrix;

/// <summary>What happens after one write of an operation.</summary>
internal enum Disturbance
{
    Crash,
    Cancellation,
    Revert,
    ResourceSuspension,
    SourceSuspension,
    Recreation,
    SecondOperation,
}
