using GitOpsKafka.Core.Kinds.ExternalClusters;
using Fields = System.Collections.Generic.IReadOnlyDictionary<string, string?>;

namespace GitOpsKafka.Core.Kinds.Undeclared;

/// <summary>
/// Compares an inventory with the baseline. A field is reported if it differs, was readable at both scans, and was
/// not declared at any time between them. See decision 0066. Immutable.
/// </summary>
public sealed class BaselineComparison
{
    /// <summary>
    /// Limits what must be stored until it is published. The following scans report the other objects.
    /// </summary>
    internal const int MaxChanges = 1_000;

    private readonly DeclaredObjects _declared;
    private readonly DeclaredObjects _recentlyDeclared;
    private readonly List<UndeclaredChange> _changes = [];

    /// <param name="previous">Null before the first scan.</param>
    /// <param name="declared">What is declared now.</param>
    /// <param name="recentlyDeclared">What is declared now or has been since the previous scan.</param>
    public BaselineComparison(
        Baseline? previous,
        Inventory inventory,
        ScanScope scope,
        DeclaredObjects declared,
        DeclaredObjects recentlyDeclared
    )
    {
        _declared = declared;
        _recentlyDeclared = recentlyDeclared;
        var parts = new SortedDictionary<InventoryPart, BaselinePart>();
        foreach (var part in Enum.GetValues<InventoryPart>())
        {
            var recorded = previous?.Server == scope.Server ? previous.Parts.GetValueOrDefault(part) : null;
            if (inventory.Parts.TryGetValue(part, out var objects))
                parts[part] = ComparePart(part, recorded, objects, scope.For(part));
            else if (recorded is not null)
                parts[part] = recorded;
        }

        Next = new Baseline(scope.Server, parts);
    }

    /// <summary>The baseline for the next scan. Equal contents are in equal order.</summary>
    public Baseline Next { get; }

    /// <summary>One entry for each changed object, sorted by type and name.</summary>
    public IReadOnlyList<UndeclaredChange> Changes => _changes;

    /// <summary>Returns false if a field was declared or unreadable. A missing field is known to be absent.</summary>
    private static bool IsKnown(Fields? fields, string field) =>
        fields is null
        || (fields.TryGetValue(field, out var value) ? value is not null : !fields.ContainsKey(InventoryFields.All));

    private BaselinePart ComparePart(
        InventoryPart part,
        BaselinePart? recorded,
        Dictionary<string, Dictionary<string, string?>> objects,
        NameScope scope
    )
    {
        var next = new SortedDictionary<string, Fields>(StringComparer.Ordinal);
        var names = objects.Keys.Union(recorded?.Objects.Keys ?? []).Where(scope.Contains);
        foreach (var name in names.Order(StringComparer.Ordinal))
        {
            var before = recorded?.Objects.GetValueOrDefault(name);
            Fields? after = objects.TryGetValue(name, out var read) ? MaskDeclared(part, name, read) : null;
            var isUnreadable = read?.ContainsKey(InventoryFields.All) == true;
            var fields = recorded?.Scope.Contains(name) == true ? CompareObject(part, name, before, after) : [];
            var isDeferred = fields.Count > 0 && _changes.Count == MaxChanges;
            if (fields.Count > 0 && !isDeferred)
                _changes.Add(new UndeclaredChange(_declared.ResourceOf(part, name)?.ToString(), fields));

            var kept = isDeferred ? before : after;
            if (isUnreadable && before is not null)
                kept = MaskDeclared(part, name, before);
            if (kept is not null)
                next[name] = kept;
        }

        return new BaselinePart(scope, next);
    }

    private List<UndeclaredField> CompareObject(InventoryPart part, string name, Fields? before, Fields? after)
    {
        // The creation of a declared topic can add the defaults of a vendor, and its deletion removes all its fields.
        if ((before is null || after is null) && !IsComparable(InventoryFields.Existence))
            return [];

        return
        [
            .. from field in (before?.Keys ?? []).Union(after?.Keys ?? []).Order(StringComparer.Ordinal)
            let old = before?.GetValueOrDefault(field)
            let current = after?.GetValueOrDefault(field)
            where old != current && IsComparable(field)
            select InventoryFields.ToChange(part, name, field, old, current),
        ];

        bool IsComparable(string field) =>
            IsKnown(before, field) && IsKnown(after, field) && !_recentlyDeclared.Covers(part, name, field);
    }

    /// <summary>
    /// Replaces the declared values with null. The next scan then knows that they were declared, even if the resource
    /// is gone and the worker has restarted.
    /// </summary>
    private SortedDictionary<string, string?> MaskDeclared(InventoryPart part, string name, Fields fields)
    {
        var masked = new SortedDictionary<string, string?>(StringComparer.Ordinal);
        if (_declared.Covers(part, name, InventoryFields.All))
        {
            masked[InventoryFields.All] = null;
            return masked;
        }

        foreach (var (field, value) in fields)
            masked[field] = _declared.Covers(part, name, field) ? null : value;
        return masked;
    }
}
