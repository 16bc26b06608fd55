namespace GitOpsKafka.Core.BackupProtocol;

/// <summary>What the worker sends to a pod each time it requests the <see cref="JobReport"/>. Immutable.</summary>
public sealed record SyncRequest
{
    /// <summary>The Git commit that is active. Null if it is unknown, in which case the pod keeps the last one.</summary>
    public string? Commit { get; init; }

    /// <summary>
    /// Requests a checkpoint now. The pod takes one for each new value, and reports the value in
    /// <see cref="BackupReport.CompletedRequests"/> when a complete checkpoint that began afterward is stored.
    /// </summary>
    public string? CheckpointRequest { get; init; }

    /// <summary>The topics that <see cref="CheckpointRequest"/> waits for; null for all.</summary>
    public IReadOnlyList<string>? CheckpointTopics { get; init; }

    /// <summary>Stops a restore and removes its fence, because its resource is being deleted.</summary>
    public bool Cancel { get; init; }

    /// <summary>Why a restore must not write now, with the remedy. Null if it may.</summary>
    public string? Pause { get; init; }

    /// <summary>
    /// What the external cluster allows now. The job of a pod is outdated while its resource is suspended or blocked.
    /// Null for another cluster, or if it is unknown, in which case the pod keeps its limits or waits for them.
    /// </summary>
    public ExternalTarget? External { get; init; }

    /// <summary>When the resource was created. A retention that the store had before is that of another one.</summary>
    public DateTimeOffset? CreatedAt { get; init; }

    /// <summary>Approves the <see cref="BackupReport.UnapprovedRetention"/> with this value.</summary>
    public TimeSpan? ApprovedRetention { get; init; }

    /// <summary>The names of the KafkaTopics of an external cluster. Null keeps the last ones.</summary>
    public IReadOnlyList<string>? ExpectedTopics { get; init; }

    /// <summary>The KafkaTopics that wait for a restore. Null after the restore has stored its plan.</summary>
    public IReadOnlyList<DeclaredTopic>? DeclaredTopics { get; init; }
}
