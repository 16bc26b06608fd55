namespace GitOpsKafka.Tests.Support.Generated.Model.Comparison;

/// <summary>The parts of a name in <see cref="PlatformSnapshot.Objects"/>. Immutable.</summary>
/// <param name="System">One of <c>kubernetes</c>, <c>kafka</c>, <c>connect</c> and <c>registry</c>.</param>
/// <param name="Scope">The namespace of a Kubernetes object, or the server of any other object.</param>
/// <param name="Sort">The kind of a Kubernetes object, or a word such as <c>topic</c>.</param>
/// <param name="Name">Empty for an object that exists once in a server.</param>
internal sealed record ObjectName(string System, string Scope, string Sort, string Name)
{
    private const string Kubernetes = "kubernetes";

    public bool IsKubernetes => System == Kubernetes;

    /// <summary>The key of one of the product's resources; null for any other object.</summary>
    public ResourceKey? Resource =>
        IsKubernetes && ResourceKinds.Find(Sort) is not null ? ResourceKey.Of(Sort, Scope, Name) : null;

    public static ObjectName Parse(string text)
    {
        var parts = text.Split('/', 4);
        var name = parts.ElementAtOrDefault(3) ?? "";
        return parts[0] == Kubernetes
            ? new ObjectName(Kubernetes, parts[2], parts[1], name)
            : new ObjectName(parts[0], parts[1], parts[2], name);
    }

    public static string Of(ResourceKey key) => $"{Kubernetes}/{key}";

    public static string Of(ObjectKey key) => $"{Kubernetes}/{key}";
}
