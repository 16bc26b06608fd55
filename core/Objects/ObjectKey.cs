namespace GitOpsKafka.Core.Objects;

/// <summary>
/// Identifies an object in the Kubernetes API. Keys are ordered by kind, namespace and name (ordinal). Immutable.
/// </summary>
/// <param name="Namespace">The namespace, which is empty for cluster-scoped objects.</param>
public sealed record ObjectKey(ResourceType Type, string Namespace, string Name) : IComparable<ObjectKey>
{
    /// <summary>Returns the JSON of a namespaced object that has only this key.</summary>
    public JsonObject NewObject() => Type.NewObject(new JsonObject { ["name"] = Name, ["namespace"] = Namespace });

    public int CompareTo(ObjectKey? other) => other is null ? 1 : string.CompareOrdinal(ToString(), other.ToString());

    public override string ToString() => $"{Type.Kind}/{Namespace}/{Name}";

    public static bool operator <(ObjectKey left, ObjectKey right) => left.CompareTo(right) < 0;

    public static bool operator >(ObjectKey left, ObjectKey right) => left.CompareTo(right) > 0;

    public static bool operator <=(ObjectKey left, ObjectKey right) => left.CompareTo(right) <= 0;

    public static bool operator >=(ObjectKey left, ObjectKey right) => left.CompareTo(right) >= 0;
}
