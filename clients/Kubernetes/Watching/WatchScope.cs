namespace GitOpsKafka.Clients.Kubernetes.Watching;

/// <summary>Selects the objects of one type that a cache holds. Immutable.</summary>
/// <param name="Namespace">A namespace or a comma-separated list of namespaces; null for all namespaces.</param>
/// <param name="LabelSelector">
/// A label selector, such as <c>gitopskafka.io/cluster</c> for objects that have that label; null for all objects.
/// </param>
public sealed record WatchScope(ResourceType Type, string? Namespace = null, string? LabelSelector = null)
{
    /// <summary>
    /// Returns one scope for each type that planning reads: the GitOpsKafka kinds and the objects that are generated
    /// for them.
    /// </summary>
    public static IEnumerable<WatchScope> All(string? @namespace) =>
        ResourceKinds
            .All.Select(kind => new WatchScope(kind.Type, @namespace))
            .Concat(ResourceKinds.WatchedTypes.Select(type => new WatchScope(type, @namespace, MetadataKeys.Cluster)))
            .Append(new WatchScope(ResourceType.KafkaOperations, @namespace));

    /// <summary>Returns one scope for each namespace, or a single scope without a namespace for all.</summary>
    public WatchScope[] SplitByNamespace()
    {
        var names = Namespace?.Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries) ?? [];
        if (names.Length == 0)
            return [this with { Namespace = null }];
        return [.. names.Distinct(StringComparer.Ordinal).Select(name => this with { Namespace = name })];
    }

    /// <summary>Returns whether the scope includes a namespace.</summary>
    public bool Covers(string @namespace) =>
        SplitByNamespace().Any(scope => scope.Namespace is null || scope.Namespace == @namespace);

    public override string ToString() =>
        $"{Type}{(Namespace is null ? "" : $" in {Namespace}")}{(LabelSelector is null ? "" : $" with {LabelSelector}")}";
}
