namespace GitOpsKafka.Tests.Support.Time;

/// <summary>A simulated program exceeded its step limit or its time limit.</summary>
public sealed class SimulationLimitException(string message) : Exception(message);
