namespace GitOpsKafka.Tests.Support.Pushes;

/// <summary>Something that happens to the installation between two pushes.</summary>
internal enum Incident
{
    StopReconciler,
    KillReconciler,
    KillWorker,

    /// <summary>The reconciler is killed, and loses the events that it has not sent yet.</summary>
    LoseSpool,

    /// <summary>The reconciler is killed, and loses its spool and its copies of the repositories.</summary>
    LoseVolume,

    /// <summary>The reconciler is killed, and the ConfigMap with the status of its own source is recreated.</summary>
    LoseStatus,

    /// <summary>The copies of the repositories are deleted while the reconciler runs.</summary>
    DeleteGitCache,

    /// <summary>The event topic is unavailable for a while, so events wait in the spool.</summary>
    InterruptEventTopic,
}
