namespace GitOpsKafka.Core.Objects;

/// <summary>An entry of <c>metadata.ownerReferences</c>. Immutable.</summary>
public sealed record OwnerReference(string Group, string Kind, string Name, string Uid, bool IsController)
{
    /// <summary>Whether the owner is a GitOpsKafka resource. Other operators have kinds with the same names.</summary>
    public bool IsResource => Group == ResourceKinds.Group;

    public static IEnumerable<OwnerReference> AllOf(KubeObject? dependent) =>
        (dependent?.At("metadata", "ownerReferences")).Items().Select(Read);

    public static OwnerReference Read(JsonElement json) =>
        new(
            GroupOf(json.Text("apiVersion")),
            json.Text("kind") ?? "",
            json.Text("name") ?? "",
            json.Text("uid") ?? "",
            json.At("controller")?.ValueKind == JsonValueKind.True
        );

    public static string GroupOf(string? apiVersion) => apiVersion?.Split('/') is [var group, _] ? group : "";

    public bool IsOfType(ResourceType type) => Group == type.Group && Kind == type.Kind;

    public override string ToString() => Group.Length == 0 ? $"{Kind} {Name}" : $"{Kind}.{Group} {Name}";
}
