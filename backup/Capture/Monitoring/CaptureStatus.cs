using GitOpsKafka.Backup.Capture.Offsets;

namespace GitOpsKafka.Backup.Capture.Monitoring;

/// <summary>The state of a backup, from which its report and its gauges are derived. Immutable.</summary>
internal sealed record CaptureStatus
{
    private const int MaxListed = 20;

    /// <summary>Null until the store has been read.</summary>
    public RecoveryPoints? Points { get; init; }

    /// <summary>The newest checkpoint, complete or not. Null if there is none.</summary>
    public Checkpoint? Last { get; init; }

    public long LagRecords { get; init; }

    /// <summary>Whether the last round ended while a readable partition or a new base was still behind.</summary>
    public bool HasBacklog { get; init; }

    public int StalledPartitions { get; init; }

    public int UnavailablePartitions { get; init; }

    /// <summary>The problems of the last round that did not stop it.</summary>
    public IReadOnlyList<JobFault> Warnings { get; init; } = [];

    /// <summary>Why the last run of retention failed. Null if it succeeded.</summary>
    public JobFault? RetentionFault { get; init; }

    /// <summary>Why the last round failed. Null if it succeeded.</summary>
    public JobFault? Fault { get; init; }

    /// <summary>The warning about topics that the backup lacks. It counts as a fault, but the rounds continue.</summary>
    public JobFault? Omission => Warnings.FirstOrDefault(warning => warning.Reason == BackupReasons.TopicsUnreadable);

    public JobReport ToReport() =>
        new() { Backup = Points is null ? null : ToReport(Points), Fault = Fault ?? Omission };

    private BackupReport ToReport(RecoveryPoints points) =>
        new()
        {
            First = points.First,
            Recent = points.Recent,
            CompletedRequests = Last?.CompletedRequests ?? [],
            Topics = Last?.Topics.Count ?? 0,
            Partitions = Last?.Topics.Sum(topic => topic.Partitions.Count) ?? 0,
            LagRecords = LagRecords,
            GapCount = Last?.Gaps.Count ?? 0,
            Gaps = [.. (Last?.Gaps ?? []).TakeLast(MaxListed)],
            Unreadable = Last?.Unreadable,
            SkippedGroups = SkippedGroups.Describe(Last),
            Warnings = [.. Warnings.Prepend(RetentionFault).OfType<JobFault>().Take(MaxListed)],
        };
}
