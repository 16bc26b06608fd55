using System.Text.Json;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Platform.Kinds;

/// <summary>A field of <c>spec</c> that names another resource in the same namespace. Immutable.</summary>
public sealed record ReferenceField
{
    private readonly Func<Resource, string?> _getName;

    private ReferenceField(string field, string kind, Func<Resource, string?> getName)
    {
        Field = field;
        Kind = kind;
        _getName = getName;
    }

    /// <summary>The field of <c>spec</c>. It holds an object with a <c>name</c>.</summary>
    public string Field { get; }

    /// <summary>The kind of the referenced resource.</summary>
    public string Kind { get; }

    /// <summary>Whether a rule of the module, instead of GEN-02, keeps this parent reference immutable.</summary>
    public bool HasOwnImmutabilityRule { get; init; }

    /// <param name="getName">Returns the referenced name, or null if the field is not set.</param>
    public static ReferenceField Of<TResource>(string field, string kind, Func<TResource, string?> getName)
        where TResource : Resource => new(field, kind, resource => getName((TResource)resource));

    /// <summary>Returns the referenced name, or null if the field is not set.</summary>
    public string? NameIn(Resource resource) => _getName(resource);

    /// <summary>Returns the referenced name, or null if the field is not set or is malformed.</summary>
    public string? NameIn(JsonElement manifest)
    {
        var name = PropertyOf(PropertyOf(PropertyOf(manifest, "spec"), Field), "name");
        return name.ValueKind == JsonValueKind.String ? name.GetString() : null;
    }

    private static JsonElement PropertyOf(JsonElement owner, string name) =>
        owner.ValueKind == JsonValueKind.Object && owner.TryGetProperty(name, out var value) ? value : default;
}
