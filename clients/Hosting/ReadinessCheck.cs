namespace GitOpsKafka.Clients.Hosting;

/// <summary>A condition that must hold for the process to be ready. Thread-safe if the function is.</summary>
/// <param name="GetFailure">Returns the reason why the check fails, or null if it passes.</param>
public sealed record ReadinessCheck(string Name, Func<string?> GetFailure);
