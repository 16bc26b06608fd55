namespace GitOpsKafka.Benchmarks;

/// <summary>One line of a report. Immutable.</summary>
/// <param name="Note">How the value was measured, or what to compare it with.</param>
internal sealed record Row(string What, double Value, string Unit, string Note);
