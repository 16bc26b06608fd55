namespace GitOpsKafka.Tests.Support.Pushes;

/// <summary>One update of the branch. Only its last commit is ever the head. Immutable.</summary>
/// <param name="Commits">The new commits, oldest first. Empty if the branch is only reset.</param>
internal sealed record GeneratedPush(string Description, IReadOnlyList<GeneratedCommit> Commits, GeneratedCommit Head);
