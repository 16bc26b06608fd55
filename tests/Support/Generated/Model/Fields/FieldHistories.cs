namespace GitOpsKafka.Tests.Support.Generated.Model.Fields;

/// <summary>
/// The histories that set, change and remove every field of the CRDs. Each is named <c>KIND/BASELINE/FIELD,FIELD</c>,
/// and ends with the files of its first commit.
/// </summary>
internal static class FieldHistories
{
    /// <summary>Fields share a history up to this number of edits, which saves their installations.</summary>
    private const int MaxSharedSteps = 12;

    /// <summary>The search takes seconds, so a test that needs one kind does not pay for the others.</summary>
    private static readonly Dictionary<string, Lazy<List<FieldScript>>> ScriptsByKind = FieldCatalog
        .Default.Fields.GroupBy(field => field.Kind)
        .ToDictionary(kind => kind.Key, kind => new Lazy<List<FieldScript>>(() => [.. kind.SelectMany(ScriptsOf)]));

    /// <summary>The scripts of all covered fields, and a rejected edit of each exempt field.</summary>
    public static IEnumerable<FieldScript> Scripts => ScriptsByKind.Values.SelectMany(scripts => scripts.Value);

    public static IReadOnlyList<GeneratedHistory> All() => [.. Combine(Scripts)];

    /// <summary>Returns the part of <see cref="All"/> that edits resources of these kinds.</summary>
    public static IReadOnlyList<GeneratedHistory> Of(params IEnumerable<string> kinds) =>
        [.. Combine(kinds.SelectMany(kind => ScriptsByKind[kind].Value))];

    /// <summary>Returns the histories that edit only the field with this <see cref="SpecField.Id"/>.</summary>
    public static IEnumerable<GeneratedHistory> OfField(string id) =>
        Combine(ScriptsOf(FieldCatalog.Default.Fields.Single(field => field.Id == id)));

    /// <summary>Joins the scripts that have the same installation into histories.</summary>
    public static IEnumerable<GeneratedHistory> Combine(IEnumerable<FieldScript> scripts) =>
        scripts
            .GroupBy(script =>
                (script.Field.Kind, script.Baseline.Name, string.Concat(script.Installation.ToFiles().Values))
            )
            .SelectMany(Split)
            .Select(ToHistory);

    private static IEnumerable<FieldScript> ScriptsOf(SpecField field)
    {
        if (FieldExemption.Of(field) is not { } exemption)
            return FieldScripter.Default.Script(field);
        var rejection = exemption.Rule is null ? null : FieldScripter.Default.ScriptRejection(field, exemption.Rule);
        return rejection is null ? [] : [rejection];
    }

    private static IEnumerable<List<FieldScript>> Split(IEnumerable<FieldScript> scripts)
    {
        List<FieldScript> shared = [];
        foreach (var script in scripts)
        {
            if (script.IsOneWay)
            {
                yield return [script];
                continue;
            }

            if (shared.Count > 0 && shared.Append(script).Sum(other => other.Steps.Length) > MaxSharedSteps)
            {
                yield return shared;
                shared = [];
            }

            shared.Add(script);
        }

        if (shared.Count > 0)
            yield return shared;
    }

    private static GeneratedHistory ToHistory(List<FieldScript> scripts)
    {
        var first = scripts[0];
        var fields = scripts.Select(script => script.Field.Id[(first.Field.Kind.Length + 1)..]);
        ImmutableArray<HistoryStep> steps =
        [
            new($"Install {first.Baseline.Name}", first.Installation.ToFiles()),
            .. scripts.SelectMany(script => script.Steps),
        ];
        return new GeneratedHistory(
            $"{first.Field.Kind}/{first.Baseline.Name}/{string.Join(',', fields)}",
            Prerequisites.For(steps),
            steps
        );
    }
}
