using System.Text.RegularExpressions;

namespace GitOpsKafka.Core.Planning.Diffing;

/// <summary>
/// Selects fields of an object by a path in the syntax of <see cref="FieldDelta.Path"/>, such as
/// <c>spec.template.spec.containers[name=kafka].image</c>. A key in brackets may end in the wildcard <c>*</c>.
/// Immutable.
/// </summary>
internal sealed partial class FieldPattern
{
    private FieldPattern(ImmutableArray<string> steps) => Steps = steps;

    /// <summary>The field names, map keys and list selectors from the root, without dots and brackets.</summary>
    public ImmutableArray<string> Steps { get; }

    /// <returns>Null when the text is not a path.</returns>
    public static FieldPattern? TryParse(string? text)
    {
        var match = Syntax().Match(text ?? "");
        return match.Success ? new FieldPattern([.. match.Groups["step"].Captures.Select(step => step.Value)]) : null;
    }

    /// <exception cref="FormatException">The text is not a path.</exception>
    public static FieldPattern Parse(string text) =>
        TryParse(text) ?? throw new FormatException($"{text} is not a field path");

    /// <summary>Returns whether the other path is a field that this pattern selects, or lies inside one.</summary>
    public bool Covers(FieldPattern other) =>
        Steps.Length <= other.Steps.Length && Steps.Zip(other.Steps).All(pair => Matches(pair.First, pair.Second));

    /// <summary>
    /// Gives the selected fields of the target the values that they have in the source, and removes those that the
    /// source lacks. A path through a list entry applies only if both objects have that entry.
    /// </summary>
    public void Copy(ResourceType type, JsonObject source, JsonObject target) => CopyFields(type, source, target, 0);

    private void CopyFields(ResourceType type, JsonObject? source, JsonObject target, int depth)
    {
        var names = target
            .Concat(source ?? [])
            .Select(field => field.Key)
            .Where(name => Matches(Steps[depth], name))
            .Distinct(StringComparer.Ordinal)
            .ToList();
        foreach (var name in names)
        {
            var value = source?[name];
            if (depth < Steps.Length - 1)
                CopyInside(type, value, target, name, depth + 1);
            else if (value is null)
                target.Remove(name);
            else
                target[name] = value.DeepClone();
        }
    }

    private void CopyInside(ResourceType type, JsonNode? source, JsonObject parent, string name, int depth)
    {
        var existing = parent[name];
        if ((existing ?? source) is JsonObject)
        {
            var fields = existing as JsonObject ?? [];
            CopyFields(type, source as JsonObject, fields, depth);
            if (existing is null && fields.Count > 0)
                parent[name] = fields;
        }
        else if ((existing ?? source) is JsonArray && MergeKeys.Of(type, name) is { IsEmpty: false } keys)
        {
            var entries = existing as JsonArray ?? [];
            CopyEntries(type, source as JsonArray ?? [], entries, keys, depth);
            if (existing is null && entries.Count > 0)
                parent[name] = entries;
        }
    }

    private void CopyEntries(
        ResourceType type,
        JsonArray source,
        JsonArray target,
        ImmutableArray<MergeKey> keys,
        int depth
    )
    {
        bool IsSelected(JsonNode? entry) => entry is JsonObject && Matches(Steps[depth], Selector(entry, keys));

        if (depth == Steps.Length - 1)
        {
            target.RemoveAll(IsSelected);
            // The position is kept because a different order of containers or variables is a new pod template.
            foreach (var (index, entry) in source.Index().Where(entry => IsSelected(entry.Item)))
                target.Insert(Math.Min(index, target.Count), entry!.DeepClone());
            return;
        }

        foreach (var entry in target.Where(IsSelected).OfType<JsonObject>())
        {
            var selector = Selector(entry, keys);
            if (source.OfType<JsonObject>().FirstOrDefault(other => Selector(other, keys) == selector) is { } match)
                CopyFields(type, match, entry, depth + 1);
        }
    }

    /// <summary>Names a list entry as <see cref="PathText.Entry"/> does: <c>name=kafka</c>.</summary>
    private static string Selector(JsonNode entry, ImmutableArray<MergeKey> keys) =>
        string.Join(',', keys.Select(key => $"{key.Name}={entry[key.Name]?.ToString() ?? key.Default}"));

    private static bool Matches(string step, string name) =>
        step.EndsWith('*') ? name.StartsWith(step[..^1], StringComparison.Ordinal) : name == step;

    [GeneratedRegex(
        @"^(?<step>[A-Za-z0-9_-]+)(\.(?<step>[A-Za-z0-9_-]+)|\[(?<step>[^\[\]*\s""']+\*?|\*)\])*\z",
        RegexOptions.ExplicitCapture
    )]
    private static partial Regex Syntax();
}
