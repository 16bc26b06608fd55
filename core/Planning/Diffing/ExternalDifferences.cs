namespace GitOpsKafka.Core.Planning.Diffing;

/// <summary>The differences outside the resource itself, in its generated objects or in Kafka. Immutable.</summary>
/// <param name="Managers">The field managers that wrote the differing values, as far as they are known.</param>
/// <param name="Versions">
/// Values that distinguish one occurrence from the next, so that a repeated manual change counts as new drift.
/// </param>
internal sealed record ExternalDifferences(
    ImmutableArray<FieldDelta> Deltas,
    ImmutableArray<string> Managers,
    ImmutableArray<string> Versions
)
{
    /// <summary>
    /// Whether the differences are drift. Otherwise they are an older rendering, from an earlier release or from an
    /// interrupted worker.
    /// </summary>
    public bool IsDrift { get; private init; }

    /// <summary>
    /// Whether the desired number of pods differs from the live one, and no other field manager is known to have
    /// changed that number or anything else.
    /// </summary>
    public bool IsScaling { get; private init; }

    public static ExternalDifferences None { get; } = new([], [], []);

    /// <summary>
    /// Collects the differences of the generated objects. An object that was never created is pending work, not a
    /// difference.
    /// </summary>
    public static ExternalDifferences Of(ImmutableArray<ChildDifference> children, ObservedState observed)
    {
        var changed = children.Where(child => child.Live is not null).ToList();
        FieldDelta[] deleted =
        [
            .. from child in children
            where child.Live is null
            let deletion = observed.Deleted.GetValueOrDefault(child.Desired.Key)
            where deletion?.HasOwnerOf(child.Desired) == true
            select deletion.ToDelta(child.Desired.Key),
        ];
        string[] managers = [.. changed.SelectMany(child => FieldOwners.Of(child.Live!, child.AllDeltas))];
        var hasExternalCause = managers.Length > 0 || deleted.Length > 0;
        return new ExternalDifferences(
            [.. changed.SelectMany(child => child.QualifiedDeltas()), .. deleted],
            [.. managers],
            [.. changed.Select(child => VersionOf(child.Live!))]
        )
        {
            IsDrift = hasExternalCause || (changed.Count > 0 && !changed.Exists(child => child.IsFromOwnApply)),
            IsScaling =
                !hasExternalCause && changed.Exists(child => child.Deltas.Any(delta => delta.Path == "spec.replicas")),
        };
    }

    /// <summary>Marks the rest of a scaling, such as its moves, which leaves no difference in an object.</summary>
    public ExternalDifferences WithScaling(bool isScaling) =>
        isScaling && !IsDrift ? this with { IsScaling = true } : this;

    /// <summary>Adds deltas that are drift outside the generated objects.</summary>
    public ExternalDifferences With(IEnumerable<FieldDelta> deltas)
    {
        var all = Deltas.AddRange(deltas);
        return this with
        {
            Deltas = all,
            IsDrift = IsDrift || all.Length > Deltas.Length,
            IsScaling = IsScaling && all.Length == Deltas.Length,
        };
    }

    /// <summary>
    /// Adds the effects that exist to the versions. This suits a difference that is not a field, such as the voters
    /// of a quorum, so that each such change is a separate occurrence.
    /// </summary>
    public ExternalDifferences With(params Effect?[] effects) =>
        WithVersions(effects.OfType<Effect>().Select(effect => effect.Describe()));

    public ExternalDifferences WithVersions(IEnumerable<string> versions) =>
        this with
        {
            Versions = Versions.AddRange(versions),
        };

    /// <summary>
    /// Identifies the version of an object. The generation is used if the object has one, so that a status update does
    /// not count as a new version.
    /// </summary>
    private static string VersionOf(KubeObject live) =>
        live.Generation > 0 ? $"{live.Uid}/{live.Generation}" : $"{live.Uid}@{live.ResourceVersion}";
}
