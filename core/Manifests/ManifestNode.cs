namespace GitOpsKafka.Core.Manifests;

/// <summary>
/// One value of a YAML or JSON document, with its position. Aliases share the node of their anchor.
/// A closed hierarchy. Immutable.
/// </summary>
public abstract class ManifestNode
{
    private ManifestNode(TextPosition position) => Position = position;

    public TextPosition Position { get; }

    /// <summary>The number of values in this tree after its aliases are expanded.</summary>
    internal virtual long NodeCount => 1;

    /// <summary>The number of characters in all strings and keys of this tree after its aliases are expanded.</summary>
    internal abstract long CharacterCount { get; }

    /// <summary>The nesting depth of objects and lists in this tree. It is 0 for a scalar.</summary>
    internal virtual int Height => 0;

    public abstract void WriteTo(Utf8JsonWriter json);

    /// <summary>A null, boolean, number or string.</summary>
    /// <param name="text">The string, or the JSON text of any other kind.</param>
    /// <param name="rawText">The unquoted text in the file.</param>
    public sealed class Scalar(TextPosition position, ScalarKind kind, string text, string? rawText = null)
        : ManifestNode(position)
    {
        public ScalarKind Kind { get; } = kind;

        public string Text { get; } = text;

        /// <summary>
        /// The text of a number or boolean in the file, such as <c>yes</c>, if it differs from the JSON text.
        /// </summary>
        public string? RawText { get; } = kind != ScalarKind.Null && rawText != text ? rawText : null;

        /// <summary>Whether the YAML file has the value without quotes and without a tag.</summary>
        internal bool IsPlain { get; } = rawText is not null;

        internal override long CharacterCount => (RawText ?? Text).Length;

        public override void WriteTo(Utf8JsonWriter json)
        {
            if (Kind == ScalarKind.Text)
                json.WriteStringValue(Text);
            else
                json.WriteRawValue(Text, skipInputValidation: true);
        }
    }

    /// <summary>An object. Its entries are in file order, and its keys are unique.</summary>
    public sealed class Map(TextPosition position, ImmutableArray<ManifestEntry> entries) : ManifestNode(position)
    {
        public ImmutableArray<ManifestEntry> Entries { get; } = entries;

        internal override long NodeCount { get; } = 1 + entries.Sum(entry => entry.Value.NodeCount);

        internal override long CharacterCount { get; } =
            entries.Sum(entry => entry.Key.Length + entry.Value.CharacterCount);

        internal override int Height { get; } = 1 + entries.Select(entry => entry.Value.Height).DefaultIfEmpty().Max();

        public ManifestEntry? Find(string key) => Entries.FirstOrDefault(entry => entry.Key == key);

        /// <summary>Returns the string under the key, or null if the key is missing or holds another type.</summary>
        public string? TextOf(string key) =>
            Find(key)?.Value is Scalar { Kind: ScalarKind.Text } text ? text.Text : null;

        /// <summary>Returns a copy in which the key has the value.</summary>
        public Map With(string key, ManifestNode value) =>
            Find(key) is { } entry
                ? new Map(Position, Entries.Replace(entry, entry with { Value = value }))
                : new Map(Position, Entries.Add(new ManifestEntry(key, Position, value)));

        /// <summary>Returns a copy without the keys that match.</summary>
        public Map Without(Func<string, bool> isRemoved) =>
            new(Position, Entries.RemoveAll(entry => isRemoved(entry.Key)));

        public override void WriteTo(Utf8JsonWriter json)
        {
            json.WriteStartObject();
            foreach (var entry in Entries)
            {
                json.WritePropertyName(entry.Key);
                entry.Value.WriteTo(json);
            }

            json.WriteEndObject();
        }
    }

    /// <summary>A list. Its items are in file order.</summary>
    public sealed class Sequence(TextPosition position, ImmutableArray<ManifestNode> items) : ManifestNode(position)
    {
        public ImmutableArray<ManifestNode> Items { get; } = items;

        internal override long NodeCount { get; } = 1 + items.Sum(item => item.NodeCount);

        internal override long CharacterCount { get; } = items.Sum(item => item.CharacterCount);

        internal override int Height { get; } = 1 + items.Select(item => item.Height).DefaultIfEmpty().Max();

        public override void WriteTo(Utf8JsonWriter json)
        {
            json.WriteStartArray();
            foreach (var item in Items)
                item.WriteTo(json);
            json.WriteEndArray();
        }
    }
}

/// <summary>One entry of an object, with the position of its key. Immutable.</summary>
public sealed record ManifestEntry(string Key, TextPosition Position, ManifestNode Value)
{
    /// <summary>Whether the file has other text than the key, such as <c>on</c> for the key <c>true</c>.</summary>
    internal bool IsKeyRewritten { get; init; }
}

public enum ScalarKind
{
    Null,
    Boolean,
    Integer,
    Float,
    Text,
}
