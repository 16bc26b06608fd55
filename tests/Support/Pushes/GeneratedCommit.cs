namespace GitOpsKafka.Tests.Support.Pushes;

/// <summary>A commit before it is written to a repository. Immutable.</summary>
/// <param name="Number">The position among all commits of the history, from 1.</param>
/// <param name="Parent">Null for a root commit.</param>
internal sealed record GeneratedCommit(int Number, GeneratedCommit? Parent, string Message, Snapshot Snapshot)
{
    public override string ToString() => $"#{Number} {Message}";
}
