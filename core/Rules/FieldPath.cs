namespace GitOpsKafka.Core.Rules;

/// <summary>
/// The path of a field in an object, such as <c>spec.storage.volumes[0].size</c>, or <c>spec.config[log.dirs]</c> for a
/// map key. It is formatted as the Kubernetes API server formats field paths. Immutable.
/// </summary>
public sealed record FieldPath
{
    private readonly FieldPath? _parent;
    private readonly FieldStep? _last;

    private FieldPath(FieldPath? parent, FieldStep? last) => (_parent, _last) = (parent, last);

    public static FieldPath Root { get; } = new(null, null);

    public static FieldPath Spec { get; } = Root.Field("spec");

    public static FieldPath Metadata { get; } = Root.Field("metadata");

    /// <summary>The path <c>metadata.name</c>.</summary>
    public static FieldPath Name { get; } = Metadata.Field("name");

    /// <summary>The steps from the root to the field.</summary>
    public ImmutableArray<FieldStep> Steps => _parent is null ? [] : _parent.Steps.Add(_last!);

    public FieldPath Append(FieldStep step) => new(this, step);

    public FieldPath Field(string name) => Append(new FieldStep.Field(name));

    public FieldPath Index(int index) => Append(new FieldStep.Index(index));

    /// <summary>Returns the path of an entry in a map with arbitrary keys.</summary>
    public FieldPath Key(string key) => Append(new FieldStep.Key(key));

    /// <summary>
    /// Returns the items of the list at this path, each with its own path. It skips a null list and null items, which
    /// JSON can contain, because rules may run before the structure is validated.
    /// </summary>
    public IEnumerable<(FieldPath Path, T Item)> Items<T>(IReadOnlyList<T>? list) =>
        (list ?? []).Index().Where(entry => entry.Item is not null).Select(entry => (Index(entry.Index), entry.Item));

    /// <summary>Returns whether this path is the other path or one of its descendants.</summary>
    public bool IsWithin(FieldPath other) => Equals(other) || _parent?.IsWithin(other) == true;

    public override string ToString() =>
        AppendTo(new StringBuilder()) is { Length: > 0 } text ? text.ToString() : "<root>";

    private StringBuilder AppendTo(StringBuilder text)
    {
        _parent?.AppendTo(text);
        return _last switch
        {
            null => text,
            FieldStep.Field field => (text.Length > 0 ? text.Append('.') : text).Append(field.Name),
            FieldStep.Index index => text.Append('[').Append(index.Position).Append(']'),
            FieldStep.Key key => text.Append('[').Append(key.Name).Append(']'),
        };
    }
}

/// <summary>One step of a <see cref="FieldPath"/>.</summary>
public closed record FieldStep
{
    public sealed record Field(string Name) : FieldStep;

    public sealed record Index(int Position) : FieldStep;

    public sealed record Key(string Name) : FieldStep;
}
