namespace GitOpsKafka.Benchmarks.Backups;

/// <summary>The measurements of one backup or restore. Immutable.</summary>
/// <param name="Elapsed">The time from the start of the process to the end of the job.</param>
/// <param name="Copying">The part of that time before a restore began to verify.</param>
internal sealed record JobResult(TimeSpan Elapsed, TimeSpan Copying, TimeSpan CpuTime, double PeakMemoryMiB);
