using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Security;
using GitOpsKafka.Core.Kinds.Users;
using GitOpsKafka.Core.Kinds.Users.Logins;
using GitOpsKafka.Core.Kinds.Users.Rotations;
using GitOpsKafka.Queries.Access;
using GitOpsKafka.Queries.KafkaState;
using GitOpsKafka.Queries.Lists;
using GitOpsKafka.Queries.Resources;
using GitOpsKafka.Queries.Topics;

namespace GitOpsKafka.Queries.Users;

/// <summary>Describes one KafkaUser, and compares its ACLs with those in Kafka. Thread-safe.</summary>
public sealed class UserQuery(ResourceViewQuery views, LiveResources resources, KafkaStatePoller kafka)
{
    /// <returns>Null if the user does not exist or the viewer may not read it.</returns>
    public ResourceView<UserDetails>? Run(ViewRequest request) =>
        views.Run<KafkaUser, UserDetails>(request, (user, _) => Describe(request, user));

    /// <param name="live">Null if the ACLs in Kafka are unknown.</param>
    private static List<AclRow> Compare(KafkaUser user, ImmutableHashSet<AclBinding>? live)
    {
        var declared = AclBinding.Of(user).ToHashSet();
        return
        [
            .. from acl in declared.Union(live ?? [])
            orderby acl.Resource.Type, acl.Resource.Name, acl.Operation, acl.Permission, acl.Host
            select new AclRow(
                acl.Resource,
                acl.Operation,
                acl.Permission,
                acl.Host,
                declared.Contains(acl),
                live?.Contains(acl)
            ),
        ];
    }

    private UserDetails Describe(ViewRequest request, KafkaUser user)
    {
        var viewer = request.Viewer;
        var activeName = RotationNames.Active(user, user.Status?.Credentials);
        var scope =
            ClusterScope.Of(resources, viewer, user.ClusterKey) is { } found && found.HasUser(activeName)
                ? found
                : null;
        var cluster = scope?.Cluster.Resource as KafkaCluster;
        var polled = kafka.Watch(scope is null ? viewer : Viewer.Unrestricted, user.ClusterKey).Users;
        var live = polled.Value?.GetValueOrDefault(activeName, UserView.None).Acls;
        var quotas = user.Spec.Quotas;
        return new UserDetails(
            UserColumns.Of(user),
            kafka.ProblemOf(viewer, user.ClusterKey, "ACLs", polled, isGranted: scope is not null),
            request.PageOf("page", Compare(user, live)),
            new QuotaLimits
            {
                ProducerByteRate = (long?)quotas?.ProducerByteRate?.Value,
                ConsumerByteRate = (long?)quotas?.ConsumerByteRate?.Value,
                RequestPercentage = quotas?.RequestPercentage,
                ControllerMutationRate = quotas?.ControllerMutationRate,
            }
        )
        {
            Connect = scope is null ? null : ConnectQuery.ForUser(scope, user, request.Query("listener")),
            SecretName = user.Status?.Secret,
            Credentials = user.Status?.Credentials,
            HasAuthorizer = cluster is null
                ? null
                : cluster.Spec.Authorization is not null && !SecurityPhases.IsStillOpen(cluster),
            IsSuperUser = scope is { IsWhole: false }
                ? null
                : cluster?.Spec.Authorization?.SuperUsers.Contains(user.UserName, StringComparer.Ordinal),
        };
    }
}

/// <summary>One user. It contains no credential. Immutable.</summary>
public sealed record UserDetails(
    UserColumns Figures,
    DataSourceProblem? Problem,
    PagedList<AclRow> Acls,
    QuotaLimits Quotas
)
{
    /// <summary>The settings of a client; null if the viewer may see nothing of the cluster.</summary>
    public ConnectView? Connect { get; init; }

    /// <summary>The name of the Secret that holds the credential.</summary>
    public string? SecretName { get; init; }

    /// <summary>The names in Kafka of a user with graceful rotation; otherwise null.</summary>
    public CredentialsStatus? Credentials { get; init; }

    /// <summary>Whether the cluster enforces ACLs; null if the cluster is unknown.</summary>
    public bool? HasAuthorizer { get; init; }

    /// <summary>Null if the cluster is unknown or has no authorizer.</summary>
    public bool? IsSuperUser { get; init; }
}

/// <param name="IsInKafka">Null if the ACLs in Kafka are unknown.</param>
public sealed record AclRow(
    AclResource Resource,
    AclOperation Operation,
    AclPermission Permission,
    string Host,
    bool IsInManifest,
    bool? IsInKafka
);
