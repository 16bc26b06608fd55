using System.Buffers;
using System.Text.Encodings.Web;

namespace GitOpsKafka.Reconciler.Rendering;

/// <summary>Reads and writes the YAML trees of kustomizations, charts and rendered resources. Pure.</summary>
internal static class NodeQueries
{
    private static readonly JsonWriterOptions Unescaped = new()
    {
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
    };

    /// <summary>Returns the value of a field. Case is ignored, because Go's JSON decoder ignores it.</summary>
    public static ManifestNode? Field(this ManifestNode? node, string name) =>
        (node as ManifestNode.Map)
            ?.Entries.FirstOrDefault(entry => entry.Key.Equals(name, StringComparison.OrdinalIgnoreCase))
            ?.Value;

    /// <summary>Returns the text of a scalar field; null if the field is missing, null or empty.</summary>
    public static string? Text(this ManifestNode? node, string name) =>
        node.Field(name).Scalars().FirstOrDefault()?.Text;

    /// <summary>Returns the items of a list, or the node itself if it is not a list.</summary>
    public static IEnumerable<ManifestNode> Items(this ManifestNode? node) =>
        node switch
        {
            null or ManifestNode.Scalar { Kind: ScalarKind.Null } => [],
            ManifestNode.Sequence list => list.Items,
            _ => [node],
        };

    /// <summary>Returns the <see cref="Items"/> that are non-empty scalars.</summary>
    public static IEnumerable<ManifestNode.Scalar> Scalars(this ManifestNode? node) =>
        node.Items().OfType<ManifestNode.Scalar>().Where(item => item.Kind != ScalarKind.Null && item.Text.Length > 0);

    /// <summary>Returns the node at a field path, or null.</summary>
    public static ManifestNode? At(this ManifestNode? node, FieldPath path) =>
        path.Steps.Aggregate(node, (parent, step) => step switch
            {
                FieldStep.Field field => (parent as ManifestNode.Map)?.Find(field.Name)?.Value,
                FieldStep.Key key => (parent as ManifestNode.Map)?.Find(key.Name)?.Value,
                FieldStep.Index index => (parent as ManifestNode.Sequence)?.Items.ElementAtOrDefault(index.Position),
                _ => null,
            });

    /// <summary>Returns the position of a field, or of its nearest ancestor that exists.</summary>
    public static TextPosition PositionAt(this ManifestNode root, FieldPath path)
    {
        var node = root;
        var position = root.Position;
        foreach (var step in path.Steps)
        {
            if (node.At(FieldPath.Root.Append(step)) is not { } child)
                break;
            var entry = (node as ManifestNode.Map)?.Entries.First(entry => entry.Value == child);
            position = entry?.Position ?? child.Position;
            node = child;
        }

        return position;
    }

    /// <summary>Writes the tree on one line, with every string quoted and no aliases.</summary>
    public static string ToFlowYaml(this ManifestNode node)
    {
        var buffer = new ArrayBufferWriter<byte>();
        using (var writer = new Utf8JsonWriter(buffer, Unescaped))
            node.WriteTo(writer);
        return YamlText.FromJson(Encoding.UTF8.GetString(buffer.WrittenSpan));
    }
}
