using GitOpsKafka.Core.Rules.KafkaSettings;

namespace GitOpsKafka.Cli.Import.Strimzi.Input;

/// <summary>
/// A field of a Strimzi resource, which records the output values that were derived from it. Reading a field does not
/// count as converting it: <see cref="UnconvertedFields"/> reports each value unless one of its outputs is part of a
/// written manifest. A missing or null field is <see cref="Absent"/>, so lookups can be chained. Not thread-safe.
/// </summary>
internal sealed class InputField
{
    public const string SecretReason = "the value may be a secret, so it is not written to a file";

    private readonly ManifestNode? _node;
    private readonly List<JsonNode> _outputs = [];

    private InputField(string name, FieldPath path, TextPosition position, ManifestNode? node)
    {
        Name = name;
        Path = path;
        Position = position;
        _node = node;
        Children = [.. CreateChildren().Where(child => child.Exists)];
    }

    public static InputField Absent { get; } = new("", FieldPath.Root, default, null);

    /// <summary>The key of the field, or for a list item the key of the list.</summary>
    public string Name { get; }

    public FieldPath Path { get; }

    public TextPosition Position { get; }

    public ImmutableArray<InputField> Children { get; }

    public bool Exists => _node is not (null or ManifestNode.Scalar { Kind: ScalarKind.Null });

    /// <summary>The value of a string, number or boolean as text. Null for any other field.</summary>
    public string? Text => Exists && _node is ManifestNode.Scalar scalar ? scalar.Text : null;

    public int? Integer => int.TryParse(Text, CultureInfo.InvariantCulture, out var number) ? number : null;

    public bool IsTrue => string.Equals(Text, "true", StringComparison.OrdinalIgnoreCase);

    /// <summary>The output values that were derived from this field. Only a field without children has any.</summary>
    public IReadOnlyList<JsonNode> Outputs => _outputs;

    /// <summary>Why the field is not converted, or null if no converter gave a reason.</summary>
    public string? DropReason { get; private set; }

    /// <summary>Whether the field is known to contain no desired state.</summary>
    public bool IsIgnored { get; private set; }

    /// <summary>Whether a converter has searched the children of the field.</summary>
    public bool IsOpened { get; private set; }

    public InputField this[string name] => Entries().FirstOrDefault(entry => entry.Name == name) ?? Absent;

    public static InputField Of(ManifestNode root) => new("", FieldPath.Root, root.Position, root);

    /// <summary>Returns the fields of an object, or none if this field is not an object.</summary>
    public ImmutableArray<InputField> Entries() => _node is ManifestNode.Map ? Open() : [];

    /// <summary>Returns the items of a list, or none if this field is not a list.</summary>
    public ImmutableArray<InputField> Items() => _node is ManifestNode.Sequence ? Open() : [];

    public InputField Or(InputField fallback) => Exists ? this : fallback;

    /// <summary>Compares two values, whatever the order of their keys is.</summary>
    public bool HasValueOf(InputField other) =>
        Text == other.Text
        && Children.Length == other.Children.Length
        && Children.All(child =>
            other.Children.Any(candidate =>
                candidate.Path.Steps[^1] == child.Path.Steps[^1] && child.HasValueOf(candidate)
            )
        );

    /// <summary>Returns an unchanged copy for the output, without the values that may be secrets.</summary>
    /// <returns>Null if the field is absent or may be a secret.</returns>
    public JsonNode? Copy()
    {
        switch (_node)
        {
            case ManifestNode.Map:
                return CarryTo(Json.Map(Children, entry => entry.Copy()) ?? []);
            case ManifestNode.Sequence:
                return CarryTo(Json.List(Children.Select(item => item.Copy())) ?? []);
            case ManifestNode.Scalar { Kind: ScalarKind.Null } or null:
                return null;
            case ManifestNode.Scalar scalar when LiteralSecrets.IsLikely(Name, scalar.Text):
                return Drop(SecretReason);
            case ManifestNode.Scalar { Kind: not ScalarKind.Text } scalar:
                return CarryTo(JsonNode.Parse(scalar.Text));
            default:
                return As(Text);
        }
    }

    /// <summary>Returns the text as an output value that represents this field.</summary>
    /// <returns>Null if the text is null or contains a secret, such as the password in a URL.</returns>
    public JsonNode? As(string? text)
    {
        if (text is null)
            return null;
        return LiteralSecrets.IsEmbeddedIn(text) ? Drop(SecretReason) : CarryTo<JsonNode>(JsonValue.Create(text));
    }

    /// <summary>
    /// Records that the output represents this field, and returns the output. This has no effect on a field with
    /// children, so that an unknown child is never counted as converted.
    /// </summary>
    public T? CarryTo<T>(T? output)
        where T : JsonNode
    {
        if (Exists && Children.IsEmpty && output is not null)
            _outputs.Add(output);
        return output;
    }

    /// <summary>Shares the outputs of another field, for each value that is equal in both fields.</summary>
    public void CarryWhereEqualTo(InputField other)
    {
        if (Exists && Children.IsEmpty && other.Children.IsEmpty && Text == other.Text && this != other)
        {
            _outputs.AddRange(other._outputs);
            IsIgnored |= other.IsIgnored;
        }

        foreach (var child in Children)
        {
            var counterpart = other.Children.FirstOrDefault(candidate =>
                candidate.Path.Steps[^1] == child.Path.Steps[^1]
            );
            child.CarryWhereEqualTo(counterpart ?? Absent);
        }
    }

    /// <summary>Gives the reason that is reported for the parts of this field that are not converted.</summary>
    /// <returns>Always null, which stands for the omitted output.</returns>
    public JsonNode? Drop(string reason)
    {
        if (Exists)
            DropReason ??= reason;
        return null;
    }

    /// <summary>Excludes a field that is not desired state, such as <c>status</c>, from the report.</summary>
    public void Ignore() => IsIgnored = Exists;

    /// <summary>An empty object or list has nothing to convert once a converter has searched it.</summary>
    private ImmutableArray<InputField> Open()
    {
        IsOpened = true;
        if (Children.IsEmpty)
            Ignore();
        return Children;
    }

    private IEnumerable<InputField> CreateChildren() =>
        _node switch
        {
            ManifestNode.Map map => map.Entries.Select(entry => new InputField(
                entry.Key,
                entry.Key.All(char.IsAsciiLetterOrDigit) ? Path.Field(entry.Key) : Path.Key(entry.Key),
                entry.Position,
                entry.Value
            )),
            ManifestNode.Sequence list => list.Items.Select(
                (item, index) => new InputField(Name, Path.Index(index), item.Position, item)
            ),
            _ => [],
        };
}
