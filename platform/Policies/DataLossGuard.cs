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

    /// <summary>
    /// Checks the first writes to an object that already exists in a server. The planner may not have seen that object,
    /// and it plans no writes in the mode Observe, so only the worker can rate them.
    /// </summary>
    /// <param name="observed">Contains the view of the server.</param>
    /// <param name="related">The live resources.</param>
    /// <returns>Why the effects must not be applied, or null if they may be.</returns>
    public static BlockReason? CheckAdoption(
        DesiredResource desired,
        KubeObject? live,
        IEnumerable<Effect> effects,
        ObservedState observed,
        IRelatedResources related
    )
    {
        var resource = desired.Value;
        if (
            live is null
            || !IsAdoption(resource, live)
            || Acknowledgements.AllowsAdoption(Acknowledgements.Of(live), desired.Manifest)
            || PoliciesFor(resource, related).FirstOrDefault(found => found.Policy.Action == PolicyAction.Deny)
                is not { } policy
        )
            return null;

        var context = new RiskContext(observed, Revision: null) { Related = related };
        var hazards = effects.SelectMany(effect => ResourceKinds.Of(resource).RateEffect(effect, resource, context));
        return Hazard.Combine(hazards).LastOrDefault() is { Risk: RiskClass.DataLoss } loss
            ? Block(policy, ExplainAdoption(loss, desired, live))
            : null;
    }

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
        Func<Change, AppliedPolicy?> findGuard
    )
    {
        var desired = change.Desired!;
        var previous = change.IsUnmanaged ? null : live ?? predecessor;
        var given = Acknowledgements.Of(change.IsUnmanaged ? live : desired.Manifest);
        var adopted = (isObserved && !change.IsUnmanaged) || IsAdoption(desired.Value, live) ? desired.Manifest : null;
        if (IsUnused(given) && (adopted is null || Acknowledgements.AllowsAdoption(given, adopted)))
            return null;

        return Guard(findGuard(change), live, ExplainUpdate(loss, adopted, IsUnused));

        bool IsUnused(string? value) => Acknowledgements.IsUnused(value, previous);
    }

    /// <summary>
    /// Checks an applied manifest whose object has not been adopted yet, so that a plan shows what
    /// <see cref="CheckAdoption"/> finds.
    /// </summary>
    internal static BlockReason? CheckPendingAdoption(
        Change change,
        KubeObject? live,
        Func<Change, AppliedPolicy?> findGuard
    )
    {
        if (
            live is null
            || change is not { Desired: { } desired, Risk: RiskClass.DataLoss, IsInProgress: false }
            || change.Blocked?.Code == ObserveMode.BlockCode
            || !IsAdoption(desired.Value, live)
            || Acknowledgements.AllowsAdoption(Acknowledgements.Of(live), desired.Manifest)
        )
            return null;

        return Guard(findGuard(change), live, ExplainAdoption(change.Hazards.Last(), desired, live));
    }

    /// <summary>Returns whether the guard blocked an adoption, which a plan detects only with a view.</summary>
    internal static bool BlocksAdoption(BlockReason reason, KubeObject live) =>
        reason.Code == DataLossNotAcknowledged
        && LiveRelatedResources.Read(live) is IServerObject { AdoptedName: null };

    /// <summary>Returns the block of the update that removes a guard which still blocks another change.</summary>
    internal static BlockReason BlockRemoval(AppliedPolicy guard, ResourceKey guarded) =>
        Block(guard, $"the change removes the guard that blocks {guarded}; acknowledge or revert that change first");

    /// <summary>
    /// Checks the deletion of a resource that a commit has removed. A running delay has passed the guard.
    /// </summary>
    internal static BlockReason? CheckPruning(
        Change deletion,
        KubeObject live,
        Revision revision,
        Func<Change, AppliedPolicy?> findGuard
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
        Func<Change, AppliedPolicy?> findGuard
    ) =>
        change is { Operation: ChangeOperation.Delete, Risk: RiskClass.DataLoss }
        && live is not null
        && PropagatedDeletions.IsPending(live)
        && Acknowledgements.Of(live) != AllowsDeletion
            ? Guard(findGuard(change), live, ExplainDeletion())
            : null;

    private static IEnumerable<Finding> CheckUpdate(Resource old, Resource updated, RuleInput input)
    {
        if (input.IsPlanned || IsFromGit(old) || IsFromGit(updated))
            return [];

        var policies = PoliciesFor(old, input.Related).ToList();
        if (policies.Count == 0 || IsUnused(Acknowledgements.Of(updated)))
            return [];

        var loss = ManifestRisks
            .Between(old, updated, input.Related)
            .FirstOrDefault(hazard => hazard.Risk == RiskClass.DataLoss);
        return loss is null ? [] : Require(policies, ExplainUpdate(loss, adopted: null, IsUnused));

        bool IsUnused(string? value) => !string.IsNullOrEmpty(value) && value != Acknowledgements.Of(old);
    }

    private static IEnumerable<Finding> Require(IEnumerable<AppliedPolicy> policies, string explanation) =>
        policies.Select(policy => policy.Attribute(Finding.Required(AnnotationPath, explanation)));

    /// <summary>
    /// Returns the block of an unacknowledged loss, or null if nothing guards it. A block outlasts its policy, because
    /// the plan that removes the policy does not show the changes of other sources.
    /// </summary>
    private static BlockReason? Guard(AppliedPolicy? policy, KubeObject? live, string explanation)
    {
        if (policy is not null)
            return Block(policy, explanation);

        return live is not null && IsBlocked(live)
            ? new BlockReason(DataLossNotAcknowledged, $"{explanation} (the block outlasts the policy that caused it)")
            : null;
    }

    /// <summary>Returns whether the status reports a change that the guard has blocked.</summary>
    internal static bool IsBlocked(KubeObject live) => ReportedBlock.Of(live)?.Reason.Code == DataLossNotAcknowledged;

    private static BlockReason Block(AppliedPolicy policy, string explanation) =>
        new(DataLossNotAcknowledged, policy.Explain(explanation));

    private static string ExplainDeletion() =>
        "the deletion has the risk data loss; to acknowledge it, run kubectl annotate --overwrite with "
        + $"{MetadataKeys.AcknowledgeDataLoss}={AllowsDeletion}";

    private static string ExplainAdoption(Hazard loss, DesiredResource desired, KubeObject live) =>
        ExplainUpdate(loss, desired.Manifest, value => Acknowledgements.IsUnused(value, live));

    private static string ExplainUpdate(Hazard loss, KubeObject? adopted, Func<string, bool> isUnused) =>
        $"the change has the risk {loss}; to acknowledge it, add this line to metadata.annotations: "
        + $"{MetadataKeys.AcknowledgeDataLoss}: {Print.Value(Acknowledgements.Suggest(loss, adopted, isUnused))}";

    private static bool IsAdoption(Resource resource, KubeObject? live) =>
        resource is IServerObject
        && (live is null || LiveRelatedResources.Read(live) is IServerObject { AdoptedName: null });

    private static bool IsFromGit(Resource resource) => resource.Metadata.Labels.ContainsKey(MetadataKeys.Source);
}
