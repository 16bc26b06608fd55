namespace GitOpsKafka.Tests.Support.Time;

/// <summary>
/// A part of a simulated program ran outside the thread of the loop. <see cref="SimulationLoop"/> lists the causes.
/// </summary>
public sealed class ForeignThreadException(string message) : Exception(message);
