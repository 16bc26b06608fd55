namespace GitOpsKafka.Simulation.Kubernetes.Apply;

/// <summary>A server-side apply without force would change fields that other managers own.</summary>
internal sealed class ApplyConflictException(string message) : Exception(message);
