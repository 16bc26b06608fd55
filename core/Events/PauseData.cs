namespace GitOpsKafka.Core.Events;

/// <summary>
/// A pause of a change because an error budget burns too fast. Fields that are added later must be optional. Immutable.
/// </summary>
/// <param name="Since">The time at which the pause began.</param>
/// <param name="Until">The time at which the change resumed. Null in the event that reports the pause.</param>
/// <param name="Objective">The objective whose budget burned: <c>availability</c> or <c>latency</c>.</param>
/// <param name="BurnRate">The burn rate at the start of the pause.</param>
public sealed record PauseData(DateTimeOffset Since, DateTimeOffset? Until, string Objective, double BurnRate);
