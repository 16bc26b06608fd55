using GitOpsKafka.Platform.Identity;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Platform.Rules;

namespace GitOpsKafka.Platform.Policies;

/// <summary>
/// PO-14 and its counterpart in the planner: a policy can require that a change with the risk data loss is
/// acknowledged. Pure. See decision 0076.
/// </summary>
public static class DataLossGuard
{
    /// <summary>The reason of a blocked change that is not acknowledged.</summary>
    public const string DataLossNotAcknowledged = nameof(DataLossNotAcknowledged);

    /// <summary>The value of <see cref="MetadataKeys.Delete"/>.</summary>
    public const string DeleteValue = "acknowledge-data-loss";

    /// <summary>The value of <see cref="MetadataKeys.AcknowledgeDataLoss"/> that allows a deletion.</summary>
    private const string AllowsDeletion = "delete";

    private const string Title = "A change with the risk data loss is acknowledged if a policy requires it";
    private const string Why = "Kafka deletes the records within minutes, and reverting the change restores none.";

    private static readonly Hazard LostGuard = new(RiskClass.DataLoss, "the removal of a guard that Git declares");

    private static readonly FieldPath AnnotationPath = FieldPath
        .Metadata.Field("annotations")
        .Key(MetadataKeys.AcknowledgeDataLoss);

    /// <summary>The planner guards the resources from Git, and an edit of one with kubectl is only drift.</summary>
    internal static Rule UpdateRule { get; } =
        Rule.Transition<Resource>("PO-14", Severity.Deny, Title, Why, CheckUpdate).For(_ => true);

    /// <summary>Creates the rule for a kind whose deletion with kubectl can delete records.</summary>
    internal static Rule DeletionRule<T>(Func<T, bool> losesData)
        where T : Resource =>
        Rule.Delete<T>("PO-14", Severity.Deny, Title, Why, (resource, input) =>
            input.IsPlanned || !losesData(resource) || Acknowledgements.Of(resource) == AllowsDeletion
                ? []
                : Require(PoliciesFor(resource, input.Related), ExplainDeletion())
        );

    /// <summary>Returns how the effects lose data, compared with what the server has; null if they do not.</summary>
    /// <param name="observed">Contains the view of the server.</param>
    /// <param name="related">Contains the live parent.</param>
    public static Hazard? FindLoss(
        Resource resource,
        IEnumerable<Effect> effects,
        ObservedState observed,
        IRelatedResources related
    )
    {
        var context = new RiskContext(observed, Revision: null) { Related = related };
        var hazards = effects.SelectMany(effect => ResourceKinds.Of(resource).RateEffect(effect, resource, context));
        return Hazard.Combine(hazards).LastOrDefault(hazard => hazard.Risk == RiskClass.DataLoss);
    }

    /// <summary>
    /// Checks a loss that the worker has found just before its write. The planner may not have seen the object, or
    /// only an earlier state of it, so the risks in the request prove nothing.
    /// </summary>
    /// <param name="live">The live resource, which already has the manifest.</param>
    /// <param name="revertsDrift">Whether the server has matched this manifest before.</param>
    /// <returns>Why the write must not be sent, or null if it may be.</returns>
    public static BlockReason? CheckWrite(
        DesiredResource desired,
        KubeObject live,
        Hazard loss,
        bool revertsDrift,
        IRelatedResources related
    )
    {
        if ((revertsDrift && !IsAdoption(desired.Value, live)) || IsAcknowledged(desired, live))
            return null;

        return (FindEnforcing(desired.Value, related)?.Attribution ?? desired.Guard) is { } guard
            ? Block(guard, ExplainPending(loss, desired, live))
            : null;
    }

    /// <summary>
    /// Checks a manifest from Git against the resource that it is about to replace, which an earlier request may have
    /// written after this one was planned.
    /// </summary>
    /// <returns>Why the manifest must not be applied, or null if it may be.</returns>
    public static BlockReason? CheckReplacement(DesiredResource desired, KubeObject? live, ObservedState observed)
    {
        // A kind that can lose data by overwriting its object is compared with the server instead.
        if (
            live is null
            || desired.IsUnmanaged
            || ResourceKinds.Of(desired.Value).OverwriteRisk == RiskClass.DataLoss
            || !PolicyChecks.IsNewManifest(desired, live)
            || IsUnused(Acknowledgements.Of(desired.Manifest))
            || LiveRelatedResources.Read(live) is not { } previous
            || (FindEnforcing(previous, new LiveRelatedResources(observed))?.Attribution ?? desired.Guard)
                is not { } guard
        )
            return null;

        return
            ManifestRisks.Between(previous, desired.Value, observed).LastOrDefault()
                is { Risk: RiskClass.DataLoss } loss
            ? Block(guard, ExplainUpdate(loss, adopted: null, IsUnused))
            : null;

        bool IsUnused(string? value) => Acknowledgements.IsUnused(value, live);
    }

    /// <summary>
    /// Checks a new resource from Git against the values that it inherits, which only the request contains. After a
    /// rebuild, its manifest may be one that the guard had blocked.
    /// </summary>
    /// <returns>Why the resource must not be created, or null if it may be.</returns>
    public static BlockReason? CheckCreation(DesiredResource desired, ObservedState observed)
    {
        var kind = ResourceKinds.Of(desired.Value);
        if (
            desired is not { Guard: { } guard, UsedAcknowledgements: not null }
            || kind.OverwriteRisk == RiskClass.DataLoss
            || IsUnused(Acknowledgements.Of(desired.Manifest))
            || observed.Find(desired.Manifest.Key) is not null
            || Declarations.FindOthers(desired.Value, observed).Any()
        )
            return null;

        var context = new RiskContext(observed, Revision: null);
        var hazards = kind.RateCreation(desired.Value, context).Concat(kind.RateRecreation(desired.Value, observed));
        var adopted = desired.Value is IServerObject ? Acknowledgements.AdoptionPrefixOf(desired, live: null) : null;
        return hazards.LastOrDefault(hazard => hazard.Risk == RiskClass.DataLoss) is { } loss
            ? Block(guard, ExplainUpdate(loss, adopted, IsUnused))
            : null;

        bool IsUnused(string? value) => Acknowledgements.IsUnused(value, live: null, desired);
    }

    /// <summary>Checks a new resource from Git for which a worker has found data that no plan could see.</summary>
    /// <inheritdoc cref="CheckCreation" path="/returns"/>
    public static BlockReason? CheckTakeover(DesiredResource desired, Hazard loss)
    {
        return desired.Guard is { } guard && !IsUnused(Acknowledgements.Of(desired.Manifest))
            ? Block(guard, ExplainUpdate(loss, adopted: null, IsUnused))
            : null;

        bool IsUnused(string? value) => Acknowledgements.IsUnused(value, live: null, desired);
    }

    /// <summary>Returns whether a value of <see cref="MetadataKeys.AppliedSpec"/> contains a guard.</summary>
    public static bool IsRecordedIn(string appliedSpec) =>
        appliedSpec.Contains("\"acknowledgeDataLoss\":true", StringComparison.Ordinal);

    /// <summary>Returns the first policy that blocks an unacknowledged loss of a resource, or null.</summary>
    internal static AppliedPolicy? FindEnforcing(Resource resource, IRelatedResources related) =>
        PoliciesFor(resource, related)
            .Concat(PoliciesFor(resource, new LastAppliedResources(related)))
            .Concat(AppliedPolicy.For(resource, related, RecordedGuards.Read))
            .FirstOrDefault(found => found.Policy.Action == PolicyAction.Deny);

    /// <summary>Returns the policies that guard a resource, including those that it declares itself.</summary>
    internal static IEnumerable<AppliedPolicy> PoliciesFor(Resource resource, IRelatedResources related) =>
        AppliedPolicy
            .PoliciesOf(resource)
            .Where(policy => policy is not null && AppliedPolicy.Covers(policy, tenant: null))
            .Select(policy => new AppliedPolicy(policy, resource))
            .Concat(AppliedPolicy.For(resource, related))
            .Where(policy => policy.Policy.AcknowledgeDataLoss);

    /// <summary>
    /// Checks a new manifest that loses data. In Git, the annotation must have a value that the resource never
    /// had, so that an earlier acknowledgement allows nothing. With kubectl, only the webhook knows the previous value.
    /// </summary>
    /// <param name="predecessor">The resource of a manifest that the change renames.</param>
    /// <param name="isObserved">Whether the mode is Observe. A switch to Manage then adopts the object.</param>
    internal static BlockReason? CheckUpdate(
        Change change,
        Hazard loss,
        KubeObject? live,
        KubeObject? predecessor,
        bool isObserved,
        Func<Change, string?> findGuard
    )
    {
        var desired = change.Desired!;
        var previous = change.IsUnmanaged ? null : live ?? predecessor;
        var given = Acknowledgements.Of(change.IsUnmanaged ? live : desired.Manifest);
        var isAdoption = (isObserved && !change.IsUnmanaged) || IsAdoption(desired.Value, live);
        var adopted = isAdoption ? Acknowledgements.AdoptionPrefixOf(desired, live) : null;
        if (IsUnused(given) && (!isAdoption || Acknowledgements.AllowsAdoption(given, desired, live)))
            return null;

        return Guard(findGuard(change), live, ExplainUpdate(loss, adopted, IsUnused));

        bool IsUnused(string? value) => Acknowledgements.IsUnused(value, previous, desired);
    }

    /// <summary>
    /// Checks an applied manifest that has not reached its server yet, so that a plan shows what
    /// <see cref="CheckWrite"/> finds.
    /// </summary>
    internal static BlockReason? CheckPendingWrite(Change change, KubeObject? live, Func<Change, string?> findGuard)
    {
        if (
            live is null
            || change is not { Desired: { } desired, Risk: RiskClass.DataLoss, IsInProgress: false }
            || change.Blocked?.Code == ObserveMode.BlockCode
            || !(IsAdoption(desired.Value, live) || WasWriteDenied(live))
            || IsAcknowledged(desired, live)
        )
            return null;

        return Guard(findGuard(change), live, ExplainPending(change.Hazards.Last(), desired, live));
    }

    /// <summary>Returns whether the guard blocked a write, which a plan detects only with a view.</summary>
    internal static bool BlocksWrite(BlockReason reason, KubeObject live) =>
        reason.Code == DataLossNotAcknowledged
        && (WasWriteDenied(live) || LiveRelatedResources.Read(live) is IServerObject { AdoptedName: null });

    /// <summary>Returns the block of an update that removes a guard too early.</summary>
    internal static BlockReason BlockRemoval(AppliedPolicy guard, string obstacle) =>
        Block(guard.Attribution, $"the change removes the guard against data loss, but {obstacle}");

    /// <summary>Returns whether a manifest, applied or not, acknowledges what it overwrites in its server.</summary>
    internal static bool HasAcknowledgement(DesiredResource desired, KubeObject? live)
    {
        if (live is not null && (desired.IsUnmanaged || !PolicyChecks.IsNewManifest(desired, live)))
            return IsAcknowledged(desired, live);
        var given = Acknowledgements.Of(desired.Manifest);
        return Acknowledgements.IsUnused(given, live, desired)
            && (!IsAdoption(desired.Value, live) || Acknowledgements.AllowsAdoption(given, desired, live));
    }

    /// <summary>
    /// Checks the deletion of a resource that a commit has removed. A running delay has passed the guard.
    /// </summary>
    internal static BlockReason? CheckPruning(
        Change deletion,
        KubeObject live,
        Revision revision,
        Func<Change, string?> findGuard
    )
    {
        if (
            deletion.Risk != RiskClass.DataLoss
            || revision.AcknowledgedDeletions.Contains(deletion.Key)
            || (DeletionDelays.HasStarted(live) && !IsBlocked(live))
        )
            return null;

        return Guard(
            findGuard(deletion),
            live,
            "the deletion has the risk data loss; to acknowledge it, keep the manifest in Git and add this line to "
                + $"metadata.annotations: {MetadataKeys.Delete}: {DeleteValue}"
        );
    }

    /// <summary>Checks the deletion in a server that follows when another tool has deleted the resource.</summary>
    internal static BlockReason? CheckPropagatedDeletion(
        Change change,
        KubeObject? live,
        Func<Change, string?> findGuard
    ) =>
        change is { Operation: ChangeOperation.Delete, Risk: RiskClass.DataLoss }
        && live is not null
        && PropagatedDeletions.IsPending(live)
        && Acknowledgements.Of(live) != AllowsDeletion
            ? Guard(findGuard(change), live, ExplainDeletion())
            : null;

    private static IEnumerable<Finding> CheckUpdate(Resource old, Resource updated, RuleInput input)
    {
        if (input.IsPlanned)
            return [];

        var policies = PoliciesFor(old, input.Related).ToList();
        if (policies.Count == 0 || IsUnused(Acknowledgements.Of(updated)))
            return [];

        // A deletion with kubectl is checked against the live guard, and no plan precedes it.
        if (IsFromGit(old) && GuardsItself(old) && !GuardsItself(updated))
            return Require(policies, ExplainUpdate(LostGuard, adopted: null, IsUnused));
        if (IsFromGit(old) && IsFromGit(updated))
            return [];

        var loss = ManifestRisks
            .Between(old, updated, input.Related)
            .FirstOrDefault(hazard => hazard.Risk == RiskClass.DataLoss);
        return loss is null ? [] : Require(policies, ExplainUpdate(loss, adopted: null, IsUnused));

        bool IsUnused(string? value) => !string.IsNullOrEmpty(value) && value != Acknowledgements.Of(old);
    }

    private static bool GuardsItself(Resource resource) =>
        AppliedPolicy
            .PoliciesOf(resource)
            .Any(policy => policy is { AcknowledgeDataLoss: true, Action: PolicyAction.Deny, Scope: PolicyScope.All });

    private static IEnumerable<Finding> Require(IEnumerable<AppliedPolicy> policies, string explanation) =>
        policies.Select(policy => policy.Attribute(Finding.Required(AnnotationPath, explanation)));

    /// <summary>
    /// Returns the block of an unacknowledged loss, or null if nothing guards it. A block outlasts a policy whose
    /// removal <see cref="GuardRemovals"/> could not stop, such as one that had already been requested.
    /// </summary>
    private static BlockReason? Guard(string? guard, KubeObject? live, string explanation)
    {
        if (guard is not null)
            return Block(guard, explanation);

        return live is not null && IsBlocked(live)
            ? new BlockReason(DataLossNotAcknowledged, $"{explanation} (the block outlasts the policy that caused it)")
            : null;
    }

    /// <summary>Returns whether the status reports a change that the guard has blocked.</summary>
    internal static bool IsBlocked(KubeObject live) => Removals.BlockOf(live)?.Reason.Code == DataLossNotAcknowledged;

    private static BlockReason Block(string guard, string explanation) =>
        new(DataLossNotAcknowledged, $"{explanation} ({guard})");

    private static string ExplainDeletion() =>
        "the deletion has the risk data loss; to acknowledge it, run kubectl annotate --overwrite with "
        + $"{MetadataKeys.AcknowledgeDataLoss}={AllowsDeletion}";

    private static string ExplainPending(Hazard loss, DesiredResource desired, KubeObject live) =>
        ExplainUpdate(
            loss,
            IsAdoption(desired.Value, live) ? Acknowledgements.AdoptionPrefixOf(desired, live) : null,
            value => Acknowledgements.IsUnused(value, live)
        );

    private static string ExplainUpdate(Hazard loss, string? adopted, Func<string, bool> isUnused) =>
        $"the change has the risk {loss}; to acknowledge it, add this line to metadata.annotations: "
        + $"{MetadataKeys.AcknowledgeDataLoss}: {Print.Value(Acknowledgements.Suggest(loss, adopted, isUnused))}";

    private static bool IsAcknowledged(DesiredResource desired, KubeObject live) =>
        Acknowledgements.IsCurrent(live)
        && (
            !IsAdoption(desired.Value, live)
            || Acknowledgements.AllowsAdoption(Acknowledgements.Of(live), desired, live)
        );

    private static bool WasWriteDenied(KubeObject live) =>
        live.FindTrueCondition("Stalled")?.Reason == DataLossNotAcknowledged;

    private static bool IsAdoption(Resource resource, KubeObject? live) =>
        resource is IServerObject
        && (live is null || LiveRelatedResources.Read(live) is IServerObject { AdoptedName: null });

    private static bool IsFromGit(Resource resource) => resource.Metadata.Labels.ContainsKey(MetadataKeys.Source);
}
