using GitOpsKafka.Clients.Kubernetes.Watching;

namespace GitOpsKafka.Ui.Hosting;

/// <summary>Selects the objects that the pages read. The RBAC rules of the console are generated from it. Pure.</summary>
public static class ConsoleWatches
{
    /// <summary>The types of the generated objects that the pages show, of those that planning watches.</summary>
    public static ImmutableArray<ResourceType> GeneratedTypes { get; } =
    [ResourceType.ConfigMaps, ResourceType.Pods, ResourceType.StatefulSets, ResourceType.KafkaOperations];

    /// <param name="namespace">The namespaces to watch, separated by commas; null for all namespaces.</param>
    public static IEnumerable<WatchScope> Scopes(string? @namespace) =>
        WatchScope
            .All(@namespace)
            .Where(scope => scope.Type.Group == ResourceKinds.Group || GeneratedTypes.Contains(scope.Type));
}
