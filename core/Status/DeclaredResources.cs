namespace GitOpsKafka.Core.Status;

/// <summary>
/// Compares the resources that a revision declares with those that exist. A resource that does not exist has no status,
/// and the reconciler does not read the outcomes of changes, so only time shows that a creation has failed. Immutable.
/// </summary>
public sealed class DeclaredResources
{
    /// <summary>The time within which a worker normally recreates a deleted resource.</summary>
    public static readonly TimeSpan RecreationDeadline = TimeSpan.FromSeconds(10);

    /// <summary>The time for which a new resource may be absent while no creation before it completes.</summary>
    public static readonly TimeSpan CreationDeadline = TimeSpan.FromMinutes(1);

    private readonly ObservedState _observed;
    private readonly Dictionary<ResourceKey, Absence> _absent;

    private DeclaredResources(Revision revision, ObservedState observed, Dictionary<ResourceKey, Absence> absent)
    {
        Revision = revision;
        _observed = observed;
        _absent = absent;
        Missing =
        [
            .. absent
                .Where(entry => entry.Value.Reason is not null)
                .GroupBy(entry => (entry.Key.Namespace, entry.Key.Kind, Reason: entry.Value.Reason!))
                .Select(group => new MissingResources
                {
                    Namespace = group.Key.Namespace,
                    Kind = group.Key.Kind,
                    Reason = group.Key.Reason,
                    Since = DateTimeOffset.FromUnixTimeSeconds(
                        group.Min(entry => entry.Value.Since).ToUnixTimeSeconds()
                    ),
                    Count = group.Count(),
                    Names = [.. group.Select(entry => entry.Key.Name).Order(StringComparer.Ordinal)],
                })
                .OrderBy(group => group.Reason != MissingResources.Deleted)
                .ThenBy(group => ResourceKinds.Rank(group.Kind))
                .ThenBy(group => group.Namespace, StringComparer.Ordinal)
                .ThenBy(group => group.Reason, StringComparer.Ordinal),
        ];
    }

    public Revision Revision { get; }

    /// <summary>
    /// All missing resources, without those that are still being created. Deleted resources come first, and parents
    /// precede their dependents.
    /// </summary>
    public ImmutableArray<MissingResources> Missing { get; }

    /// <summary>Returns the first comparison of a process, which continues from the status of the source.</summary>
    /// <param name="source">The source with its status; null if it has none.</param>
    public static DeclaredResources First(
        KubeObject? source,
        Revision revision,
        Plan plan,
        ObservedState observed,
        DateTimeOffset now
    )
    {
        IReadOnlyList<MissingResources> reported = source is null ? [] : MissingResources.ReportedBy(source);
        // With another path, the same commit declares other resources.
        var wasApplied =
            source is not null
            && source.Status.AppliedCommit == revision.Commit.Sha
            && (source.ObservedGeneration ?? 0) == source.Generation;
        return Compare(revision, revision.Resources.Keys, plan, observed, now, key =>
            reported.FirstOrDefault(group => group.MayContain(key)) is { Since: { } since } earlier
                ? new Absence(since, since, WasDeleted: earlier.Reason == MissingResources.Deleted)
                : new Absence(now, now, WasDeleted: wasApplied)
        );
    }

    /// <summary>Returns the comparison after another pass.</summary>
    public DeclaredResources Next(Revision revision, Plan plan, ObservedState observed, DateTimeOffset now)
    {
        if (_absent.Count == 0 && ReferenceEquals(revision, Revision) && HasSameResources(observed))
            return this;

        // A large commit takes long, so each creation extends the deadline of the resources that are queued behind it.
        var oldestCreated = _absent
            .Where(entry => observed.Find(entry.Key) is not null)
            .Min(entry => (DateTimeOffset?)entry.Value.Since);
        var deleted = observed
            .ChangesSince(_observed)
            .Where(change => change.After is null && change.Key.Type.Group == ResourceKinds.Group)
            .Select(change => ResourceKinds.ResourceOf(change.Key));
        var edited = SnapshotChanges.Between(Revision.Resources, revision.Resources).Select(change => change.Key);
        return Compare(revision, _absent.Keys.Union(deleted).Union(edited), plan, observed, now, key =>
        {
            if (!_absent.TryGetValue(key, out var absence))
                return new Absence(now, now, WasDeleted: Revision.Resources.ContainsKey(key));
            var isQueued = absence is { Reason: null, WasDeleted: false } && absence.Since >= oldestCreated;
            return isQueued ? absence with { WaitingSince = now } : absence;
        });
    }

    public bool IsMissing(ResourceKey key) => _absent.GetValueOrDefault(key)?.Reason is not null;

    /// <summary>Returns the live resources that the revision declares.</summary>
    public IEnumerable<KubeObject> Existing() =>
        Revision.Resources.Values.Select(desired => _observed.Find(desired.Manifest.Key)).OfType<KubeObject>();

    /// <param name="candidates">The resources that may be absent.</param>
    private static DeclaredResources Compare(
        Revision revision,
        IEnumerable<ResourceKey> candidates,
        Plan plan,
        ObservedState observed,
        DateTimeOffset now,
        Func<ResourceKey, Absence> absenceOf
    )
    {
        var blocks = new Dictionary<ResourceKey, string>();
        foreach (var change in plan.Changes)
        {
            if (change.Blocked is { } block && !OrderingBlocks.Contain(block))
                blocks[change.Key] = block.Code;
        }

        var absent = new Dictionary<ResourceKey, Absence>();
        foreach (var key in candidates)
        {
            if (revision.Resources.TryGetValue(key, out var desired) && observed.Find(desired.Manifest.Key) is null)
                absent[key] = Classify(absenceOf(key), blocks.GetValueOrDefault(key), desired, observed, now);
        }

        return new DeclaredResources(revision, observed, absent);
    }

    private static Absence Classify(
        Absence absence,
        string? block,
        DesiredResource desired,
        ObservedState observed,
        DateTimeOffset now
    )
    {
        if (absence.WasDeleted)
            return now - absence.Since < RecreationDeadline
                ? absence
                : absence with
                {
                    Reason = MissingResources.Deleted,
                };
        if (block is not null || IsParentProvisioning(desired, observed))
            return absence with { WaitingSince = now, Reason = block };
        return absence with
        {
            Reason = now - absence.WaitingSince < CreationDeadline ? null : MissingResources.NotCreated,
        };
    }

    /// <summary>The first dependents of a new parent occupy the worker's slots until that parent has started.</summary>
    private static bool IsParentProvisioning(DesiredResource desired, ObservedState observed) =>
        ResourceKinds.Get(desired.Key.Kind).ParentOf(desired.Value) is { } key
        && observed.Find(key) is { Generation: 1, IsTerminating: false } parent
        && parent.IsCondition("Ready", "Unknown");

    private bool HasSameResources(ObservedState observed) =>
        ResourceKinds.All.All(kind => ReferenceEquals(observed.OfType(kind.Type), _observed.OfType(kind.Type)));

    /// <param name="WaitingSince">The start of the <see cref="CreationDeadline"/>.</param>
    private sealed record Absence(DateTimeOffset Since, DateTimeOffset WaitingSince, bool WasDeleted)
    {
        /// <summary>Null while the absence is normal progress.</summary>
        public string? Reason { get; init; }
    }
}
