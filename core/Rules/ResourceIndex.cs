namespace GitOpsKafka.Core.Rules;

/// <summary>
/// Defines a key by which a rule finds related resources without scanning all resources of their kind. The tables are
/// cached per instance, so keep each index in a static field. Immutable.
/// </summary>
public abstract class ResourceIndex
{
    private protected ResourceIndex() { }

    /// <summary>
    /// Returns the namespace under which a resource is indexed: that of its parent, because names must be unique among
    /// all resources of a parent.
    /// </summary>
    public static string NamespaceOf(Resource resource) =>
        ResourceKinds.Of(resource).Parent?.ReferenceIn(resource)?.Namespace ?? resource.Metadata.Namespace;

    /// <summary>Returns the key of a resource of the indexed kind. Several resources can have the same key.</summary>
    public abstract string KeyOf(Resource resource);
}

/// <inheritdoc/>
/// <param name="keyOf">
/// A pure function of the name, the namespace and the spec. It must not throw for any resource, even an invalid one.
/// </param>
public sealed class ResourceIndex<T>(Func<T, string> keyOf) : ResourceIndex
    where T : Resource
{
    public override string KeyOf(Resource resource) => keyOf((T)resource);
}
