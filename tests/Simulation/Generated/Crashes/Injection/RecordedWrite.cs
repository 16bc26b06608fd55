namespace GitOpsKafka.Tests.Simulation.Generated.Crashes.Injection;

/// <summary>A write of a run, with what decides whether two crash points are equivalent. Immutable.</summary>
/// <param name="ConsumerOffsets">
/// The sum of the worker's offsets in the event topic. Storing an offset is the only write that bypasses the ports.
/// </param>
/// <param name="HadEffect">False only if the server is known to have changed nothing.</param>
internal sealed record RecordedWrite(ProcessWrite Write, TimeSpan Time, long ConsumerOffsets, bool HadEffect);
