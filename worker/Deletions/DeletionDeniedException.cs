namespace GitOpsKafka.Worker.Deletions;

/// <summary>Thrown instead of sending a write that the <see cref="DeletionGate"/> denies.</summary>
/// <param name="result">The result of the step that attempted the write; by default, its change fails.</param>
internal sealed class DeletionDeniedException(string target, string reason, StepResult? result = null)
    : Exception($"{target} was not deleted, because {reason}")
{
    public StepResult Result => result ?? new Outcome.Failed("DeletionDenied", Message, IsRetried: true);
}
