using GitOpsKafka.Platform.Rules;

namespace GitOpsKafka.Webhook.Admission;

/// <summary>Converts the path of a JsonException, such as <c>$.spec.volumes[0]['a.b']</c>, to a field path.</summary>
internal static class JsonFieldPath
{
    public static FieldPath Parse(string path)
    {
        var result = FieldPath.Root;
        for (var position = path.StartsWith('$') ? 1 : 0; position < path.Length; )
        {
            var end = path[position] == '[' ? path.IndexOf(']', position) : FindNextSegment(path, position + 1);
            if (end <= position)
                return result;
            result = AppendSegment(result, path[position..end].TrimStart('.', '['));
            position = path[position] == '[' ? end + 1 : end;
        }

        return result;
    }

    private static FieldPath AppendSegment(FieldPath path, string segment) =>
        int.TryParse(segment, out var index) ? path.Index(index)
        : segment.StartsWith('\'') ? path.Key(segment.Trim('\''))
        : path.Field(segment);

    private static int FindNextSegment(string path, int from) =>
        path.IndexOfAny(['.', '['], from) is >= 0 and var next ? next : path.Length;
}
