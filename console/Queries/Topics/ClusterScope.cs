using GitOpsKafka.Core.Kinds;
using GitOpsKafka.Core.Kinds.Topics;
using GitOpsKafka.Core.Kinds.Users;
using GitOpsKafka.Queries.Access;
using GitOpsKafka.Queries.Resources;

namespace GitOpsKafka.Queries.Topics;

/// <summary>
/// The part of a Kafka cluster that a viewer may see: all of it, or what the grants of the viewer's namespaces cover.
/// Immutable.
/// </summary>
public sealed class ClusterScope
{
    private readonly ImmutableArray<Tenant> _withUsers;

    private ClusterScope(Viewer viewer, ResourceEntry cluster)
    {
        var tenants = TenantsOf(cluster);
        Cluster = cluster;
        IsWhole = viewer.CanRead(cluster.Key);
        Tenants = [.. tenants.Where(tenant => MayRead(tenant, KafkaTopic.KindName))];
        _withUsers = [.. tenants.Where(tenant => MayRead(tenant, KafkaUser.KindName))];

        bool MayRead(Tenant tenant, string kind) => tenant.Namespaces.Any(name => viewer.CanRead(kind, name));
    }

    /// <summary>The cluster's resource. Unless <see cref="IsWhole"/>, it must not be shown to the viewer.</summary>
    public ResourceEntry Cluster { get; }

    /// <summary>Whether the viewer may read the cluster's resource, and so everything in the cluster.</summary>
    public bool IsWhole { get; }

    /// <summary>The tenants in one of whose namespaces the viewer may read KafkaTopics.</summary>
    public ImmutableArray<Tenant> Tenants { get; }

    /// <returns>Null if the cluster does not exist, or the viewer may see nothing of it.</returns>
    public static ClusterScope? Of(LiveResources resources, Viewer viewer, ResourceKey cluster) =>
        resources.Find(Viewer.Unrestricted, cluster) is { } entry ? Of(viewer, entry) : null;

    /// <returns>Null if the viewer may see nothing of the cluster.</returns>
    public static ClusterScope? Of(Viewer viewer, ResourceEntry cluster) =>
        new ClusterScope(viewer, cluster) is var scope
        && (scope.IsWhole || !scope.Tenants.IsEmpty || !scope._withUsers.IsEmpty)
            ? scope
            : null;

    public static IReadOnlyList<Tenant> TenantsOf(ResourceEntry cluster) =>
        cluster.Resource is { } resource
            ? (ResourceKinds.Of(resource) as IMultiTenantKind)?.TenantsOf(resource) ?? []
            : [];

    public bool HasTopic(string name) => IsWhole || Tenants.Any(tenant => Covers(tenant.TopicPrefixes, name));

    /// <summary>Returns whether the groups of the viewer's tenants may consume a topic.</summary>
    public bool MayConsume(string topic) =>
        HasTopic(topic) || Tenants.Any(tenant => Covers(tenant.ReadableTopicPrefixes, topic));

    public bool HasGroup(string id) => IsWhole || Tenants.Any(tenant => Covers(tenant.GroupPrefixes, id));

    public bool HasUser(string name) => IsWhole || _withUsers.Any(tenant => Covers(tenant.UserPrefixes, name));

    /// <summary>Returns whether a name starts with one of the prefixes.</summary>
    internal static bool Covers(IReadOnlyList<string> prefixes, string name) =>
        prefixes.Any(prefix => prefix.Length > 0 && name.StartsWith(prefix, StringComparison.Ordinal));
}
