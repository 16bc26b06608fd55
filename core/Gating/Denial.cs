namespace GitOpsKafka.Core.Gating;

/// <summary>Why an effect may not proceed now. Immutable.</summary>
/// <param name="WaitingFor">A phrase that follows "waiting for".</param>
/// <param name="Message">The cause and the way out.</param>
public record Denial(Blocker Blocker, string WaitingFor, string Message);
