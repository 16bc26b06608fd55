using GitOpsKafka.Core.BackupProtocol;
using GitOpsKafka.Core.Kinds.ExternalClusters;
using GitOpsKafka.Core.Kinds.ExternalServices;

namespace GitOpsKafka.Core.Kinds.Undeclared;

/// <summary>What is scanned for undeclared changes on one external server. Immutable.</summary>
/// <param name="Server">The cluster ID or the URL. A baseline is valid only for the same value.</param>
/// <param name="Objects">The topics, subjects or connectors.</param>
/// <param name="Users">The users. A quota without a user has the empty name.</param>
public sealed record ScanScope(string Server, NameScope Objects, NameScope Users)
{
    /// <summary>Kafka's internal topics, the canary topic and the scratch topics of backup drills.</summary>
    private static readonly string[] InternalTopics = ["__*", $"{DrillSettings.TopicPrefix}*"];

    /// <returns>Null if the resource ignores undeclared changes, or its cluster ID is not pinned yet.</returns>
    public static ScanScope? Of(KubeObject server) =>
        LiveRelatedResources.Read(server) switch
        {
            ExternalKafkaCluster cluster => Of(cluster),
            ExternalService service => Of(service.Common),
            _ => null,
        };

    public NameScope For(InventoryPart part) =>
        part is InventoryPart.Acls or InventoryPart.Passwords or InventoryPart.Quotas ? Users : Objects;

    private static ScanScope? Of(ExternalKafkaCluster cluster)
    {
        var settings = cluster.Spec.UndeclaredChanges;
        if (settings?.Policy == UndeclaredChangePolicy.Ignore || cluster.PinnedId() is not { } id)
            return null;

        var ownership = cluster.Spec.Ownership;
        return new ScanScope(
            id,
            new NameScope(ownership?.TopicPrefixes, [.. InternalTopics, .. settings?.IgnoreTopics ?? []]),
            new NameScope(ownership?.UserPrefixes, settings?.IgnoreUsers ?? [])
        );
    }

    private static ScanScope? Of(ExternalServiceSpec spec)
    {
        if (spec.UndeclaredChanges?.Policy == UndeclaredChangePolicy.Ignore)
            return null;

        var names = new NameScope(spec.Ownership?.Prefixes, spec.UndeclaredChanges?.IgnoreNames ?? []);
        return new ScanScope(spec.Connection.Url, names, names);
    }
}
