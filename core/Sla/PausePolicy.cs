namespace GitOpsKafka.Core.Sla;

/// <summary>Changes pause while the burn rate over the window is at least this high. Immutable.</summary>
public sealed record PausePolicy(double BurnRate, TimeSpan Window);
