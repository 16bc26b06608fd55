using GitOpsKafka.Core.Approvals;
using GitOpsKafka.Core.Operations;
using GitOpsKafka.Core.Planning.FollowUps;
using GitOpsKafka.Core.Planning.Incremental;
using GitOpsKafka.Core.Policies;

namespace GitOpsKafka.Core.Kinds;

/// <summary>
/// Answers every question that generic code has about one kind. Derive from <see cref="KindDefinition{TResource}"/>:
/// a new kind does not compile until it implements each abstract member. The virtual members are optional features.
/// Definitions are pure, immutable and thread-safe.
/// </summary>
public abstract class KindDefinition(ResourceType type, Type clrType) : ResourceKind(type, clrType)
{
    /// <summary>How resources of this kind are reconciled.</summary>
    public abstract KindCategory Category { get; }

    /// <summary>The reference to the resource that this kind belongs to; null if it has no parent.</summary>
    public abstract ReferenceField? Parent { get; }

    /// <summary>The references to resources other than the parent. Default none.</summary>
    public virtual ImmutableArray<ReferenceField> OtherReferences => [];

    /// <summary>What the deletion of a resource of this kind means.</summary>
    public abstract DeletionPolicy Deletion { get; }

    /// <summary>The types of the Kubernetes objects that a plan renders for a resource. May be empty.</summary>
    public abstract ImmutableArray<ResourceType> GeneratedTypes { get; }

    /// <summary>
    /// The types that make up the live state of a resource: the generated types, and the types that Kubernetes creates
    /// from them. Only objects with the label <see cref="MetadataKeys.Cluster"/> are watched.
    /// </summary>
    public abstract ImmutableArray<ResourceType> WatchedTypes { get; }

    /// <summary>The annotations with the reserved prefix that only this kind allows. Default none.</summary>
    public virtual ImmutableArray<string> AllowedAnnotations => [];

    /// <summary>Those of <see cref="AllowedAnnotations"/> that only a worker may set. Default none.</summary>
    public virtual ImmutableArray<string> WorkerAnnotations => [];

    /// <summary>
    /// The fields of the status in which a worker records what it cannot observe again. Each is written on its own, and
    /// every other write of the status keeps its live value. Default none.
    /// </summary>
    public virtual ImmutableArray<string> StatusRecords => [];

    /// <summary>The annotations that are part of the desired state, like fields of the spec. Default none.</summary>
    public virtual ImmutableArray<string> SpecAnnotations => [];

    /// <summary>The one-time operations besides an approval and a delayed deletion. Default none.</summary>
    public virtual ImmutableArray<OperationType> Operations => [];

    /// <summary>The word for a resource of this kind in messages. Defaults to the name of the kind.</summary>
    public virtual string Noun => Name;

    /// <summary>
    /// Whether the parent may reject a change until it has been rolled out again. The reconciler then requests the
    /// change again after each rollout. Default false.
    /// </summary>
    public virtual bool IsRetriedAfterParentRollout => false;

    /// <summary>All reference fields, starting with the parent.</summary>
    public IEnumerable<ReferenceField> References =>
        Parent is { } parent ? OtherReferences.Prepend(parent) : OtherReferences;

    /// <summary>
    /// The rules of this module. <see cref="RuleSet"/> adds the general rules. A module may also contribute a rule for
    /// a kind that it references.
    /// </summary>
    internal abstract IEnumerable<Rule> Rules { get; }

    /// <summary>The spec field whose numbers must keep their type and value; null if there is none.</summary>
    internal virtual string? FieldWithExactNumbers => null;

    /// <summary>
    /// Whether a plan reads only the views of the resource's own server, cluster-scoped objects, and the objects in its
    /// namespace that are not applied in a server. <see cref="PlanScope"/> then omits the resource until one of them
    /// changes. Default false.
    /// </summary>
    internal virtual bool IsPlannedWithinNamespace => false;

    /// <summary>The worst result of applying a manifest over an unknown object in the server. Default safe.</summary>
    internal virtual RiskClass OverwriteRisk => RiskClass.Safe;

    /// <summary>Whether only a comparison with the server shows that an update needs an approval. Default false.</summary>
    internal virtual bool IsLossFoundByWorker => false;

    /// <summary>Returns whether a loss that a worker has found may remain. By default, any write to the server may.</summary>
    internal virtual bool MayStillCauseLoss(Change change, KubeObject live, ObservedState observed) =>
        change.Effects.Any(effect => effect is not (Effect.ApplyObject or Effect.WaitFor));

    /// <summary>
    /// Returns the fact that makes a loss harmless if a worker finds it in the server, as a phrase that follows "unless".
    /// Default null, with which the loss always needs an approval.
    /// </summary>
    /// <param name="result">What an approval of the loss would name.</param>
    internal virtual string? FindExemption(string result) => null;

    /// <summary>
    /// Returns whether a change that lacks its approval has a part that must not wait. A worker then applies that part,
    /// and reports the missing approval. Default false.
    /// </summary>
    internal virtual bool HasUrgentPart(Change change, KubeObject live) => false;

    /// <summary>Returns whether an approval accepts a past loss, and the status does not show that yet. Default false.</summary>
    internal virtual bool AcceptsLossWith(GrantedApproval granted, KubeObject live) => false;

    /// <summary>Whether a resource that violates the rules can be planned to show its effects. Default true.</summary>
    internal virtual bool CanPlanInvalid => true;

    /// <summary>
    /// What a new resource can destroy if its object already exists in the server, as a sentence without a period. Null
    /// if it destroys nothing, which is the default.
    /// </summary>
    internal virtual string? AdoptionRisk => null;

    /// <summary>
    /// The reasons of Ready that the dependents of this kind report only in the mode Observe.
    /// </summary>
    internal virtual ImmutableArray<string> ReadOnlyReasons => [];

    /// <summary>
    /// Returns how long the spec and the annotations allow a change to wait without progress. Default zero.
    /// </summary>
    /// <returns>Null if a user has paused the change, so that there is no limit.</returns>
    internal virtual TimeSpan? AllowedWaitOf(KubeObject live) => TimeSpan.Zero;

    /// <summary>Returns which concurrency limit applies to a change with these deltas. Default short.</summary>
    public virtual ConcurrencyClass ConcurrencyOf(ImmutableArray<FieldDelta> deltas) => ConcurrencyClass.Short;

    /// <summary>Returns whether <c>spec.deletionProtection</c> is true.</summary>
    public abstract bool IsDeletionProtected(Resource resource);

    /// <summary>
    /// Returns whether deleting a resource with any tool must also delete its object in the server. The resource then
    /// gets the <see cref="TeardownFinalizer"/>. Default false.
    /// </summary>
    /// <param name="resource">A manifest or a live resource.</param>
    public virtual bool PropagatesDeletion(KubeObject resource) => false;

    /// <summary>Returns whether another tool's deletion removes the object from its server although Git declares it.</summary>
    internal virtual bool IsRemovedBeforeRecreation(KubeObject live) => false;

    /// <summary>
    /// Returns whether the content of an object that was restored without its labels and owners shows that it was
    /// generated for the named resource. Default false.
    /// </summary>
    internal virtual bool Recognizes(string resourceName, KubeObject live) => false;

    /// <summary>Returns the parent of a resource, or null if it references none.</summary>
    public ResourceKey? ParentOf(Resource resource) => Parent?.TargetOf(resource);

    /// <summary>Returns the parent of a live resource or a manifest, or null if it references none.</summary>
    public ResourceKey? ParentOf(KubeObject resource) => ParentOf(resource.Key.Namespace, resource.Json);

    /// <summary>Returns the parent of a manifest that may be malformed, or null if it references none.</summary>
    public ResourceKey? ParentOf(string @namespace, JsonElement manifest) => Parent?.TargetOf(@namespace, manifest);

    /// <summary>Returns the resources that a manifest references, starting with its parent.</summary>
    public IEnumerable<ResourceKey> TargetsOf(string @namespace, JsonElement manifest) =>
        References.Select(reference => reference.TargetOf(@namespace, manifest)).OfType<ResourceKey>();

    /// <summary>Returns whether the values of a live resource match the types of the typed resource.</summary>
    internal abstract bool CanRead(KubeObject live);

    /// <summary>Returns the change for a resource that is not being deleted, or null if it needs none.</summary>
    internal abstract Change? Plan(ResourceDifference difference, ObservedState observed);

    /// <summary>Returns the effects that precede the deletion of the Kubernetes object.</summary>
    internal abstract IEnumerable<Effect> PlanDeletion(KubeObject live, ObservedState observed);

    /// <summary>Returns the resources that manage an object of this name in a parent of the namespace.</summary>
    internal abstract IEnumerable<Resource> FindByGuardedName(
        IRelatedResources related,
        string @namespace,
        string name
    );

    /// <summary>Returns whether the state contains every view of a server that the plan of the resource uses.</summary>
    internal abstract bool IsServerObserved(KubeObject live, ObservedState observed);

    /// <summary>
    /// Returns whether only the server can validate a change. Without a view of the server, the change has
    /// only the deltas of its manifest. Default false.
    /// </summary>
    internal virtual bool NeedsValidation(Change change) => false;

    /// <summary>
    /// Returns whether a block that this kind planned may still apply, although the current plan does not contain it.
    /// Default false.
    /// </summary>
    internal virtual bool MayStillBeBlocked(BlockReason reason, KubeObject live, ObservedState observed) => false;

    /// <summary>Returns whether the resource of an external server declares state in that server itself.</summary>
    internal virtual bool DeclaresServerState(Resource resource) => false;

    /// <summary>
    /// Returns whether the changes of the resource's dependents must wait until this change is applied. Default false.
    /// </summary>
    internal virtual bool MustPrecedeDependents(Change change, ObservedState observed) => false;

    /// <summary>
    /// Returns the risks that a comparison of two manifests shows, in addition to those of the effects. Default none.
    /// </summary>
    internal virtual IEnumerable<Hazard> RateUpdate(Resource previous, Resource desired, RiskContext context) => [];

    /// <summary>Returns the risks of a resource that has no previous version. Default none.</summary>
    internal virtual IEnumerable<Hazard> RateCreation(Resource desired, RiskContext context) => [];

    /// <summary>
    /// Returns why a removal needs an approval because of the rest of its revision, or null if it does not.
    /// </summary>
    internal virtual string? ExplainRiskyRemoval(KubeObject live, Revision revision, ObservedState observed) => null;

    /// <summary>
    /// Returns the risks of an effect that depend on the state that it replaces, such as drift. Default none.
    /// </summary>
    /// <param name="resource">The desired resource or, for a deletion, the live resource.</param>
    internal virtual IEnumerable<Hazard> RateEffect(Effect effect, Resource resource, RiskContext context) => [];

    /// <summary>
    /// Returns the resource without the values that its server does not have yet, or null if its object does not
    /// exist. By default, and if the server was not observed, it returns the resource itself.
    /// </summary>
    internal virtual Resource? AsInServer(Resource resource, ObservedState observed) => resource;

    /// <summary>
    /// Applies the checks that need other resources, which only a full plan observes. By default there are none.
    /// </summary>
    /// <param name="desired">The changes of the resources in the revision.</param>
    internal virtual Change CheckInFullPlan(Change change, IReadOnlyList<Change> desired, ObservedState observed) =>
        change;

    /// <summary>
    /// Blocks a change that must follow a deletion of the same plan, because changes have no order. By default, no
    /// change is blocked.
    /// </summary>
    /// <param name="deletions">The changes that prune resources, including the blocked ones.</param>
    internal virtual Change CheckAgainstDeletions(
        Change change,
        IReadOnlyList<Change> deletions,
        ObservedState observed
    ) => change;

    /// <summary>
    /// Returns the blocks of the changes that exceed a limit of a policy only together with others. Default none.
    /// </summary>
    /// <param name="changes">The changes of all kinds.</param>
    internal virtual IEnumerable<KeyValuePair<ResourceKey, BlockReason>> CheckSharedLimits(
        IReadOnlyList<Change> changes,
        PolicyPlanning planning
    ) => [];

    /// <summary>
    /// Replaces references to files in a manifest with their content. By default, the manifest is unchanged.
    /// </summary>
    /// <returns>Null after reporting that a file cannot be used.</returns>
    internal virtual ManifestNode.Map? InlineFiles(
        ManifestNode.Map manifest,
        SchemaFileResolver resolve,
        ManifestErrorList errors
    ) => manifest;

    /// <summary>
    /// Returns the status fields that the planner and the rules read, as a healthy resource reports them. A plan
    /// without a cluster uses them. Default null, for a kind of which only the conditions are read.
    /// </summary>
    internal virtual object? AssumeStatus(AssumedResource assumed) => null;

    /// <summary>Returns the objects to which a worker would have added annotations that a plan reads.</summary>
    internal virtual IEnumerable<KubeObject> AssumeAnnotations(Resource resource, ObservedState assumed) => [];

    /// <summary>
    /// Returns the facts that the result of a change depends on and that no manifest has, each as a phrase that
    /// follows "only a live plan knows". May be empty.
    /// </summary>
    internal virtual IEnumerable<string> FindLiveFacts(Change change, Resource? previous) => [];

    /// <summary>
    /// Returns a live resource with the status that it will report once the new specs are applied, as far as the pods
    /// of other resources are rendered from that status. By default, it is unchanged.
    /// </summary>
    internal virtual KubeObject PredictStatus(KubeObject live, ObservedState before, ObservedState after) => live;

    /// <summary>
    /// Lists the follow-ups of a resource. It is also called for one without a change, which may follow another
    /// resource. A follow-up that lists no object where it could is dropped. Default none.
    /// </summary>
    internal virtual IEnumerable<FollowUp> ListFollowUps(FollowUpContext context) => [];

    /// <summary>Makes a change more precise for a reviewer. By default, it is unchanged.</summary>
    internal virtual Change RefinePreview(Change change, Plan plan, ObservedState observed) => change;

    /// <summary>
    /// Returns what this kind must do before the object of another resource is deleted. Default none.
    /// </summary>
    internal virtual IEnumerable<Effect> PlanBeforeDeletionOf(Resource other, ObservedState observed) => [];
}
