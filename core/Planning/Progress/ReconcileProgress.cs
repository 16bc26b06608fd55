namespace GitOpsKafka.Core.Planning.Progress;

/// <summary>
/// Reads from the status of a live resource whether a worker is still reconciling it, as kstatus does.
/// </summary>
internal static class ReconcileProgress
{
    /// <summary>
    /// The reason of Reconciling while no worker is active: all objects are up to date, and the nodes are still
    /// starting.
    /// </summary>
    public const string NodesNotReady = "NodesNotReady";

    /// <summary>
    /// The reason of Reconciling for a connector while no worker is active: Kafka Connect is rebalancing or restarting
    /// its tasks.
    /// </summary>
    public const string TasksNotReady = "TasksNotReady";

    /// <summary>
    /// The reason of Reconciling for a connector while no worker is active: it runs, but has generated no tasks.
    /// </summary>
    public const string NoTasks = "NoTasks";

    /// <summary>
    /// The reason of Reconciling for a mirror while no worker is active: its source, or a credential, is not usable.
    /// </summary>
    public const string ConnectionNotReady = "ConnectionNotReady";

    /// <summary>
    /// The reason of a resource's conditions while no worker is active because a dependency does not exist.
    /// </summary>
    public const string ClusterNotFound = "ClusterNotFound";

    /// <summary>
    /// The reason of Reconciling for Kafka Connect, registries and proxies while no worker is active: their
    /// dependencies now exist, but the reconciler has not yet requested their generated objects. A cluster
    /// has this reason while only its quotas or log levels are left.
    /// </summary>
    public const string NotMadeYet = "NotMadeYet";

    /// <summary>
    /// The reason of Reconciling while no worker is active because the resource's own pods do the remaining work, such
    /// as a restore.
    /// </summary>
    public const string JobRunning = "JobRunning";

    /// <summary>
    /// The reason of Stalled for a change that missed its progress deadline. The worker clears it if everything becomes
    /// ready later.
    /// </summary>
    public const string DeadlineExceeded = "DeadlineExceeded";

    private const string Reconciling = nameof(Reconciling);

    /// <summary>
    /// Returns whether the status is behind the current generation, or reports Reconciling for a reason that implies an
    /// active worker. Nodes that are not ready do not count, because a manual change that removes nodes would otherwise
    /// hide its own drift.
    /// </summary>
    public static bool IsReconciling(KubeObject live)
    {
        var observedGeneration = live.ObservedGeneration ?? 0;
        return observedGeneration != live.Generation || IsWorkerActive(live);
    }

    /// <summary>
    /// Returns the time since which the status reports that the cluster of a topic does not exist, or null if it does
    /// not report that.
    /// </summary>
    public static string? ClusterMissingSince(KubeObject live) =>
        live.FindTrueCondition(Reconciling) is { Reason: ClusterNotFound } condition ? condition.SinceText : null;

    /// <summary>Returns the message of the Reconciling condition, or null if the resource is not reconciling.</summary>
    public static string? CurrentStep(KubeObject live) => live.FindTrueCondition(Reconciling)?.Message;

    private static bool IsWorkerActive(KubeObject live) =>
        live.FindTrueCondition(Reconciling) is { } condition
        && condition.Reason
            is not (
                NodesNotReady
                or TasksNotReady
                or NoTasks
                or ConnectionNotReady
                or ClusterNotFound
                or NotMadeYet
                or JobRunning
                or Hold.WaitingForRestore
            );
}
