using GitOpsKafka.Core.Kinds;

namespace GitOpsKafka.Core.Planning;

/// <summary>Finds the resource whose servers must respond before a change can be applied. Pure.</summary>
public static class Dependencies
{
    /// <summary>
    /// Returns whether the kind is applied through the API of its parent, as a topic is through Kafka's.
    /// </summary>
    public static bool IsAppliedInParent(string kind) =>
        ResourceKinds.Find(kind)?.Category == KindCategory.ServerObject;

    /// <summary>
    /// Returns the parent of an object in a server. Other resources depend on themselves.
    /// </summary>
    /// <param name="resource">A manifest or a live resource.</param>
    public static ResourceKey Of(KubeObject resource) =>
        IsAppliedInParent(resource.Key.Type.Kind) && ResourceKinds.ParentOf(resource) is { } parent
            ? parent
            : ResourceKinds.ResourceOf(resource.Key);
}
