namespace GitOpsKafka.Cli.Simulation.Kubernetes;

/// <summary>The calling process has crashed, so nothing that it does afterward has any effect.</summary>
public sealed class SimulatedCrashException(string message) : Exception(message);
