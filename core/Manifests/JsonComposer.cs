namespace GitOpsKafka.Core.Manifests;

/// <summary>
/// Builds one tree for each value in a JSON text. YAML parsers cannot read all JSON: they reject several values in a
/// row, as jq prints them, and escaped surrogate pairs. Not thread-safe.
/// </summary>
internal sealed class JsonComposer
{
    private readonly byte[] _json;
    private readonly ManifestLimits _limits;
    private int _nodes;
    private int _offset;
    private TextPosition _position = new(1, 1);

    private JsonComposer(string text, ManifestLimits limits)
    {
        _json = Encoding.UTF8.GetBytes(text);
        _limits = limits;
    }

    /// <summary>
    /// Returns the trees, or null if the text is not JSON, repeats a key or exceeds a limit. Like kubectl, the caller
    /// then reads the text as YAML, which reports the error.
    /// </summary>
    public static List<ManifestNode>? TryCompose(string text, ManifestLimits limits)
    {
        if (text.AsSpan().TrimStart() is not ['{' or '[', ..])
            return null;
        try
        {
            return new JsonComposer(text, limits).Compose();
        }
        catch (Exception exception) when (exception is JsonException or InvalidOperationException)
        {
            // GetString throws InvalidOperationException for half of a surrogate pair.
            return null;
        }
    }

    private List<ManifestNode> Compose()
    {
        var options = new JsonReaderOptions { AllowMultipleValues = true, MaxDepth = _limits.MaxDepth };
        var reader = new Utf8JsonReader(_json, options);
        var roots = new List<ManifestNode>();
        while (reader.Read())
            roots.Add(ReadNode(ref reader));
        return roots;
    }

    private ManifestNode ReadNode(ref Utf8JsonReader reader)
    {
        if (++_nodes > _limits.MaxDocumentNodes)
            throw new JsonException("too many values");
        var position = Advance((int)reader.TokenStartIndex);
        return reader.TokenType switch
        {
            JsonTokenType.StartObject => ReadMap(ref reader, position),
            JsonTokenType.StartArray => ReadSequence(ref reader, position),
            JsonTokenType.String => new ManifestNode.Scalar(position, ScalarKind.Text, reader.GetString()!),
            _ => ReadLiteral(Encoding.UTF8.GetString(reader.ValueSpan), position),
        };
    }

    private ManifestNode.Map ReadMap(ref Utf8JsonReader reader, TextPosition position)
    {
        var map = new YamlMapBuilder();
        while (reader.Read() && reader.TokenType == JsonTokenType.PropertyName)
        {
            var key = reader.GetString()!;
            var keyPosition = Advance((int)reader.TokenStartIndex);
            if (map.LineOf(key) is not null || !reader.Read())
                throw new JsonException("duplicate key");
            map.Add(new ManifestEntry(key, keyPosition, ReadNode(ref reader)));
        }

        return map.Build(position);
    }

    private ManifestNode.Sequence ReadSequence(ref Utf8JsonReader reader, TextPosition position)
    {
        var items = ImmutableArray.CreateBuilder<ManifestNode>();
        while (reader.Read() && reader.TokenType != JsonTokenType.EndArray)
            items.Add(ReadNode(ref reader));
        return new ManifestNode.Sequence(position, items.ToImmutable());
    }

    /// <summary>Numbers, booleans and null have the same meaning as in YAML.</summary>
    private static ManifestNode.Scalar ReadLiteral(string rawText, TextPosition position)
    {
        var (kind, text) = YamlScalars.Resolve(rawText) ?? throw new JsonException("not a JSON literal");
        return new ManifestNode.Scalar(position, kind, text, rawText);
    }

    /// <summary>Returns the position of a byte offset. Offsets must not decrease.</summary>
    private TextPosition Advance(int offset)
    {
        var consumed = _json.AsSpan(_offset, offset - _offset);
        var lines = consumed.Count((byte)'\n');
        var columns = Encoding.UTF8.GetCharCount(consumed[(consumed.LastIndexOf((byte)'\n') + 1)..]);
        _offset = offset;
        _position = new TextPosition(_position.Line + lines, (lines > 0 ? 1 : _position.Column) + columns);
        return _position;
    }
}
