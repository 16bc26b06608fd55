namespace GitOpsKafka.Worker;

internal static partial class Log
{
    [LoggerMessage(2001, LogLevel.Information, "{Operation} of {ResourceKey} started, {Origin}")]
    public static partial void ChangeStarted(
        this ILogger logger,
        ChangeOperation operation,
        ResourceKey resourceKey,
        string origin
    );

    [LoggerMessage(2080, LogLevel.Information, "Changed the canary topic of {ResourceKey}: {Change}")]
    public static partial void CanaryTopicChanged(this ILogger logger, ResourceKey resourceKey, string change);

    [LoggerMessage(
        2082,
        LogLevel.Warning,
        "A canary probe of {ResourceKey} failed because of broker {Broker}: {Reason} (logged once per minute)"
    )]
    public static partial void CanaryProbeFailed(
        this ILogger logger,
        ResourceKey resourceKey,
        int broker,
        string reason
    );

    [LoggerMessage(
        2083,
        LogLevel.Error,
        "{ResourceKey} lost {Records} acknowledged records of canary partition {Partition}, which broker {Broker} "
            + "leads; other topics may have lost records too"
    )]
    public static partial void CanaryRecordsLost(
        this ILogger logger,
        ResourceKey resourceKey,
        int records,
        int partition,
        int broker
    );

    [LoggerMessage(
        2084,
        LogLevel.Warning,
        "The canary cannot probe {ResourceKey}: {Reason}; retrying (logged once per hour)"
    )]
    public static partial void CanaryObstructed(this ILogger logger, ResourceKey resourceKey, string reason);

    [LoggerMessage(2085, LogLevel.Debug, "A request for the canary of {ResourceKey} failed: {Reason}; retrying")]
    public static partial void CanaryRequestFailed(this ILogger logger, ResourceKey resourceKey, string reason);

    [LoggerMessage(
        2002,
        LogLevel.Information,
        "Change of {ResourceKey} ended: {Outcome} {Explanation} after {ElapsedMs} ms"
    )]
    public static partial void ChangeEnded(
        this ILogger logger,
        ResourceKey resourceKey,
        string outcome,
        string explanation,
        long elapsedMs
    );

    [LoggerMessage(
        2070,
        LogLevel.Information,
        "Discarded a change of {ResourceKey} from epoch {Epoch}, because its reconciler is no longer the leader"
    )]
    public static partial void ChangeFenced(this ILogger logger, ResourceKey resourceKey, long? epoch);

    [LoggerMessage(2003, LogLevel.Warning, "Failed to record Kubernetes event {Reason}")]
    public static partial void KubernetesEventFailed(this ILogger logger, Exception exception, string reason);

    [LoggerMessage(
        2006,
        LogLevel.Warning,
        "{Pod} is waiting for its rack, because node {Node} has no label {Label}; set the label or remove spec.rack"
    )]
    public static partial void NodeHasNoRack(this ILogger logger, string pod, string node, string label);

    [LoggerMessage(
        2004,
        LogLevel.Warning,
        "Failed to update the status of {ResourceKey}; retrying (a repeated error is logged once per hour)"
    )]
    public static partial void StatusUpdateFailed(this ILogger logger, Exception exception, string resourceKey);

    [LoggerMessage(
        2059,
        LogLevel.Warning,
        "Failed to list the events that explain a missing pod of {ObjectKey} (a repeated error is logged once per hour)"
    )]
    public static partial void PodEventsUnreadable(this ILogger logger, Exception exception, string objectKey);

    [LoggerMessage(
        2016,
        LogLevel.Warning,
        "Skipped {ResourceKey}, because it does not match the current schema; correct the resource and apply it again"
    )]
    public static partial void ClusterUnreadable(this ILogger logger, ResourceKey resourceKey);

    [LoggerMessage(2007, LogLevel.Information, "Certificates of {ResourceKey}: {Step}")]
    public static partial void CertificateStepDone(this ILogger logger, ResourceKey resourceKey, string step);

    [LoggerMessage(2008, LogLevel.Information, "Requested a certificate reload from broker {Broker} of {ResourceKey}")]
    public static partial void CertificateReloadRequested(this ILogger logger, ResourceKey resourceKey, int broker);

    [LoggerMessage(
        2009,
        LogLevel.Warning,
        "Failed to request a certificate reload from broker {Broker} of {ResourceKey}; retrying"
    )]
    public static partial void CertificateReloadFailed(
        this ILogger logger,
        Exception exception,
        ResourceKey resourceKey,
        int broker
    );

    [LoggerMessage(2011, LogLevel.Warning, "Certificates of {ResourceKey}: {Warning}")]
    public static partial void CertificateWarning(this ILogger logger, ResourceKey resourceKey, string warning);

    [LoggerMessage(2012, LogLevel.Information, "Requested a restart of {Pod} of {ResourceKey} to load its certificate")]
    public static partial void CertificateRestartRequested(this ILogger logger, string pod, ResourceKey resourceKey);

    [LoggerMessage(
        2015,
        LogLevel.Warning,
        "Failed to record the drift of a Secret of {ResourceKey} in the audit log; repairing the Secret anyway"
    )]
    public static partial void SecretDriftPublishFailed(
        this ILogger logger,
        Exception exception,
        ResourceKey resourceKey
    );

    [LoggerMessage(2013, LogLevel.Information, "{ResourceKey} is being deleted: {Step}")]
    public static partial void TeardownStageStarted(this ILogger logger, ResourceKey resourceKey, string step);

    [LoggerMessage(
        2040,
        LogLevel.Warning,
        "Failed to elect the preferred leaders of {ResourceKey}; the brokers will elect them later"
    )]
    public static partial void LeaderElectionFailed(this ILogger logger, Exception exception, ResourceKey resourceKey);

    [LoggerMessage(
        2041,
        LogLevel.Information,
        "Removed the replication throttle of {ResourceKey}, because no reassignment is in progress"
    )]
    public static partial void ThrottleRemoved(this ILogger logger, ResourceKey resourceKey);

    [LoggerMessage(2042, LogLevel.Debug, "Failed to check the replication throttle of {ResourceKey}; retrying")]
    public static partial void ThrottleQueryFailed(this ILogger logger, Exception exception, ResourceKey resourceKey);

    [LoggerMessage(
        2030,
        LogLevel.Information,
        "Health of {ResourceKey}: {Condition} is {Status}, {Reason}: {Explanation}"
    )]
    public static partial void HealthChanged(
        this ILogger logger,
        ResourceKey resourceKey,
        string condition,
        string status,
        string reason,
        string explanation
    );

    [LoggerMessage(2031, LogLevel.Debug, "Failed to query the health of {ResourceKey}: {Reason}; retrying")]
    public static partial void HealthQueryFailed(this ILogger logger, ResourceKey resourceKey, string reason);

    [LoggerMessage(
        2032,
        LogLevel.Information,
        "Set the limit of the PodDisruptionBudget {Budget} of {ResourceKey} to {Limit}"
    )]
    public static partial void DisruptionBudgetUpdated(
        this ILogger logger,
        string budget,
        ResourceKey resourceKey,
        string limit
    );

    [LoggerMessage(
        2021,
        LogLevel.Debug,
        "Failed to query the metadata version and the voters of {ResourceKey}; retrying"
    )]
    public static partial void QuorumQueryFailed(this ILogger logger, Exception exception, ResourceKey resourceKey);

    [LoggerMessage(2161, LogLevel.Error, "Failed to record the lost disk of {Pod} of {ResourceKey}; retrying")]
    public static partial void DiskLossNotRecorded(
        this ILogger logger,
        Exception exception,
        ResourceKey resourceKey,
        string pod
    );

    [LoggerMessage(2052, LogLevel.Debug, "Failed to query the connectors of {ResourceKey}; retrying")]
    public static partial void ConnectorQueryFailed(this ILogger logger, Exception exception, ResourceKey resourceKey);

    [LoggerMessage(
        2053,
        LogLevel.Information,
        "Restarted the failed connector or tasks of {ResourceKey} (consecutive restarts: {Restarts})"
    )]
    public static partial void ConnectorRestarted(this ILogger logger, ResourceKey resourceKey, int restarts);

    [LoggerMessage(
        2054,
        LogLevel.Warning,
        "Failed to restart the connector or tasks of {ResourceKey}; retrying (a repeated error is logged once per hour)"
    )]
    public static partial void ConnectorRestartFailed(
        this ILogger logger,
        Exception exception,
        ResourceKey resourceKey
    );

    [LoggerMessage(
        2051,
        LogLevel.Warning,
        "Failed to reconcile the user Secrets of {ResourceKey}; retrying (a repeated error is logged once per hour)"
    )]
    public static partial void UserSecretReconcileFailed(
        this ILogger logger,
        Exception exception,
        ResourceKey resourceKey
    );

    [LoggerMessage(
        2055,
        LogLevel.Warning,
        "Cannot reconcile the user Secrets of {ResourceKey}: {Explanation}; "
            + "retrying (a repeated error is logged once per hour)"
    )]
    public static partial void UserSecretsWaiting(this ILogger logger, ResourceKey resourceKey, string explanation);

    [LoggerMessage(
        2098,
        LogLevel.Warning,
        "Cannot check the passwords of the users of {ResourceKey}: {Explanation}; let the worker reach a SCRAM listener"
    )]
    public static partial void UserPasswordsUnverified(
        this ILogger logger,
        ResourceKey resourceKey,
        string explanation
    );

    [LoggerMessage(2171, LogLevel.Warning, "Failed to read the worker's image from {StatefulSet}")]
    public static partial void WorkerImageUnreadable(this ILogger logger, Exception exception, ObjectKey statefulSet);

    [LoggerMessage(2099, LogLevel.Warning, "Deleted {ResourceKey} without changing Kafka, because {Reason}")]
    public static partial void UserLeftInKafka(this ILogger logger, ResourceKey resourceKey, string reason);
}
