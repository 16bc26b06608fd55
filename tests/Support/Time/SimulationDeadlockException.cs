namespace GitOpsKafka.Tests.Support.Time;

/// <summary>A simulated program is waiting for something that can never happen.</summary>
public sealed class SimulationDeadlockException(string message) : Exception(message);
