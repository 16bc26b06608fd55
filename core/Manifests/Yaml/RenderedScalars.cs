using System.Text.RegularExpressions;
using GitOpsKafka.Core.CrdSchemas;

namespace GitOpsKafka.Core.Manifests.Yaml;

/// <summary>
/// Finds the unquoted values that Kustomize or Helm has rewritten before the parser could see them. Whether a tool does
/// so depends on the kind of patch and even on the value that it replaces, so a value is reported only if the output has
/// its rewritten form under the same key. Pure.
/// </summary>
public static partial class RenderedScalars
{
    /// <summary>Helm prints larger integers with an exponent. From 2^53 on, Helm and a JSON patch also round them.</summary>
    private const double MinRewrittenInteger = 1e6;

    private static readonly SchemaNode Untyped = new SchemaNode.FreeForm();

    /// <param name="inputs">The resources, patches, kustomizations and values, each with the path of its file.</param>
    /// <param name="usesHelm">Whether a template may have put a value under another key.</param>
    public static IEnumerable<ManifestError> FindRewritten(
        IEnumerable<(string File, ManifestNode Root)> inputs,
        byte[] output,
        bool usesHelm
    )
    {
        var rendered = new Lazy<ILookup<string, Value>>(() => ReadOutput(output));
        var errors =
            from input in inputs
            from written in ReadInput(input.Root)
            where written.Scalar.IsPlain && MayBeRewritten(written.Scalar)
            let result = rendered
                .Value[MeaningOf(written.Scalar)]
                .FirstOrDefault(value => HasSource(value, written, usesHelm) && HasLostText(value, written.Scalar))
            where result is not null
            let at = written.Scalar.Position
            select new ManifestError(input.File, at.Line, at.Column, result.Path, YamlRules.Unquoted, Explain(result));
        return errors.Distinct();
    }

    private static string Explain(Value result) =>
        "Kustomize or Helm rewrites this unquoted value, so another value would be applied; quote it"
        + (result.Schema is SchemaNode.FreeForm ? " if it must be text, or write it in its shortest form" : "");

    private static bool MayBeRewritten(ManifestNode.Scalar scalar) =>
        scalar.RawText is not null
        || (scalar.Kind == ScalarKind.Text ? ParseTime(scalar.Text) is not null : IsLarge(scalar));

    private static bool IsLarge(ManifestNode.Scalar scalar) =>
        scalar.Kind is ScalarKind.Integer or ScalarKind.Float
        && Math.Abs(double.Parse(scalar.Text, CultureInfo.InvariantCulture)) >= MinRewrittenInteger;

    /// <summary>A boolean or a single digit is too common to be recognized under another key.</summary>
    private static bool HasSource(Value rendered, Value written, bool usesHelm) =>
        rendered.Key == written.Key
        || (usesHelm && written.Scalar is { Kind: ScalarKind.Integer or ScalarKind.Float, Text.Length: > 1 });

    private static bool HasLostText(Value rendered, ManifestNode.Scalar written)
    {
        var result = rendered.Scalar;
        if ((result.RawText ?? result.Text) == (written.RawText ?? written.Text))
            return false;
        if (written.RawText is not null)
            return result.Text == written.Text && RewrittenScalars.NeedsQuotes(rendered.Schema, written, rendered.Path);

        // The parser restores an integer from Helm's exponent, unless the template has quoted it.
        return result.Text != written.Text && (result.Kind != ScalarKind.Text || ToolFormat().IsMatch(result.Text));
    }

    /// <summary>Returns a text that is equal for a value and its rewritten form, whether or not that is quoted.</summary>
    private static string MeaningOf(ManifestNode.Scalar scalar) =>
        double.TryParse(scalar.Text, NumberStyles.Float, CultureInfo.InvariantCulture, out var number)
            ? number.ToString("R", CultureInfo.InvariantCulture)
            : ParseTime(scalar.Text)?.ToString("O", CultureInfo.InvariantCulture) ?? scalar.Text;

    private static DateTimeOffset? ParseTime(string text) =>
        Timestamp().IsMatch(text) ? TimeText.TryParse(text.ToUpperInvariant()) : null;

    private static ILookup<string, Value> ReadOutput(byte[] output)
    {
        var values =
            from root in YamlTree
                .Read("", output)
                .Documents.SelectMany(ManifestLists.Flatten)
                .OfType<ManifestNode.Map>()
            let kind = GroupOf(root) == ResourceKinds.Group ? ResourceKinds.Find(root.TextOf("kind") ?? "") : null
            where kind is not null
            from value in Walk(KindSchema.Of(kind).Manifest, ServerFields.Remove(root), FieldPath.Root, "")
            select value;
        return values
            .DistinctBy(value => (value.Path, value.Scalar.Kind, value.Scalar.RawText ?? value.Scalar.Text))
            .ToLookup(value => MeaningOf(value.Scalar), StringComparer.Ordinal);
    }

    /// <summary>Skips the objects of other tools, and includes the patches that a kustomization has inline.</summary>
    private static IEnumerable<Value> ReadInput(ManifestNode document) =>
        from root in ManifestLists.Flatten(document)
        let apiGroup = GroupOf(root)
        where apiGroup is null or ResourceKinds.Group or "kustomize.config.k8s.io" or "builtin"
        from value in Walk(Untyped, root, FieldPath.Root, "")
        from inner in apiGroup != ResourceKinds.Group && (value.Key is "patch" or "patchesStrategicMerge")
            ? ReadInline(value.Scalar)
            : [value]
        select inner;

    /// <summary>The leading line breaks give the values of a block the line numbers that they have in the file.</summary>
    private static IEnumerable<Value> ReadInline(ManifestNode.Scalar patch)
    {
        var isBlock = patch.Text.Contains('\n', StringComparison.Ordinal);
        var padding = new string('\n', Math.Max(0, patch.Position.Line - (isBlock ? 0 : 1)));
        var tree = YamlTree.Read("", Encoding.UTF8.GetBytes(padding + patch.Text));
        return tree.Documents.Where(root => root is not ManifestNode.Scalar).SelectMany(ReadInput);
    }

    private static string? GroupOf(ManifestNode root) =>
        (root as ManifestNode.Map)?.TextOf("apiVersion")?.Split('/')[0];

    /// <summary>Returns the scalars in the fields that can hold text.</summary>
    private static IEnumerable<Value> Walk(SchemaNode? schema, ManifestNode node, FieldPath path, string key) =>
        (schema, node) switch
        {
            (SchemaNode.Text or SchemaNode.Setting or SchemaNode.FreeForm, ManifestNode.Scalar scalar) =>
            [
                new Value(schema!, scalar, path, key),
            ],
            (SchemaNode.List or SchemaNode.FreeForm, ManifestNode.Sequence list) => list.Items.SelectMany(
                (item, index) => Walk((schema as SchemaNode.List)?.Items ?? schema, item, path.Index(index), key)
            ),
            (SchemaNode.Object fields, ManifestNode.Map map) => map.Entries.SelectMany(entry =>
                Walk(fields.Find(entry.Key)?.Node, entry.Value, path.Field(entry.Key), entry.Key)
            ),
            (SchemaNode.Map values, ManifestNode.Map map) => map.Entries.SelectMany(entry =>
                Walk(values.Values, entry.Value, path.Key(entry.Key), entry.Key)
            ),
            (SchemaNode.FreeForm, ManifestNode.Map map) => map.Entries.SelectMany(entry =>
                Walk(schema, entry.Value, path.Field(entry.Key), KeyOf(map, entry))
            ),
            _ => [],
        };

    /// <summary>The value of a JSON patch gets the last key of the patch's path (RFC 6901).</summary>
    private static string KeyOf(ManifestNode.Map map, ManifestEntry entry) =>
        entry.Key == "value" && map.Find("op") is not null && map.TextOf("path") is { } pointer
            ? (Array.FindLast(pointer.Split('/'), step => step != "-" && !step.All(char.IsAsciiDigit)) ?? "")
                .Replace("~1", "/", StringComparison.Ordinal)
                .Replace("~0", "~", StringComparison.Ordinal)
            : entry.Key;

    [GeneratedRegex(@"^[0-9]{4}-[0-9]{1,2}-[0-9]{1,2}([Tt ][0-9]|\z)", RegexOptions.ExplicitCapture)]
    private static partial Regex Timestamp();

    /// <summary>Matches Go's formats of a large number and of a time.</summary>
    [GeneratedRegex(@"e\+[0-9]{2}\z|[0-9]T[0-9]", RegexOptions.ExplicitCapture)]
    private static partial Regex ToolFormat();

    /// <param name="Key">The key of the value, or of the list that contains it.</param>
    private sealed record Value(SchemaNode Schema, ManifestNode.Scalar Scalar, FieldPath Path, string Key);
}
