using GitOpsKafka.Tests.Support.Generated.Model.Comparison;

namespace GitOpsKafka.Tests.Support.Generated.Model.Oracles;

/// <summary>
/// Checks that the state depends only on the manifests: it equals a fresh installation, and a revert restores the
/// previous state. <see cref="LegitimateDifferences"/> lists the exceptions.
/// </summary>
internal static class ConvergenceOracle
{
    /// <summary>The reasons of Ready for which the history refuses what a fresh installation would accept.</summary>
    private static readonly string?[] Refusals =
    [
        "ClusterIdMismatch",
        "CredentialRevoked",
        "DeletionProtected",
        "RefusedByRegistry",
    ];

    /// <summary>Compares a step with the first earlier step that had the same files.</summary>
    public static IEnumerable<Failure> CheckRevert(StepRecord step) =>
        IsComparable(step) && FindOriginal(step) is { } original && !HasOutstandingWork(step)
            ? Compare("revert", original.After, step)
            : [];

    /// <summary>
    /// Returns the step that is worth the cost of a fresh installation: the last one whose files are new. Any later
    /// step is compared with an earlier one. Null if that is the installation itself.
    /// </summary>
    public static StepRecord? SelectForFreshInstallation(IEnumerable<StepRecord> steps) =>
        steps.LastOrDefault(step =>
            step.Previous is not null && IsComparable(step) && !HasStoppedParent(step) && FindOriginal(step) is null
        );

    /// <param name="fresh">The record of a new platform whose only commit has the files of the step.</param>
    public static IEnumerable<Failure> CheckFreshInstallation(StepRecord step, StepRecord fresh) =>
        // A manifest can be valid only as an update, for example if it refers to an earlier version of a schema.
        IsComparable(fresh) && !IsIncomplete(fresh) && !BothWait(fresh, step) && !AcceptedLossEarlier(fresh, step)
            ? Compare("fresh installation", fresh.After, step)
            : [];

    /// <summary>A resource that is restored while its parent has no pods waits for them.</summary>
    private static bool HasOutstandingWork(StepRecord step) =>
        HasStoppedParent(step) && step.After.Objects.Values.Any(json => json.HasCondition("Reconciling"));

    /// <summary>A fresh installation cannot create the connectors or subjects of a parent that has no pods.</summary>
    private static bool HasStoppedParent(StepRecord step) =>
        step.Active.Keys.Any(key =>
            key.Kind is "KafkaConnect" or "SchemaRegistry" && step.Active[key].Number("spec", "replicas") == 0
        );

    /// <summary>
    /// Returns whether an installation reports that it cannot create a subject or a mirrored topic. A platform with a
    /// history still has those from an earlier commit, and may have stopped waiting for the topic of a reset.
    /// </summary>
    private static bool IsIncomplete(StepRecord fresh) =>
        fresh.After.Objects.Values.Any(json =>
            RestOracle.LacksReferencedSchema(json)
            || json.Condition("CaughtUp").TextAt("reason") == "TargetTopicMissing"
            || json.Condition("Reconciling").TextAt("reason") == "InvalidReset"
        );

    /// <summary>
    /// Returns whether a resource waits on both platforms, for example for a registry that does not exist. It keeps
    /// running with an earlier commit if it has one. <see cref="RestOracle"/> checks that the wait has a cause.
    /// </summary>
    private static bool BothWait(StepRecord fresh, StepRecord step) =>
        fresh.After.Objects.Any(entry =>
            entry.Value.HasCondition("Reconciling") && step.After.Get(entry.Key).HasCondition("Reconciling")
        );

    /// <summary>A restore that has completed stays so, even if its manifest no longer accepts the loss.</summary>
    private static bool AcceptedLossEarlier(StepRecord fresh, StepRecord step) =>
        fresh.After.Objects.Any(entry =>
            entry.Value.Condition("Ready").TextAt("reason") == "RecordsWouldBeLost"
            && step.History.Any(earlier => earlier.After.Get(entry.Key).TextAt("spec", "acceptRecordLoss") == "true")
        );

    private static StepRecord? FindOriginal(StepRecord step) =>
        step
            .History.Skip(1)
            .LastOrDefault(earlier => IsComparable(earlier) && earlier.Step.Files.SequenceEqual(step.Step.Files));

    /// <summary>A platform that reports a refused manifest does not claim to match its manifests.</summary>
    private static bool IsComparable(StepRecord step) =>
        step is { Commit: not null, IsSettled: true, IsRejected: false, IsImpaired: false }
        && step.PlanAtRest.Rejections.IsEmpty
        && !step.After.Objects.Values.Any(RestOracle.IsWaitingOnPurpose)
        && !step.After.Objects.Values.Any(json => Refusals.Contains(json.Condition("Ready").TextAt("reason")))
        // A handover cannot complete while the server of both resources is missing.
        && !step.After.Objects.Values.Any(json =>
            json.Condition("Blocked").TextAt("reason") == "HandoverPending"
            && json.Condition("Ready").TextAt("reason") == "ClusterNotFound"
        )
        // A suspension also stops the retries of earlier changes.
        && !step.After.Objects.Values.Any(json =>
            json.Field("metadata", "annotations", "gitopskafka.io/suspend").Exists()
        )
        && !step.PlanAtRest.Plan.Changes.Any(PlannedWork.IsBlocked);

    private static IEnumerable<Failure> Compare(string reference, PlatformSnapshot expected, StepRecord step) =>
        SnapshotComparison
            .Between(expected, step.After)
            .Where(difference => LegitimateDifferences.Explain(difference, step) is null)
            .Select(difference => new Failure($"{reference}: {difference.Category} differs", $"{difference}"));
}
