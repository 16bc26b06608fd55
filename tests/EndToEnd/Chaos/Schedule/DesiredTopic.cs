namespace GitOpsKafka.Tests.EndToEnd.Chaos.Schedule;

/// <summary>A topic in Git. Immutable.</summary>
internal sealed record DesiredTopic(int Partitions, int RetentionDays)
{
    public long RetentionMs => RetentionDays * TimeSpan.MillisecondsPerDay;
}
