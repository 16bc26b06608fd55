namespace GitOpsKafka.Core.BackupProtocol;

/// <summary>The state of a continuous backup. Immutable.</summary>
public sealed record BackupReport
{
    /// <summary>The oldest complete checkpoint that is retained. Null if there is none yet.</summary>
    public CheckpointSummary? First { get; init; }

    /// <summary>The latest complete checkpoints, oldest first. At most 100.</summary>
    public IReadOnlyList<CheckpointSummary> Recent { get; init; } = [];

    /// <summary>The latest values of <see cref="SyncRequest.CheckpointRequest"/> that have been fulfilled.</summary>
    public IReadOnlyList<string> CompletedRequests { get; init; } = [];

    public int Topics { get; init; }

    public int Partitions { get; init; }

    /// <summary>The number of offsets that were in Kafka but not in the backup when the pod last checked.</summary>
    public long LagRecords { get; init; }

    /// <summary>The number of gaps within the retention period.</summary>
    public int GapCount { get; init; }

    /// <summary>The latest gaps. At most 20.</summary>
    public IReadOnlyList<BackupGap> Gaps { get; init; } = [];

    /// <summary>The number of ranges in which the newest recovery point is wrong.</summary>
    public int DefectCount { get; init; }

    /// <summary>The oldest of those ranges. At most 20.</summary>
    public IReadOnlyList<BackupDefect> Defects { get; init; } = [];

    /// <summary>Problems that do not stop the backup, such as a transaction that stays open. At most 20.</summary>
    public IReadOnlyList<JobFault> Warnings { get; init; } = [];

    /// <summary>What the last checkpoint lacks of <c>acls</c> and <c>quotas</c>. Null if it has both.</summary>
    public IReadOnlyList<string>? Unreadable { get; init; }

    /// <summary>Names the groups that Kafka does not let the backup read. Null if there are none.</summary>
    public JobFault? SkippedGroups { get; init; }

    /// <summary>The retention of the job while the store keeps its earlier, longer one. Otherwise null.</summary>
    public TimeSpan? UnapprovedRetention { get; init; }

    public DrillReport? LastDrill { get; init; }
}
