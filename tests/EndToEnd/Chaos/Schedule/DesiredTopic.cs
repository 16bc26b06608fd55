namespace GitOpsKafka.Tests.EndToEnd.Chaos.Schedule;

/// <summary>A topic in Git. Immutable.</summary>
internal sealed record DesiredTopic(int Partitions, long RetentionMs);
