namespace GitOpsKafka.Core.Planning.Diffing;

/// <summary>Compares one generated object, as it is rendered, with the live object. Immutable.</summary>
/// <param name="Deltas">The fields that differ from the rendered object.</param>
internal sealed record ChildDifference(KubeObject Desired, KubeObject? Live, ImmutableArray<FieldDelta> Deltas)
{
    /// <summary>Compares the objects, apart from ignored fields and recorded admission mutations.</summary>
    public static ChildDifference Of(KubeObject rendered, ObservedState observed, DriftDetection? detection)
    {
        rendered = DownloadImage.KeepRunning(rendered, observed);
        if (observed.Find(rendered.Key) is not { } live)
            return new ChildDifference(rendered, null, []);
        var desired = AdmissionMutations.KeepRecord(IgnoredFields.KeepLive(rendered, live, detection), live);
        var deltas = ObjectDiff
            .Between(desired, live, MetadataKeys.FieldManager, MetadataKeys.Provenance)
            .RemoveAll(delta => DownloadImage.IsPending(delta, live, observed));
        return new ChildDifference(desired, live, AdmissionMutations.Except(deltas, live))
        {
            Additions = StatefulSetAdditions.Of(desired, live),
        };
    }

    /// <summary>Returns the objects that are missing or differ, in their order.</summary>
    public static ImmutableArray<ChildDifference> FindOutdated(
        IEnumerable<KubeObject> rendered,
        ObservedState observed,
        DriftDetection? detection
    ) => [.. rendered.Select(child => Of(child, observed, detection)).Where(child => child.MustApply)];

    /// <summary>The fields that other field managers added, which an apply alone would not remove.</summary>
    public ImmutableArray<FieldDelta> Additions { get; private init; } = [];

    /// <summary>All fields that must change, for display.</summary>
    public ImmutableArray<FieldDelta> AllDeltas => Deltas.AddRange(Additions);

    public bool MustApply => Live is null || !Deltas.IsEmpty || !Additions.IsEmpty;

    /// <summary>
    /// Whether GitOpsKafka itself wrote one of the differing live values. A missing field does not count, because it
    /// may have been removed or may be new in this release. The replica count does not count either, because it is the
    /// same in every release.
    /// </summary>
    public bool IsFromOwnApply =>
        Deltas.Any(delta =>
            delta is { Before: not null, Path: not "spec.replicas" } && FieldOwners.IsAppliedByUs(Live!, delta.Path)
        );

    /// <summary>Whether an immutable field differs, so that the object must be recreated.</summary>
    public bool RequiresReplacement =>
        MustBeRecreated || (Desired.Key.Type == ResourceType.StatefulSets && Deltas.Any(IsInVolumeClaimTemplates));

    /// <summary>Whether an update in place would be unsafe, although Kubernetes would accept it.</summary>
    public bool MustBeRecreated { get; init; }

    public static bool IsInVolumeClaimTemplates(FieldDelta delta) =>
        delta.Path.StartsWith("spec.volumeClaimTemplates", StringComparison.Ordinal);

    public Effect ToEffect() =>
        RequiresReplacement
            ? new Effect.ReplaceObject(Desired, Live!.Uid, AllDeltas)
            : new Effect.ApplyObject(Desired, Live is not null, AllDeltas) { TakesOwnership = !Additions.IsEmpty };

    /// <summary>
    /// Returns the deltas with the object key in each path, such as <c>StatefulSet/streaming/orders-brokers:
    /// spec.replicas</c>.
    /// </summary>
    public IEnumerable<FieldDelta> QualifiedDeltas() =>
        AllDeltas.Select(delta => delta with { Path = $"{Desired.Key}: {delta.Path}" });
}
