namespace GitOpsKafka.Core.Contracts;

/// <summary>A range of feature levels. Both ends are inclusive.</summary>
public sealed record FeatureLevels(int Lowest, int Highest);
