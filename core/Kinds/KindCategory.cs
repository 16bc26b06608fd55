namespace GitOpsKafka.Core.Kinds;

/// <summary>How the resources of a kind are reconciled.</summary>
public enum KindCategory
{
    /// <summary>A source of manifests. The reconciler retries it and writes its status.</summary>
    Source,

    /// <summary>A resource that runs pods. Its definition implements <see cref="IWorkloadKind"/>.</summary>
    Workload,

    /// <summary>
    /// An object that a worker applies through the API of a server, which is usually its parent, or the connection to a
    /// server that GitOpsKafka does not run.
    /// </summary>
    ServerObject,
}
