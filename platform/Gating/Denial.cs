using GitOpsKafka.Platform.Planning;

namespace GitOpsKafka.Platform.Gating;

/// <summary>Why an effect may not proceed now. Immutable.</summary>
/// <param name="WaitingFor">A phrase that follows "waiting for".</param>
/// <param name="Message">The cause and the way out.</param>
public sealed record Denial(Blocker Blocker, string WaitingFor, string Message)
{
    public BlockReason ToBlock(string code) => new(code, Message);
}
