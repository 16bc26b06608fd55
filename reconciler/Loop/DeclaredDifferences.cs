namespace GitOpsKafka.Reconciler.Loop;

/// <summary>
/// Separates the differences that a commit declared on a server in the mode Observe from drift. The planner sees only
/// that an applied manifest differs from the server. A difference belongs to the commit if the first comparison after
/// that commit finds it, and it was not known as drift. The Blocked condition keeps the result across a restart. Not
/// thread-safe.
/// </summary>
internal sealed class DeclaredDifferences
{
    private const int MaxListedFields = 10;

    private readonly Dictionary<ResourceKey, Entry> _entries = [];
    private Plan? _planned;
    private Plan? _attributed;
    private bool _hasRequestedViews;

    /// <summary>
    /// The resources that differ from their server as a commit declared, because the mode is Observe.
    /// </summary>
    public ImmutableDictionary<ResourceKey, BlockReason> Unapplied { get; private set; } = [];

    /// <summary>
    /// The resources whose result is unknown until they are compared with their server: after a new manifest, and after
    /// the switch to Manage.
    /// </summary>
    public ImmutableHashSet<ResourceKey> Uncompared { get; private set; } = [];

    /// <summary>
    /// Whether the servers should be queried now. Until then, a client's change could be attributed to the commit.
    /// </summary>
    public bool NeedsViews { get; private set; }

    /// <summary>Returns the plan with the commit as the cause of the declared differences.</summary>
    public Plan Attribute(Plan plan, Revision revision, ObservedState observed)
    {
        NeedsViews = false;
        if (ReferenceEquals(plan, _planned))
            return _attributed!;
        if (_planned is null)
            AddReported(revision, observed);

        var mode = new ObserveMode(revision, observed);
        AddPlanned(plan, mode);
        _planned = plan;
        _attributed = _entries.Count == 0 ? plan : Update(plan, revision, observed, mode);
        Publish();
        return _attributed;
    }

    private void AddReported(Revision revision, ObservedState observed)
    {
        foreach (var (key, desired) in revision.Resources)
        {
            if (
                observed.Find(desired.Manifest.Key) is { } live
                && ReportedBlock.Of(live)?.Reason is { Code: ObserveMode.BlockCode, Details.DeclaredFields: { } fields }
                && live.Annotation(MetadataKeys.DesiredHash) is { } hash
            )
                _entries[key] = new Entry(hash) { Reported = fields };
        }
    }

    private void AddPlanned(Plan plan, ObserveMode mode)
    {
        foreach (var change in plan.Changes)
        {
            if (change.Desired is not { IsUnmanaged: false } desired || _entries.ContainsKey(change.Key))
                continue;
            if (change.Cause is Cause.FromCommit && OpenChange.WritesObjects(change) && mode.IsDesiredFor(desired))
                _entries[change.Key] = new Entry(desired.Hash);
            else if (IsServerDifference(change) && mode.IsActiveFor(desired))
                _entries[change.Key] = new Entry(desired.Hash) { Declared = [] };
        }
    }

    private Plan Update(Plan plan, Revision revision, ObservedState observed, ObserveMode mode)
    {
        var changes = plan.Changes.ToBuilder();
        var positions = new Dictionary<ResourceKey, int>();
        foreach (var (position, change) in plan.Changes.Index())
            positions.TryAdd(change.Key, position);

        foreach (var key in _entries.Keys.ToList())
        {
            if (revision.Resources.GetValueOrDefault(key) is not { } desired || Follow(desired, mode) is not { } entry)
            {
                _entries.Remove(key);
                continue;
            }

            var live = observed.Find(desired.Manifest.Key);
            entry.IsBeingApplied = positions.TryGetValue(key, out var position);
            if (!entry.IsBeingApplied)
            {
                if (live?.Annotation(MetadataKeys.DesiredHash) != desired.Hash || IsMatching(live, mode))
                    _entries.Remove(key);
            }
            else if (IsServerDifference(changes[position]))
            {
                entry.Compare(changes[position].Deltas);
                changes[position] = mode.IsActiveFor(desired)
                    ? AttributeObserved(changes[position], entry, live)
                    : AttributeManaged(changes[position], entry);
            }
        }

        return plan with
        {
            Changes = changes.ToImmutable(),
        };
    }

    /// <summary>Returns the entry for the current manifest and mode, or null if the resource needs none.</summary>
    private Entry? Follow(DesiredResource desired, ObserveMode mode)
    {
        var entry = _entries[desired.Key];
        entry.IsManaged = !mode.IsDesiredFor(desired);
        if (entry.Hash == desired.Hash)
            return entry is { IsManaged: true, Declared.Count: 0 } ? null : entry;
        return entry.IsManaged ? null : _entries[desired.Key] = new Entry(desired.Hash) { Drift = entry.Drift };
    }

    private void Publish()
    {
        var awaited = _entries.Where(pair => pair.Value.IsAwaited).ToList();
        Uncompared = [.. awaited.Select(pair => pair.Key)];
        Unapplied = _entries
            .Where(pair => pair.Value is { IsAwaited: false, Block: not null })
            .ToImmutableDictionary(pair => pair.Key, pair => pair.Value.Block!);

        // Every status that a worker writes discards the view, so the request waits for the last one.
        var first = awaited.FindAll(pair => pair.Value.Declared is null);
        var isDue = first.Count > 0 && !first.Exists(pair => pair.Value.IsBeingApplied);
        NeedsViews = isDue && !_hasRequestedViews;
        _hasRequestedViews = isDue;
    }

    private static bool IsServerDifference(Change change) =>
        change is { Cause: Cause.FromDrift { Managers.IsEmpty: true }, IsInProgress: false }
        && !OpenChange.WritesObjects(change);

    private static bool IsMatching(KubeObject? live, ObserveMode mode) =>
        live is not null && ReportedProgress.Of(live).State != ProgressState.Applying && mode.IsCompared(live);

    private static Change AttributeObserved(Change change, Entry entry, KubeObject? live)
    {
        entry.Block = null;
        if (entry.Declared!.Count == 0)
            return change;

        var drift = change.Deltas.RemoveAll(delta => !entry.Drift.Contains(delta.ToString()));
        var attributed = drift.IsEmpty ? FromCommit(change, followsParent: false) : change with { Deltas = drift };
        if (change.Blocked is not { Code: ObserveMode.BlockCode } block)
            return attributed;

        var fields = drift.IsEmpty ? "" : $" to {string.Join(", ", entry.Declared.Keys.Take(MaxListedFields))}";
        entry.Block = block with
        {
            Explanation = $"nothing was applied{fields}: {block.Explanation}",
            Details = new BlockDetails { DeclaredFields = [.. entry.Declared.Keys] },
        };
        return attributed with
        {
            Blocked = entry.Block,
            IsBlockUnreported = live is not null && ReportedBlock.Of(live)?.Reason != entry.Block,
        };
    }

    /// <summary>
    /// The switch to Manage applies the declared differences. Together with drift, they are reverted.
    /// </summary>
    private static Change AttributeManaged(Change change, Entry entry) =>
        entry.Declared!.Count > 0 && entry.Drift.Count == 0 ? FromCommit(change, followsParent: true) : change;

    private static Change FromCommit(Change change, bool followsParent) =>
        change with
        {
            Operation = ChangeOperation.Update,
            Cause = new Cause.FromCommit(change.Cause.Commit) { FollowsParent = followsParent },
        };

    /// <summary>The known differences between one manifest and its server.</summary>
    /// <param name="hash">The hash of the manifest.</param>
    private sealed class Entry(string hash)
    {
        public string Hash => hash;

        /// <summary>
        /// The declared differences that remain, as text by path; null until the first comparison of this manifest.
        /// </summary>
        public Dictionary<string, string>? Declared { get; set; }

        /// <summary>The other differences of the last comparison, as text.</summary>
        public HashSet<string> Drift { get; set; } = [];

        /// <summary>The declared fields of the block that an earlier process reported; null without one.</summary>
        public IReadOnlyList<string>? Reported { get; init; }

        public BlockReason? Block { get; set; }

        public bool IsManaged { get; set; }

        public bool IsBeingApplied { get; set; }

        public bool IsAwaited => Declared is null || (IsManaged && Declared.Count > 0);

        public void Compare(ImmutableArray<FieldDelta> deltas)
        {
            var declared = new Dictionary<string, string>(StringComparer.Ordinal);
            foreach (var delta in deltas)
            {
                if (Declared is null && !Drift.Contains(delta.ToString()) && WasReportedAsDeclared(delta.Path))
                    declared[delta.Path] = delta.ToString();
                else if (Declared?.GetValueOrDefault(delta.Path) is { } earlier)
                    declared[delta.Path] = earlier;
            }

            Declared = declared;
            Drift = [.. deltas.Select(delta => delta.ToString()).Except(declared.Values, StringComparer.Ordinal)];
        }

        private bool WasReportedAsDeclared(string path) => Reported?.Contains(path, StringComparer.Ordinal) ?? true;
    }
}
