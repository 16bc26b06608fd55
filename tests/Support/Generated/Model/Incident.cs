namespace GitOpsKafka.Tests.Support.Generated.Model;

/// <summary>
/// Something that happens to a platform without a commit. It has no effect if its object does not exist, or if the
/// webhook denies it. Immutable.
/// </summary>
internal abstract record Incident
{
    private Incident() { }

    /// <summary>The machine of these pods is lost for good. They stop responding and never run again.</summary>
    public sealed record MachineLost(string Namespace, params string[] Pods) : Incident;

    /// <summary>A Kafka node restarts with an empty disk.</summary>
    public sealed record DiskLost(string Namespace, string Pod) : Incident;

    /// <summary>An administrator deletes the PVCs of a pod and forces its deletion. It is recreated empty.</summary>
    public sealed record PodReplaced(string Namespace, string Pod) : Incident;

    /// <summary>An administrator annotates a resource with kubectl. A null value removes the annotation.</summary>
    public sealed record ResourceAnnotated(ResourceKey Resource, string Name, string? Value) : Incident;

    /// <summary>An administrator deletes a namespace with everything in it.</summary>
    public sealed record NamespaceDeleted(string Namespace) : Incident;

    /// <summary>An administrator creates a deleted namespace again, with its prerequisites.</summary>
    public sealed record NamespaceCreated(string Namespace) : Incident;

    /// <summary>An administrator deletes a resource with kubectl.</summary>
    public sealed record ResourceDeleted(ResourceKey Resource) : Incident;

    /// <summary>The external server at a host stops or resumes responding.</summary>
    public sealed record ServerAvailability(string Host, bool IsAvailable) : Incident;
}
