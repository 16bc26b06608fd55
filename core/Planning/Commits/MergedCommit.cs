namespace GitOpsKafka.Core.Planning.Commits;

/// <summary>A commit that reached the tracked branch through a merge. Immutable.</summary>
/// <param name="Sha">The commit SHA, as 40 hex digits.</param>
/// <param name="Author">The author, with name and address.</param>
/// <param name="Message">The subject and body, at most 4,096 characters.</param>
public sealed record MergedCommit(string Sha, string Author, string Message);
