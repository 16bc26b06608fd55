using System.Diagnostics.CodeAnalysis;

namespace GitOpsKafka.Core.Resources;

/// <summary>
/// Identifies a managed resource as <c>Kind/namespace/name</c>. It is the record key of every event about the resource,
/// so those events stay in order in one partition. Keys are ordered by kind, namespace and name (ordinal). Immutable.
/// </summary>
public sealed record ResourceKey : IComparable<ResourceKey>
{
    private ResourceKey(string kind, string @namespace, string name) =>
        (Kind, Namespace, Name) = (kind, @namespace, name);

    public string Kind { get; }

    public string Namespace { get; }

    public string Name { get; }

    /// <summary>Creates a key from its parts.</summary>
    /// <exception cref="FormatException">A part is empty or contains a slash.</exception>
    public static ResourceKey Of(string kind, string @namespace, string name) =>
        TryOf(kind, @namespace, name)
        ?? throw new FormatException(
            $"\"{kind}/{@namespace}/{name}\" is not a valid resource key: "
                + "the kind, namespace and name must not be empty or contain a slash"
        );

    /// <summary>Creates a key from parts that have not been validated.</summary>
    /// <returns>Null if a part is empty or contains a slash.</returns>
    public static ResourceKey? TryOf(string kind, string @namespace, string name) =>
        IsValidPart(kind) && IsValidPart(@namespace) && IsValidPart(name)
            ? new ResourceKey(kind, @namespace, name)
            : null;

    public static bool TryParse(string? text, [NotNullWhen(true)] out ResourceKey? key)
    {
        var parts = text?.Split('/') ?? [];
        key = parts.Length == 3 && parts.All(IsValidPart) ? new ResourceKey(parts[0], parts[1], parts[2]) : null;
        return key is not null;
    }

    /// <summary>Parses a key.</summary>
    /// <exception cref="FormatException">The text does not have the form <c>Kind/namespace/name</c>.</exception>
    public static ResourceKey Parse(string text) =>
        TryParse(text, out var key)
            ? key
            : throw new FormatException($"\"{text}\" is not a valid resource key: expected Kind/namespace/name");

    public int CompareTo(ResourceKey? other) =>
        other is null ? 1
        : string.CompareOrdinal(Kind, other.Kind) is not 0 and var byKind ? byKind
        : string.CompareOrdinal(Namespace, other.Namespace) is not 0 and var byNamespace ? byNamespace
        : string.CompareOrdinal(Name, other.Name);

    public override string ToString() => $"{Kind}/{Namespace}/{Name}";

    public static bool operator <(ResourceKey left, ResourceKey right) => left.CompareTo(right) < 0;

    public static bool operator >(ResourceKey left, ResourceKey right) => left.CompareTo(right) > 0;

    public static bool operator <=(ResourceKey left, ResourceKey right) => left.CompareTo(right) <= 0;

    public static bool operator >=(ResourceKey left, ResourceKey right) => left.CompareTo(right) >= 0;

    private static bool IsValidPart(string? part) => part is { Length: > 0 } && !part.Contains('/');
}
