namespace GitOpsKafka.Queries.Diagnosis;

/// <summary>Why a resource is not in its desired state. The members are in the order of their urgency.</summary>
public enum AttentionType
{
    /// <summary>Git declares the resource, but it was deleted or could not be created.</summary>
    Missing,

    /// <summary>A change failed, the resource is not ready, or a source rejected its newest commit.</summary>
    Failed,

    /// <summary>A pod is down or a health check fails, and no running change explains it.</summary>
    Unhealthy,
    Blocked,

    /// <summary>The resource was changed outside Git, and that change is not reverted.</summary>
    Drifted,

    /// <summary>A deletion is delayed, or the resource has waited unusually long for a worker or a finalizer.</summary>
    Waiting,

    /// <summary>An automatic action is waiting or only recommended, or a volume will soon be full.</summary>
    Advisory,
    Suspended,

    /// <summary>A start or a running change explains the state, so it needs no action.</summary>
    InProgress,
}
