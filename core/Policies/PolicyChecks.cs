using GitOpsKafka.Core.Identity;

namespace GitOpsKafka.Core.Policies;

/// <summary>
/// Runs the rules of policies for the planner and the worker, and recognizes the violations that already exist. Pure.
/// See decision 0076.
/// </summary>
public static class PolicyChecks
{
    /// <summary>The reason of a blocked change that violates a policy.</summary>
    public const string PolicyViolated = nameof(PolicyViolated);

    private const int MaxListedViolations = 5;

    /// <summary>
    /// Returns why a new manifest must not be applied, or null if it may be. Budgets are not added up.
    /// </summary>
    /// <param name="live">The live resource; null if it does not exist.</param>
    /// <param name="observed">Must contain the kind of the resource's parent.</param>
    /// <param name="time">The time at which exceptions must be valid; null if none counts as expired.</param>
    public static BlockReason? CheckWrite(
        DesiredResource desired,
        KubeObject? live,
        ObservedState observed,
        IRelatedResources related,
        DateTimeOffset? time
    )
    {
        var isUnchecked = PrecedesParent(live, observed);
        if (!isUnchecked && !IsNewManifest(desired, live))
            return null;

        var violations = Evaluate(WithLiveMetadata(desired.Value), related, time);
        if (!violations.Exists(IsDenial))
            return null;

        var applied = live is null || isUnchecked ? null : LiveRatchet.LastApplied(live);
        var existing = applied is null ? [] : Evaluate(WithLiveMetadata(applied), related, time);
        return ToBlock(Ratchet.DowngradeExisting(violations, existing));

        // The desired state of a resource that was applied with kubectl has no labels.
        Resource WithLiveMetadata(Resource resource) =>
            desired.IsUnmanaged && live is not null && LiveRelatedResources.Read(live) is { } current
                ? resource with
                {
                    Metadata = current.Metadata,
                }
                : resource;
    }

    /// <summary>
    /// Returns whether a worker must confirm in the server that the violations of a resource already exist. Without
    /// the webhook, an author can write the annotations that claim so, but not the status. A resource from Git that is
    /// recreated may also recreate its object.
    /// </summary>
    public static bool NeedsConfirmation(DesiredResource desired, KubeObject live) =>
        desired.IsUnmanaged
            ? HasUncheckedSpec(live) || !UnconfirmedStatus.WasLastReady(live)
            : HasUncheckedSpec(live) && HasReachedServer(live);

    /// <summary>Returns the violations that a resource would introduce in its server, or null.</summary>
    /// <param name="observed">Contains the live resource and the view of the server.</param>
    public static BlockReason? CheckAgainstServer(
        DesiredResource desired,
        KubeObject live,
        ObservedState observed,
        IRelatedResources related,
        DateTimeOffset time
    )
    {
        var resource = desired.Value with { Metadata = (LiveRelatedResources.Read(live) ?? desired.Value).Metadata };
        var violations = Evaluate(resource, related, time);
        if (!violations.Exists(IsDenial) || ServerPolicy.Of(ResourceKinds.ParentOf(live)!, observed).IsReadOnly)
            return null;

        var actual = ResourceKinds.Of(resource).AsInServer(resource, observed);

        // An object that was lost, for example with its cluster, is recreated as it was.
        if (actual is null && HasReachedServer(live) && !HasUncheckedSpec(live))
            return null;
        return ToBlock(Ratchet.DowngradeExisting(violations, actual is null ? [] : Evaluate(actual, related, time)));
    }

    /// <summary>Returns whether no worker has applied this manifest to the live resource yet.</summary>
    public static bool IsNewManifest(DesiredResource desired, KubeObject? live) =>
        live?.Annotation(MetadataKeys.DesiredHash) != desired.Hash;

    /// <summary>
    /// Returns whether a resource was applied before its parent existed, and has not reached its server since. No
    /// policy was known when it was applied, so its violations do not count as existing.
    /// </summary>
    public static bool PrecedesParent(KubeObject? live, ObservedState observed)
    {
        if (live is null || LiveRelatedResources.Read(live) is not IServerObject { AdoptedName: null })
            return false;

        return ResourceKinds.ParentOf(live) is { } key
            && observed.FindIfObserved(ResourceKinds.ObjectOf(key)) is { } parent
            && CreationTimeOf(parent) >= CreationTimeOf(live);

        static DateTimeOffset? CreationTimeOf(KubeObject found) =>
            found.At("metadata", "creationTimestamp")?.GetDateTimeOffset();
    }

    /// <summary>Returns whether a violation is one that <see cref="CheckWrite"/> reports.</summary>
    internal static bool IsDenial(Violation violation) =>
        violation.Severity == Severity.Deny && PolicyRule.Ids.Contains(violation.RuleId);

    internal static BlockReason? ToBlock(IEnumerable<Violation> violations)
    {
        var denials = violations.Where(IsDenial).Take(MaxListedViolations).ToList();
        return denials.Count == 0 ? null : new BlockReason(PolicyViolated, string.Join("; ", denials));
    }

    /// <summary>Returns the violations of policies that a resource has by itself.</summary>
    internal static List<Violation> Evaluate(Resource resource, IRelatedResources related, DateTimeOffset? time) =>
        Rule.Evaluate(
            RuleSet.Of(resource.GetType().Name).Where(rule => PolicyRule.Ids.Contains(rule.Info.Id)),
            new RuleInput(null, resource, related) { Time = time, IsPlanned = true }
        );

    /// <summary>
    /// Returns the violations that the applied resources have under the policies of a commit. Unlike with other rules,
    /// a commit that causes them by changing only the parent is valid.
    /// </summary>
    /// <param name="applied">The applied version of the input's resource.</param>
    internal static IEnumerable<Violation> FindExisting(Resource applied, RuleInput input, IRelatedResources live) =>
        Evaluate(applied, input.Related, input.Time)
            .Concat(
                Rule.Evaluate(
                    RuleSet.Of(applied.GetType().Name).Where(rule => rule.Info.Id == PolicyRule.BudgetTotal),
                    input with
                    {
                        Related = live,
                        Committed = input.Related,
                    }
                )
            );

    private static bool HasUncheckedSpec(KubeObject live) =>
        !live.IsStatusCurrent
        || live.FindCondition("Ready") is null
        || live.Status.Conditions.Any(condition => condition.Reason == PolicyViolated);

    private static bool HasReachedServer(KubeObject live) =>
        LiveRelatedResources.Read(live) is IServerObject { AdoptedName: not null };
}
