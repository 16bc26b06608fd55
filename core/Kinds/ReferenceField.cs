namespace GitOpsKafka.Core.Kinds;

/// <summary>A field of <c>spec</c> that names another resource. Immutable.</summary>
public sealed record ReferenceField
{
    private readonly Func<Resource, IReference?> _getReference;

    private ReferenceField(string field, string kind, Func<Resource, IReference?> getReference)
    {
        Field = field;
        Kinds = [kind];
        _getReference = getReference;
    }

    /// <summary>The field of <c>spec</c>. It holds an object with a <c>name</c>.</summary>
    public string Field { get; }

    /// <summary>The kinds that the field accepts, starting with the default kind.</summary>
    public ImmutableArray<string> Kinds { get; private init; }

    /// <summary>The kind of the referenced resource, unless the reference has a <c>kind</c>.</summary>
    public string Kind => Kinds[0];

    /// <summary>
    /// Whether the reference can have a <c>namespace</c>. The referenced kinds must then implement
    /// <see cref="IMultiTenantKind"/>.
    /// </summary>
    public bool AcceptsNamespace { get; private init; }

    /// <summary>Whether a rule of the module, instead of GEN-02, keeps this parent reference immutable.</summary>
    public bool HasOwnImmutabilityRule { get; init; }

    /// <param name="kind">The default kind.</param>
    /// <param name="getReference">Returns the value of the field, or null if the field is not set.</param>
    public static ReferenceField Of<TResource>(string field, string kind, Func<TResource, IReference?> getReference)
        where TResource : Resource => new(field, kind, resource => getReference((TResource)resource));

    /// <summary>Returns a copy that also accepts another kind.</summary>
    public ReferenceField OrKind(string kind) => this with { Kinds = Kinds.Add(kind) };

    /// <summary>Returns a copy that accepts a resource in another namespace.</summary>
    public ReferenceField InAnyNamespace() => this with { AcceptsNamespace = true };

    /// <summary>Returns the value of the field, or null if the field is not set.</summary>
    public IReference? ReferenceIn(Resource resource) => _getReference(resource);

    /// <summary>Returns the referenced resource, or null if the field is not set or is invalid.</summary>
    public ResourceKey? TargetOf(Resource resource) =>
        _getReference(resource) is { } reference
            ? Resolve(resource.Metadata.Namespace, reference.Kind, reference.Namespace, reference.Name)
            : null;

    /// <summary>Returns the referenced resource, or null if the field is not set or is malformed.</summary>
    /// <param name="namespace">The namespace of the manifest.</param>
    public ResourceKey? TargetOf(string @namespace, JsonElement manifest)
    {
        var reference = manifest.At("spec", Field);
        return Resolve(
            @namespace,
            Kinds.Length > 1 ? reference?.Text("kind") : null,
            AcceptsNamespace ? reference?.Text("namespace") : null,
            reference?.Text("name")
        );
    }

    private ResourceKey? Resolve(string ownNamespace, string? kind, string? @namespace, string? name) =>
        name is not null && (kind is null || Kinds.Contains(kind))
            ? ResourceKey.TryOf(kind ?? Kind, @namespace ?? ownNamespace, name)
            : null;
}
