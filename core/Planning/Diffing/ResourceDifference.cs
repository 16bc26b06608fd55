using GitOpsKafka.Core.Approvals;

namespace GitOpsKafka.Core.Planning.Diffing;

/// <summary>Compares one desired resource with the live resource. Immutable.</summary>
/// <param name="Live">The live resource; null if it does not exist.</param>
/// <param name="Deltas">The differing fields; empty if there is no live resource.</param>
internal sealed record ResourceDifference(
    DesiredResource Desired,
    Commit Commit,
    KubeObject? Live,
    ImmutableArray<FieldDelta> Deltas
)
{
    public static ResourceDifference Of(DesiredResource desired, Commit commit, ObservedState observed)
    {
        var live = observed.Find(desired.Manifest.Key);
        var deltas =
            live is null ? []
            : desired.IsUnmanaged ? UnmanagedResources.ChangesSinceLastApplied(live)
            : ObjectDiff.OfManifest(
                Autoscaling.KeepReplicas(desired, live),
                live,
                live.Annotation(MetadataKeys.DesiredHash) == desired.Hash
            );
        var deletion = live is null ? observed.Deleted.GetValueOrDefault(desired.Manifest.Key) : null;
        return MutatedResource.Accept(
            new ResourceDifference(desired, commit, live, deltas) { ObservedDeletion = deletion }
        );
    }

    /// <summary>The id of the change that is being continued, or null for a new change.</summary>
    public string? ChangeId { get; init; }

    /// <summary>
    /// The deletion of the live resource, if it has not been recreated; null if no deletion is known.
    /// </summary>
    public ObservedDeletion? ObservedDeletion { get; init; }

    /// <summary>
    /// Whether the live resource was applied from exactly the desired manifest, so that any difference is drift. A
    /// deleted resource counts only if this source owned it, because another source may have pruned it on purpose
    /// before the manifest moved here.
    /// </summary>
    public bool IsManifestApplied =>
        Live is null
            ? ObservedDeletion is { } deletion && deletion.SourceLabel == Commit.SourceLabel && deletion.Had(Desired)
            : Live.Annotation(MetadataKeys.DesiredHash) == Desired.Hash;

    public bool MustApply =>
        Live is null
        || !IsManifestApplied
        || (
            Desired.IsUnmanaged
                ? TeardownFinalizer.IsSetOn(Desired.Applied) && !TeardownFinalizer.IsSetOn(Live)
                : !Deltas.IsEmpty || Live.Label(MetadataKeys.Source) != Commit.SourceLabel
        );

    /// <summary>
    /// Whether another source adopted the resource and this source still has the same manifest as at that time. Without
    /// this check, the two sources would take the resource from each other forever.
    /// </summary>
    public bool IsOwnedByOtherSource =>
        !Desired.IsReleased
        && Live?.Label(MetadataKeys.Source) is { } sourceLabel
        && sourceLabel != Commit.SourceLabel
        && Live.Annotation(MetadataKeys.TakenFrom) == $"{Commit.SourceLabel}/{Desired.Hash}";

    /// <summary>
    /// The desired state before this change; null for a new resource, and if the desired state is unchanged.
    /// </summary>
    public KubeObject? Previous =>
        IsManifestApplied || Live is null ? null
        : Desired.IsUnmanaged ? UnmanagedResources.LastApplied(Live)
        : Live;

    /// <summary>Whether the status is behind the live resource or reports that a worker is reconciling it.</summary>
    public bool IsUnsettled => Live is not null && ReconcileProgress.IsReconciling(Live);

    /// <summary>Whether the status is unsettled, has lost its conditions, or reports a rejection or a missing parent.</summary>
    public bool HasOutdatedStatus =>
        IsUnsettled
        || WasRejected
        || ClusterMissingSince is not null
        || (Live is not null && Live.FindCondition("Ready") is null);

    /// <summary>Whether a worker has begun a change and not completed it, so that a difference is not drift.</summary>
    public bool HasUnfinishedWork => IsUnsettled && !IsOnlyEditedByOthers(Live!);

    /// <summary>
    /// Whether the status reports a rejected change. If nothing else differs, that change has since been reverted or
    /// its cause has been fixed. Only the next change clears the failure from the status.
    /// </summary>
    public bool WasRejected =>
        Live?.FindTrueCondition("Stalled") is { } stalled && stalled.Reason != ReconcileProgress.DeadlineExceeded;

    /// <summary>
    /// The time since which the status reports that the cluster of this topic does not exist; null if it does not
    /// report that.
    /// </summary>
    public string? ClusterMissingSince => Live is null ? null : ReconcileProgress.ClusterMissingSince(Live);

    /// <summary>
    /// Whether the manifest is applied and a worker is reconciling it. Its generated objects can then differ without
    /// that being drift.
    /// </summary>
    public bool IsInProgress => !MustApply && !Live!.IsTerminating && HasUnfinishedWork;

    /// <summary>
    /// Returns whether the status of an object in a server is behind only because of <see cref="ForeignFields"/>. No
    /// worker has a request for that generation.
    /// </summary>
    private static bool IsOnlyEditedByOthers(KubeObject live) =>
        Dependencies.IsAppliedInParent(live.Key.Type.Kind)
        && live.IsConditionTrue("Ready")
        && !live.IsConditionTrue("Reconciling")
        && live.Status.Commit == live.Annotation(MetadataKeys.Commit)
        && ForeignFields.ExistIn(live);

    /// <summary>The origin of the desired state: a commit or kubectl.</summary>
    public Cause DesiredStateCause => Desired.IsUnmanaged ? KubectlCause("spec") : new Cause.FromCommit(Commit);

    /// <summary>Returns a cause that names the field managers that own the given field of the live resource.</summary>
    private Cause.FromKubectl KubectlCause(string path) => new(Commit, FieldOwners.ManagersOf(Live!, path));

    public Change ToChange(IEnumerable<Effect> effects, ExternalDifferences external, BlockReason? blocked)
    {
        var deltas =
            Live is null && IsManifestApplied
                ? [ObservedDeletion!.ToDelta(Desired.Manifest.Key)]
                : Deltas.AddRange(external.Deltas);
        // Scaling the resource changes the desired state, as editing the manifest does, so the generated objects follow
        // it.
        var isScaled = IsManifestApplied && Desired.IsScaledExternally && Deltas.IsEmpty && external.IsScaling;
        var isDrift =
            IsManifestApplied
            && !isScaled
            && (Live is null || !Deltas.IsEmpty || (external.IsDrift && !AwaitsApproval));
        var managers = Live is null
            ? external.Managers
            : [.. FieldOwners.Of(Live, Deltas).Union(external.Managers).Order(StringComparer.Ordinal)];
        // A new manifest is one change, whether or not Kafka has been observed yet. Otherwise it is requested twice.
        var id = ChangeId ?? NewId(IsManifestApplied ? deltas : Deltas, external.Versions);
        return new Change(
            id,
            Desired.Key,
            isDrift ? ChangeOperation.Restore
                : IsNew ? ChangeOperation.Create
                : ChangeOperation.Update,
            isDrift ? new Cause.FromDrift(Commit, managers)
                : isScaled ? KubectlCause(Autoscaling.ReplicasPathOf(Desired.Value)) with { IsScaling = true }
                : DesiredStateCause,
            Desired,
            Desired.Manifest.Json,
            deltas,
            [.. MustApply ? [ApplyEffect()] : Enumerable.Empty<Effect>(), .. effects],
            blocked
        );
    }

    /// <summary>Whether the server differs because the commit of the applied manifest still waits for its approval.</summary>
    private bool AwaitsApproval =>
        NeededApproval.Of(Live!) is { Commit: not null } needed && needed.ManifestHash == Desired.Hash;

    private bool IsNew => Live is null || (Desired.IsUnmanaged && Live.Annotation(MetadataKeys.DesiredHash) is null);

    /// <summary>Returns the effect that applies the resource itself.</summary>
    public Effect.ApplyObject ApplyEffect() =>
        Desired.IsUnmanaged
            ? UnmanagedResources.ApplyMetadata(Desired, Live!, Deltas)
            : new Effect.ApplyObject(WithProvenance(), Live is not null, Deltas) { Live = Live };

    /// <summary>
    /// Returns the object to apply: the manifest with the label and annotations that record its origin.
    /// </summary>
    private KubeObject WithProvenance()
    {
        var json = Autoscaling.KeepReplicas(Desired, Live).ToNode();
        var metadata = json["metadata"]!.AsObject();
        GetOrAddMap(metadata, "labels")[MetadataKeys.Source] = Commit.SourceLabel;
        var annotations = GetOrAddMap(metadata, "annotations");

        // Admission trusts these annotations from a worker, so none may come from the author of the manifest.
        foreach (var name in MetadataKeys.Provenance)
            annotations.Remove(name);
        annotations[MetadataKeys.DesiredHash] = Desired.Hash;
        annotations[MetadataKeys.Commit] = Commit.Sha;
        annotations[MetadataKeys.Sequence] = Commit.Sequence.ToString();
        if (TakenFrom is { } previousOwner)
            annotations[MetadataKeys.TakenFrom] = previousOwner;
        return KubeObject.Of(Desired.Applied.Key.Type, json);
    }

    private string? TakenFrom =>
        Live?.Label(MetadataKeys.Source) is not { } sourceLabel ? null
        : sourceLabel == Commit.SourceLabel ? Live.Annotation(MetadataKeys.TakenFrom)
        : $"{sourceLabel}/{Live.Annotation(MetadataKeys.DesiredHash)}";

    private static JsonObject GetOrAddMap(JsonObject metadata, string map)
    {
        if (metadata[map] is not JsonObject entries)
            metadata[map] = entries = [];
        return entries;
    }

    /// <summary>
    /// Computes the change id. The observed part is the live generation and the deltas, which stay the same until the
    /// next write. The uid distinguishes one deletion of the resource from the next.
    /// </summary>
    private string NewId(ImmutableArray<FieldDelta> deltas, ImmutableArray<string> versions) =>
        Planner.Hash([
            Desired.IsUnmanaged ? "" : Commit.Sha,
            Desired.Key.ToString(),
            Desired.Hash,
            Live?.Uid ?? ObservedDeletion?.Uid ?? "",
            Live?.Generation.ToString() ?? "",
            .. deltas.Select(delta => delta.ToString()),
            .. versions,
        ]);

    /// <summary>
    /// Names kubectl as the cause of a change that an annotation outside Git requests. The first change after a switch
    /// to Manage keeps its cause, by which <see cref="PolicyGate"/> recognizes it.
    /// </summary>
    public Change? AttributeToAnnotation(Change? change, string annotation) =>
        change is { Cause: not Cause.FromCommit { FollowsParent: true } }
        && !MustApply
        && !Desired.Value.Metadata.Annotations.ContainsKey(annotation)
            ? change with
            {
                Cause = KubectlCause($"metadata.annotations[{annotation}]"),
            }
            : change;
}
