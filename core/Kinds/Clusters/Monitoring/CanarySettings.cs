namespace GitOpsKafka.Core.Kinds.Clusters.Monitoring;

/// <summary>The parsed values of an enabled canary. Immutable.</summary>
public sealed record CanarySettings(TimeSpan Interval, TimeSpan Timeout);
