namespace GitOpsKafka.Tests.EndToEnd.Chaos.Schedule;

/// <summary>A commit of a chaos run, with the whole state that it declares. Immutable.</summary>
internal sealed record ScheduledCommit(CommitKind Kind, string Subject, DesiredPlatform Platform);
