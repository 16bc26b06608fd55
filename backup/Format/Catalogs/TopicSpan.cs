namespace GitOpsKafka.Backup.Format.Catalogs;

/// <summary>Consecutive checkpoints, from First to Last inclusive, that all contain a topic. Immutable.</summary>
internal sealed record TopicSpan(string Name, string Id, long First, long Last);
