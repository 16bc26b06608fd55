namespace GitOpsKafka.Tests.Support.Generated.Model.Oracles;

/// <summary>What a history did on one platform, and what the oracles found. Immutable.</summary>
/// <param name="Steps">The records in order.</param>
internal sealed record HistoryResult(ImmutableArray<StepRecord> Steps, ImmutableArray<Failure> Failures);
