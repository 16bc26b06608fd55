namespace GitOpsKafka.Core.Planning.FollowUps;

/// <summary>What a kind needs to list the <see cref="FollowUp"/>s of one resource. Immutable.</summary>
/// <param name="Manifest">The desired manifest or, for a resource that Git lacks, the live one.</param>
internal sealed record FollowUpContext(Resource Resource, KubeObject Manifest, FollowUpPlanning Planning)
{
    public ObservedState Observed => Planning.Observed;

    public KubeObject? Live => Observed.Find(Manifest.Key);

    /// <summary>The change of the resource that will proceed; null if it has none.</summary>
    public Change? Change => Planning.ChangeOf(Resource.Key);

    /// <summary>Whether the resource goes with its objects, which a protection or an orphaning deletion keeps.</summary>
    public bool IsDeleted =>
        Live is { IsTerminating: true } live
            ? !DeletionProtection.IsEnabled(live) && !live.HasFinalizer("orphan")
            : Change?.Operation == ChangeOperation.Delete;

    /// <summary>Whether a worker will apply the manifest, in a new change or in an outstanding one.</summary>
    public bool IsApplied => !IsDeleted && Live is not { IsTerminating: true } && Planning.HasWork(Resource.Key);

    /// <summary>The planned effects, including the outstanding ones.</summary>
    public IEnumerable<Effect> Effects => Planning.EffectsOf(Resource.Key);

    /// <summary>The resources that this one refers to, directly or through others.</summary>
    public IEnumerable<ResourceKey> Inputs => Planning.InputsOf(Manifest);

    /// <summary>Returns whether an input comes or goes, has outstanding work, or changes an annotation or such a field.</summary>
    public bool HasChangedInput(params string[] fields) =>
        Inputs.Any(input =>
            Planning.ChangeOf(input) is { Operation: ChangeOperation.Update } change
                ? UncheckedChanges.SetsSpec(change, fields)
                    || change.Deltas.Any(delta =>
                        delta.Path.StartsWith("metadata.annotations", StringComparison.Ordinal)
                    )
                : Planning.HasWork(input)
        );

    public FollowUp Create(FollowUpAction action, string summary, params IEnumerable<ObjectKey> objects) =>
        new(Resource.Key, action, summary) { Objects = [.. objects.Distinct()] };

    /// <summary>Returns the live objects of a type that the resource owns.</summary>
    public IEnumerable<ObjectKey> OwnedObjects(ResourceType type) =>
        from child in Observed.InNamespace(type, Resource.Key.Namespace)
        where Live is { } live && child.IsOwnedBy(live.Uid)
        orderby child.Key
        select child.Key;
}
