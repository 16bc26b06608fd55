using GitOpsKafka.Core.BackupProtocol;

namespace GitOpsKafka.Core.Kinds.Backups.Status;

/// <summary>What a worker knows about the pods of a backup or a restore, beyond its watch caches. Immutable.</summary>
public sealed record PodObservation
{
    /// <summary>The image of the worker. Null if it is unknown, in which case the status keeps the last one.</summary>
    public WorkerImage? WorkerImage { get; init; }

    /// <summary>The report of pod 0. Null if the pod did not respond or was not queried.</summary>
    public JobReport? Report { get; init; }

    /// <summary>Why the pod did not respond. Null if it responded or was not queried.</summary>
    public string? Error { get; init; }

    /// <summary>Which Secret or key that the pods mount is missing, and the remedy. Null if none is.</summary>
    public string? MissingSecret { get; init; }

    /// <summary>The change that a worker is applying to the resource. Null if there is none.</summary>
    public Work? Work { get; init; }
}
