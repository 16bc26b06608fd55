using GitOpsKafka.Core.Kinds;
using GitOpsKafka.Queries.Resources;

namespace GitOpsKafka.Queries.Diagnosis;

/// <summary>Derives the findings about one live resource from its metadata and its conditions. Pure.</summary>
public static class ResourceFindings
{
    internal const string Suspended = nameof(Suspended);

    internal const string NotInGit = nameof(NotInGit);
    private const string Ready = "Ready";
    private const string Stalled = "Stalled";
    private const string MissedDeadline = "DeadlineExceeded";

    private const string CheckProcesses =
        "If this persists, check that the reconciler and the worker are running "
        + "(see 'gitopskafka docs troubleshooting.md#the-reconciler-or-the-worker-is-not-running').";

    /// <returns>Empty if the resource is ready and healthy, and is neither blocked nor suspended.</returns>
    public static List<StatusFinding> Of(KubeObject live)
    {
        var key = ResourceKinds.ResourceOf(live.Key);
        var conditions = Conditions.Of(live);
        if (live.IsTerminating)
            return [DescribeDeletion(key, live)];

        var findings = new List<StatusFinding>();
        if (Suspension.IsActive(live))
            findings.Add(DescribeSuspension(key, live));
        if (
            conditions.Find(condition => condition is { Type: ReportedBlock.ConditionType, Status: "True" }) is
            { } block
        )
            findings.Add(
                Describe(
                    key,
                    block,
                    ResourceState.LevelOfBlock(block.Reason),
                    Remedies.Blocks,
                    Remedies.Failures,
                    Remedies.ExternalClusters
                )
            );
        if (findings.Count == 0 && DescribeManualFields(key, live) is { } added)
            findings.Add(added);
        // Each of these findings already explains why the status is missing or outdated.
        if (findings.Count == 0 && DescribeMissingStatus(key, live, conditions) is { } missing)
            findings.Add(missing);
        var readiness = DescribeReadiness(key, live, conditions);
        // A resource that is not ready already explains why a check could not run.
        var failedChecks = conditions
            .Where(condition => condition.Type.EndsWith("Healthy", StringComparison.Ordinal))
            .Where(condition => condition.Status == "False" || (condition.Status == "Unknown" && readiness is null))
            .Select(condition =>
                Describe(
                    key,
                    condition,
                    condition.Status == "False" ? StatusLevel.Error : StatusLevel.Warning,
                    Remedies.HealthChecks,
                    Remedies.Sources
                )
            );
        var decisions = conditions
            .Where(condition => ReasonClasses.NeedsUserDespiteReady(condition.Reason, live))
            .Select(condition => Describe(key, condition, StatusLevel.Error));
        foreach (var finding in failedChecks.Concat(decisions).Prepend(readiness).OfType<StatusFinding>())
        {
            if (!findings.Exists(earlier => IsSameProblem(earlier, finding)))
                findings.Add(finding);
        }

        return Suspension.IsActive(live) ? MergeIntoSuspension(findings) : findings;
    }

    /// <summary>Returns the resources that a resource references, starting with its parent.</summary>
    internal static IEnumerable<ResourceKey> ReferencesOf(KubeObject live) =>
        ResourceKinds
            .Get(live.Key.Type.Kind)
            .References.Select(field => field.TargetOf(live.Key.Namespace, live.Json))
            .OfType<ResourceKey>();

    /// <summary>Reports a suspension and the change that it blocks as one problem.</summary>
    /// <param name="findings">The first one is the suspension.</param>
    private static List<StatusFinding> MergeIntoSuspension(List<StatusFinding> findings)
    {
        if (findings.Find(finding => finding.Reason == Suspension.BlockCode) is not { } blocked)
            return findings;
        return
        [
            findings[0] with
            {
                Level = blocked.Level,
                Message = $"a change is waiting: {blocked.Message}",
            },
            .. findings.Skip(1).Where(finding => finding.Reason != Suspension.BlockCode),
        ];
    }

    /// <summary>
    /// Returns whether two conditions report one problem. A worker that meets a block also reports it in Stalled and
    /// Ready, and its message can be older than that of the block.
    /// </summary>
    private static bool IsSameProblem(StatusFinding earlier, StatusFinding later) =>
        earlier.Reason == later.Reason
        && (earlier.Condition == ReportedBlock.ConditionType || earlier.Message == later.Message);

    private static StatusFinding DescribeDeletion(ResourceKey key, KubeObject live)
    {
        var state = ResourceState.Of(live);
        var finalizers = live.At("metadata", "finalizers")?.Deserialize<string[]>() ?? [];
        var waiting = $"the resource is being deleted and waits for the finalizers: {string.Join(", ", finalizers)}";
        return new StatusFinding(key, state.Level, state.Reason, state.Message.Length > 0 ? state.Message : waiting)
        {
            Since = live.At("metadata", "deletionTimestamp")?.GetDateTimeOffset(),
            Remedy = Remedies.Find(state.Reason, Remedies.Blocks, Remedies.ExternalClusters) ?? CheckProcesses,
        };
    }

    private static StatusFinding DescribeSuspension(ResourceKey key, KubeObject live)
    {
        // Resuming also reverts drift that the reconciler has not reported yet.
        const string Review =
            "Resuming applies the waiting changes and reverts drift. Check their risks with "
            + "'gitopskafka plan --with-kafka', and commit the values that you want to keep.";
        var remedy = $"Then run: {Suspension.ResumeCommand(key)}";
        if (Suspension.IsInSpec(live))
            remedy = "Then set spec.suspend to false.";
        else if (Suspension.IsAnnotatedInGit(live))
            remedy = $"Then remove the annotation {MetadataKeys.Suspend} from the manifest in Git.";
        return new StatusFinding(key, StatusLevel.Warning, Suspended, "no new change starts, and drift is kept")
        {
            Since = Suspension.Since(live),
            Remedy = $"{Review} {remedy}",
        };
    }

    private static StatusFinding? DescribeManualFields(ResourceKey key, KubeObject live) =>
        string.Join(", ", ManualFields.In(live)) is { Length: > 0 } paths
            ? new StatusFinding(key, StatusLevel.Warning, NotInGit, $"kubectl has set {paths}, but only Git is applied")
            {
                Remedy = "Commit the value, or remove it with kubectl edit.",
            }
            : null;

    private static StatusFinding? DescribeMissingStatus(ResourceKey key, KubeObject live, List<Condition> conditions)
    {
        if (!conditions.Exists(condition => condition.Type == Ready))
        {
            return new StatusFinding(key, StatusLevel.Warning, "NoStatus", "no status has been reported yet")
            {
                Since = live.At("metadata", "creationTimestamp")?.GetDateTimeOffset(),
                Remedy = CheckProcesses,
            };
        }

        var observed = live.ObservedGeneration ?? 0;
        if (observed == live.Generation)
            return null;
        var message = $"the status describes generation {observed}, but the spec has generation {live.Generation}";
        return new StatusFinding(key, StatusLevel.Warning, "StatusOutdated", message) { Remedy = CheckProcesses };
    }

    private static StatusFinding? DescribeReadiness(ResourceKey key, KubeObject live, List<Condition> conditions)
    {
        var cause = conditions.Find(condition => condition is { Type: Stalled, Status: "True" })
            ?? conditions.Find(condition => condition is { Type: Ready, Status: not "True" });
        if (cause is null)
            return null;
        var mayEndByItself = cause.Status == "Unknown" && ReasonClasses.Of(cause.Reason) != ReasonClass.UserAction;
        var level = mayEndByItself ? StatusLevel.Warning : StatusLevel.Error;
        var finding =
            ResourceKinds.Get(key.Kind).Category == KindCategory.Source
                ? Describe(key, cause, level, Remedies.Sources, Remedies.Blocks)
                : Describe(key, cause, level, Remedies.Failures, Remedies.Blocks, Remedies.ExternalClusters);
        // Waiting does not repair a failing pod.
        if (
            (finding.Remedy is null || finding.Reason == MissedDeadline)
            && cause.Details?.Pods is { NextStep: [var first, .. var rest] } pods
        )
        {
            return finding with
            {
                Level = StatusLevel.Error,
                Message = $"{pods.Summary}; cause: {pods.Cause}",
                Remedy = $"{char.ToUpperInvariant(first)}{rest}.",
            };
        }

        var wait = live.FindTrueCondition("Reconciling")?.Details?.Remedy is [var initial, .. var remainder]
            ? $"{char.ToUpperInvariant(initial)}{remainder}."
            : "Wait. The change is in progress.";
        var fallback = level == StatusLevel.Warning ? wait : "Follow the message.";
        return finding with { Remedy = finding.Remedy ?? fallback };
    }

    private static StatusFinding Describe(
        ResourceKey key,
        Condition condition,
        StatusLevel level,
        params ReadOnlySpan<string> remedySections
    ) =>
        new(key, level, condition.Reason, condition.Message)
        {
            Condition = condition.Type,
            Since = condition.LastTransitionTime,
            Remedy = Remedies.Find(condition.Reason, remedySections),
        };
}
