namespace GitOpsKafka.Core.Servers;

/// <summary>The reasons that an external cluster, its topics and its users report.</summary>
public static class ExternalReasons
{
    /// <summary>The cluster is connected, but has not confirmed an entry of <c>spec.quotas</c>.</summary>
    public const string QuotasNotSet = nameof(QuotasNotSet);

    public const string Connected = nameof(Connected);
    public const string Authorized = nameof(Authorized);
    public const string ClusterIdMismatch = nameof(ClusterIdMismatch);
    public const string WaitingForCluster = nameof(WaitingForCluster);
    public const string WaitingForKafka = nameof(WaitingForKafka);
    public const string ObserveOnly = nameof(ObserveOnly);
    public const string Observed = nameof(Observed);
    public const string ObservedFailure = nameof(ObservedFailure);
    public const string TopicNotFound = nameof(TopicNotFound);

    public const string PermissionDenied = nameof(PermissionDenied);
    public const string RefusedByKafka = nameof(RefusedByKafka);
    public const string RefusedByRegistry = nameof(RefusedByRegistry);
    public const string IgnoredByKafka = nameof(IgnoredByKafka);

    public const string NotOwned = nameof(NotOwned);
    public const string UnsupportedByProvider = nameof(UnsupportedByProvider);
    public const string ReplicationFactorFixed = nameof(ReplicationFactorFixed);
    public const string SelfLockout = nameof(SelfLockout);
    public const string DependentDeletionPending = OrderingBlocks.DependentDeletionPending;

    /// <summary>The condition that reports whether GitOpsKafka can read ACLs, passwords and quotas.</summary>
    public const string UsersReadable = nameof(UsersReadable);

    /// <summary>Returns whether the reason reports what Kafka did, so that only another attempt can end it.</summary>
    public static bool IsRejection(string? reason) =>
        reason is PermissionDenied or RefusedByKafka or RefusedByRegistry or IgnoredByKafka;

    /// <summary>Returns whether others can use a server. Missing quotas must not stop its dependents.</summary>
    public static bool IsUsable(KubeObject server) =>
        server.IsConditionTrue("Ready") || server.FindCondition("Ready")?.Reason == QuotasNotSet;

    /// <summary>Returns the reason of a request that failed.</summary>
    public static string Of(IRequestFailure failure) =>
        failure.Reason
        ?? failure.ConnectionFailure?.ToString()
        ?? (failure.IsRejection ? $"RefusedBy{failure.Server}" : $"{failure.Server}Unreachable");

    /// <summary>
    /// Returns whether the status has the field <c>onlyObserved</c>, or whether the resource is Ready with the reason
    /// Observed, or was before an outage.
    /// </summary>
    public static bool IsOnlyObserved(KubeObject? live) =>
        (UnconfirmedStatus.LastKnownReason(live) ?? live?.FindTrueCondition("Ready")?.Reason) is Observed
        || live?.Status.Field("onlyObserved") is { ValueKind: JsonValueKind.True };

    /// <summary>Returns whether a worker last compared the resource with its object in the mode Observe.</summary>
    internal static bool IsFromObserveMode(ResourceStatus status) =>
        status.Conditions.Any(condition =>
            UnconfirmedStatus.ReasonBeforeOutage(condition)
                is Observed
                    or ObservedFailure
                    or TopicNotFound
                    or ServiceReasons.ConnectorNotFound
        );
}
