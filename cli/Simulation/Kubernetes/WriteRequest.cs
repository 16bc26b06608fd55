namespace GitOpsKafka.Cli.Simulation.Kubernetes;

/// <summary>The parameters of a write request. Immutable.</summary>
/// <param name="Manager">The field manager.</param>
/// <param name="Subresource">Empty, <c>status</c> or <c>scale</c>.</param>
internal sealed record WriteRequest(string Manager, string Subresource, SimulatedUser User, bool IsDryRun = false)
{
    /// <summary>The <c>propagationPolicy</c> of a deletion, for the webhook. Null for the default.</summary>
    public string? PropagationPolicy { get; init; }
}
