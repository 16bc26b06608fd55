using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Security;
using GitOpsKafka.Core.Kinds.Users;
using GitOpsKafka.Core.Kinds.Users.Rotations;
using GitOpsKafka.Queries.Access;
using GitOpsKafka.Queries.KafkaState;
using GitOpsKafka.Queries.Resources;

namespace GitOpsKafka.Queries.Topics;

/// <summary>
/// Determines who can read and write a topic. It uses the ACLs in Kafka if they are known, and otherwise those of the
/// KafkaUsers. Thread-safe.
/// </summary>
public sealed class TopicAccessQuery(LiveResources resources, KafkaStatePoller kafka)
{
    private const string AllowEveryone = "allow.everyone.if.no.acl.found";
    private const int PageSize = 20;

    public TopicAccess Run(ViewRequest request, ResourceKey clusterKey, string topic)
    {
        var viewer = request.Viewer;
        var scope = ClusterScope.Of(resources, viewer, clusterKey) is { } found && found.HasTopic(topic) ? found : null;
        var cluster = scope?.Cluster.Resource as KafkaCluster;
        var users = resources.ChildrenOf<KafkaUser>(viewer, clusterKey).ToList();
        var live = kafka.StateOf(scope is null ? viewer : Viewer.Unrestricted, clusterKey).Users;
        var authorizer = new TopicAuthorizer(topic, live.Value is null ? AclsOf(users) : AclsOf(live.Value));
        var source = live.Value is null ? AclSource.Manifests : AclSource.Kafka;
        var mode = ModeOf(cluster, authorizer, source);
        var isTenant = scope is { IsWhole: false };
        var omitsUsers = isTenant || !viewer.CanRead(KafkaUser.KindName, clusterKey.Namespace);
        var superUsers = isTenant ? [] : cluster?.Spec.Authorization?.SuperUsers ?? [];
        List<string> names =
        [
            .. authorizer
                .Principals.Where(name =>
                    !omitsUsers || name == AclBinding.Wildcard || (isTenant && scope!.HasUser(name))
                )
                .Union(superUsers, StringComparer.Ordinal)
                .OrderBy(name => name != AclBinding.Wildcard)
                .ThenBy(name => name, StringComparer.Ordinal),
        ];
        var usersByName = users
            .SelectMany(user => RotationNames.Managed(user, user.Status?.Credentials), (user, name) => (user, name))
            .ToLookup(entry => entry.name, entry => entry.user, StringComparer.Ordinal);
        var principals = request
            .PageOf<string>("accessPage", mode == AccessMode.NoAuthorizer ? [] : names, PageSize)
            .Map(name => Describe(name, usersByName[name].FirstOrDefault()?.Key, superUsers, authorizer));
        return new TopicAccess(mode, source, live.ObservedAt, omitsUsers, principals);
    }

    private static IEnumerable<(string, AclBinding)> AclsOf(List<KafkaUser> users) =>
        users.SelectMany(AclBinding.Of, (user, acl) => (user.UserName, acl));

    private static IEnumerable<(string, AclBinding)> AclsOf(IReadOnlyDictionary<string, UserView> users) =>
        users.SelectMany(user => user.Value.Acls, (user, acl) => (user.Key, acl));

    private static AccessMode ModeOf(KafkaCluster? cluster, TopicAuthorizer authorizer, AclSource source)
    {
        if (cluster is null)
            return AccessMode.Unknown;
        if (cluster.Spec.Authorization is null || SecurityPhases.IsStillOpen(cluster))
            return AccessMode.NoAuthorizer;
        var setting = cluster.Spec.Config.GetValueOrDefault(AllowEveryone)?.Text;
        var allowsEveryone = bool.TryParse(setting, out var value) && value;
        if (!allowsEveryone || authorizer.HasAcls)
            return AccessMode.Enforced;
        return source == AclSource.Kafka ? AccessMode.OpenByDefault : AccessMode.PossiblyOpen;
    }

    private static PrincipalAccess Describe(
        string name,
        ResourceKey? user,
        IReadOnlyList<string> superUsers,
        TopicAuthorizer authorizer
    )
    {
        // Kafka compares super users by name, so * is no wildcard among them.
        if (name != AclBinding.Wildcard && superUsers.Contains(name, StringComparer.Ordinal))
            return new PrincipalAccess(name, user, true, TopicPermission.Allowed, TopicPermission.Allowed, []);
        return new PrincipalAccess(
            name,
            user,
            IsSuperUser: false,
            authorizer.Evaluate(name, AclOperation.Read),
            authorizer.Evaluate(name, AclOperation.Write),
            [.. authorizer.AclsOf(name).Select(acl => acl.ToString()).Order(StringComparer.Ordinal)]
        );
    }
}
