using GitOpsKafka.Queries.Clusters;

namespace GitOpsKafka.Queries.Diagnosis;

/// <summary>
/// Decides for <c>status</c> and for the console which findings are problems, and which ones a start or a running
/// change explains. An instance serves one request. Not thread-safe.
/// </summary>
/// <param name="find">Returns a live resource, or null if it does not exist or the reader may not see it.</param>
internal sealed class FindingClassifier(Func<ResourceKey, KubeObject?> find, DateTimeOffset now)
{
    /// <summary>A shorter wait for a worker or a finalizer is normal.</summary>
    public static readonly TimeSpan NormalWait = TimeSpan.FromMinutes(5);

    private const string Ready = "Ready";
    private const string NodesNotReady = nameof(NodesNotReady);

    /// <summary>The time within which a replaced pod starts, a health check has a result, and a retry runs.</summary>
    private static readonly TimeSpan Grace = TimeSpan.FromMinutes(1);

    /// <summary>The time within which a worker writes the first status of a new resource.</summary>
    private static readonly TimeSpan FirstStatusDelay = TimeSpan.FromSeconds(10);

    private readonly Dictionary<ResourceKey, bool> _isComingUp = [];

    /// <summary>Returns the findings about a resource, each with its <see cref="StatusFinding.Type"/>.</summary>
    public List<StatusFinding> Of(KubeObject live) => Classify(live, ResourceFindings.Of(live));

    /// <param name="findings">The <see cref="ResourceFindings"/> of the resource.</param>
    /// <inheritdoc cref="Of"/>
    public List<StatusFinding> Classify(KubeObject live, List<StatusFinding> findings)
    {
        var types = findings.ConvertAll(finding => TypeOf(live, finding, findings));
        // A failed check shows that pods which are not ready already affect the cluster.
        var isUnhealthy = types.Contains(AttentionType.Unhealthy);
        return
        [
            .. findings.Zip(types, (finding, type) =>
                Apply(finding, isUnhealthy && IsIdleOutage(live, finding) ? AttentionType.Unhealthy : type)
            ),
        ];
    }

    /// <summary>Returns the findings about the resources that a resource references, directly or indirectly.</summary>
    /// <param name="isKnown">Whether a resource that is not found is known not to exist.</param>
    public List<StatusFinding> OfReferences(KubeObject live, Func<ResourceKey, bool> isKnown)
    {
        var findings = new List<StatusFinding>();
        HashSet<ResourceKey> visited = [ResourceKinds.ResourceOf(live.Key)];
        Visit(live);
        return findings;

        void Visit(KubeObject referrer)
        {
            foreach (var key in ResourceFindings.ReferencesOf(referrer).Where(visited.Add))
            {
                if (find(key) is { } referenced)
                {
                    findings.AddRange(Of(referenced));
                    Visit(referenced);
                }
                else if (isKnown(key))
                {
                    findings.Add(DescribeMissingReference(key, referrer));
                }
            }
        }
    }

    private static StatusFinding DescribeMissingReference(ResourceKey key, KubeObject referrer) =>
        new(key, StatusLevel.Error, "NotFound", $"{referrer.Key.Type.Kind} {referrer.Key.Name} refers to this resource")
        {
            Remedy = "Commit the resource, or correct the reference.",
        };

    private static StatusFinding Apply(StatusFinding finding, AttentionType type)
    {
        var typed = finding with { Type = type };
        if (type == AttentionType.InProgress && (finding.Level == StatusLevel.Error || IsHealthCheck(finding)))
            return typed with { Level = StatusLevel.Warning, Remedy = "Wait. A start or a change explains this." };
        if (type == AttentionType.Unhealthy && finding.Reason == NodesNotReady)
            return typed with { Level = StatusLevel.Error, Remedy = "Check the pods. No change is restarting them." };
        return typed;
    }

    private static bool IsHealthCheck(StatusFinding finding) =>
        finding.Condition?.EndsWith("Healthy", StringComparison.Ordinal) == true;

    /// <summary>Returns whether a finding reports work that has met no failure and no failing pod.</summary>
    private static bool IsProgress(KubeObject live, StatusFinding finding) =>
        finding is { Condition: Ready, Level: StatusLevel.Warning } && live.IsConditionTrue("Reconciling");

    /// <summary>Returns whether pods are down although no worker is changing or first starting them.</summary>
    private static bool IsIdleOutage(KubeObject live, StatusFinding finding) =>
        finding.Reason == NodesNotReady && IsProgress(live, finding);

    private static DateTimeOffset? CreationOf(KubeObject live) =>
        live.At("metadata", "creationTimestamp")?.GetDateTimeOffset();

    private static bool HasNeverBeenReady(KubeObject live) =>
        !live.IsConditionTrue(Ready) && live.ConditionSince(Ready) - CreationOf(live) <= FirstStatusDelay;

    /// <summary>Returns whether a reason ends when the resources that a resource references are available.</summary>
    private static bool IsAboutDependency(string reason) =>
        reason.EndsWith("Unreachable", StringComparison.Ordinal)
        || reason
            is "AuthorityNotFound"
                or "BrokersNotReady"
                or "ClusterNotFound"
                or "ConnectionNotReady"
                or "CredentialNotPropagated"
                or "KafkaClusterNotFound"
                or "KafkaUserNotFound"
                or "SchemaRegistryNotFound"
                or "WaitingForBrokers"
                or "WaitingForCluster"
                or "WaitingForSecret";

    private static AttentionType InProgressOr(AttentionType problem, bool isExplained) =>
        isExplained ? AttentionType.InProgress : problem;

    private AttentionType TypeOf(KubeObject live, StatusFinding finding, List<StatusFinding> all)
    {
        // A suspension is an error only if it blocks a change, and it then counts as that block.
        if (finding.Reason == ResourceFindings.Suspended)
            return finding.Level == StatusLevel.Error ? AttentionType.Blocked : AttentionType.Suspended;
        if (finding.Reason == ResourceFindings.NotInGit)
            return AttentionType.Drifted;
        if (DeletionDelays.IsCauseOf(finding.Reason) && !live.IsTerminating && !DeletionDelays.HasNoEnd(live))
            return AttentionType.Waiting;
        if (finding.Condition == ReportedBlock.ConditionType)
            return finding.Reason == "DriftReportOnly" ? AttentionType.Drifted : AttentionType.Blocked;
        if (IsHealthCheck(finding))
            return InProgressOr(AttentionType.Unhealthy, IsCheckExplained(live, finding, all));
        if (finding.Level == StatusLevel.Error)
            return InProgressOr(AttentionType.Failed, finding.Condition == Ready && IsWaitExplained(live, finding));
        if (finding.Condition is null)
            return InProgressOr(AttentionType.Waiting, !(now - finding.Since > NormalWait));
        if (IsIdleOutage(live, finding))
            return InProgressOr(AttentionType.Unhealthy, IsRecent(finding.Since) || HasNeverBeenReady(live));
        // A change in progress has a deadline, after which it becomes an error.
        return InProgressOr(
            AttentionType.Unhealthy,
            IsProgress(live, finding) || IsRecent(finding.Since) || IsWaitExplained(live, finding)
        );
    }

    private bool IsCheckExplained(KubeObject live, StatusFinding check, List<StatusFinding> all)
    {
        if (check.Level == StatusLevel.Warning && (IsRecent(check.Since) || HasJustBecomeReady(live)))
            return true;
        // The result of a check during the last step stays in the status until the next check.
        if (HasJustBecomeReady(live) && check.Since < live.ConditionSince(Ready))
            return ExpectedOutages.IsPartOfChange(check, live, now);
        if (all.Find(finding => IsProgress(live, finding)) is not { } progress)
            return false;
        if (HasNeverBeenReady(live) && ExpectedOutages.IsPartOfFirstStart(check))
            return true;
        return progress.Reason != NodesNotReady && ExpectedOutages.IsPartOfChange(check, live, now);
    }

    /// <summary>Returns whether a resource that is not ready only waits for other work to finish.</summary>
    private bool IsWaitExplained(KubeObject live, StatusFinding wait)
    {
        if (!IsAboutDependency(wait.Reason))
        {
            // The pod of a backup that has stopped reporting has the same reason as one that is starting.
            return live.IsConditionTrue("Reconciling")
                && live.ObservedGeneration == live.Generation
                && RemainingWork.ReportedBy(live) is { IsObstacle: false }
                && PodCauses.ReportedBy(live) is null
                && (wait.Reason != NodesNotReady || IsRecent(wait.Since));
        }

        // The resources of one commit are created in any order.
        return (live.IsConditionTrue("Reconciling") && IsRecent(CreationOf(live))) || AwaitsReference(live);
    }

    private bool AwaitsReference(KubeObject live) => ResourceFindings.ReferencesOf(live).Any(IsComingUp);

    /// <summary>
    /// Returns whether a resource, or one that it references, is starting or restarting without a problem. That
    /// includes the time until its dependents retry.
    /// </summary>
    private bool IsComingUp(ResourceKey key)
    {
        // The preliminary entry ends a cycle of references.
        if (!_isComingUp.TryAdd(key, false) || find(key) is not { IsTerminating: false } live)
            return _isComingUp[key];

        var findings = Of(live);
        var isUnavailable = live.IsConditionTrue(Ready)
            ? HasJustBecomeReady(live) || AwaitsReference(live)
            : live.Status.Number("readyBrokers") is null or 0
                || HasNeverBeenReady(live)
                || ExpectedOutages.HasNodeDown(live);
        return _isComingUp[key] = isUnavailable && findings.TrueForAll(finding => finding.InProgress);
    }

    private bool HasJustBecomeReady(KubeObject live) =>
        live.IsConditionTrue(Ready) && IsRecent(live.ConditionSince(Ready));

    private bool IsRecent(DateTimeOffset? time) => now - time <= Grace;
}
