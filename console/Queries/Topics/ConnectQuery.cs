using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Topics;
using GitOpsKafka.Core.Kinds.Users;
using GitOpsKafka.Core.Kinds.Users.Rendering;
using GitOpsKafka.Queries.Resources;

namespace GitOpsKafka.Queries.Topics;

/// <summary>The settings with which a client connects. They contain no secret. Immutable.</summary>
/// <param name="Listeners">The listeners that the client can use. Empty if there is none.</param>
/// <param name="Snippets">Empty without a listener.</param>
public sealed record ConnectView(
    ImmutableArray<string> Listeners,
    string? Listener,
    ImmutableArray<ClientSnippet> Snippets
)
{
    /// <summary>The user whose Secret the settings read; null if the listener needs no credential.</summary>
    public ResourceKey? User { get; init; }

    public string? Secret { get; init; }

    /// <summary>For a topic, the names of the visible users that may read or write it.</summary>
    public ImmutableArray<string> Users { get; init; } = [];

    /// <summary>What the client needs besides these settings; null if nothing.</summary>
    public string? Remark { get; init; }

    /// <summary>Whether the client logs in with SCRAM, for which Kafka 4 requires librdkafka 2.6.1.</summary>
    public bool UsesScram { get; init; }
}

/// <summary>Builds the "Connect" cards. A tenant learns only the addresses that its Secrets contain too.</summary>
internal static class ConnectQuery
{
    private const int MaxUsers = 20;

    public static ConnectView ForUser(ClusterScope scope, KafkaUser user, string? listener) =>
        Describe(scope, user, listener, topic: null);

    /// <param name="request">Its parameters <c>user</c> and <c>listener</c> default to the first of each.</param>
    /// <returns>Null if the viewer may not see the topic in Kafka.</returns>
    public static ConnectView? ForTopic(LiveResources resources, ViewRequest request, KafkaTopic topic)
    {
        var viewer = request.Viewer;
        if (ClusterScope.Of(resources, viewer, topic.ClusterKey) is not { } scope || !scope.HasTopic(topic.TopicName))
            return null;

        var users = resources
            .ChildrenOf<KafkaUser>(viewer, topic.ClusterKey)
            .Where(user => user.Spec.Authentication is not null && MayUse(scope, user, topic.TopicName))
            .OrderBy(user => user.Metadata.Namespace != topic.Metadata.Namespace)
            .ToList();
        var chosen = users.Find(user => user.UserName == request.Query("user")) ?? users.FirstOrDefault();
        return Describe(scope, chosen, request.Query("listener"), topic.TopicName) with
        {
            Users = [.. users.Take(MaxUsers).Select(user => user.UserName)],
        };
    }

    private static bool MayUse(ClusterScope scope, KafkaUser user, string topic) =>
        AccessOf(scope, user, topic) is { MayRead: true } or { MayWrite: true };

    /// <param name="user">Null for a client without a credential, whose permissions are unknown.</param>
    private static ClientTopic AccessOf(ClusterScope scope, KafkaUser? user, string topic)
    {
        if (user is null || scope.Cluster.Resource is KafkaCluster { Spec.Authorization: null })
            return new ClientTopic(topic, MayRead: true, MayWrite: true);

        var authorizer = new TopicAuthorizer(topic, AclBinding.Of(user).Select(acl => (user.UserName, acl)));
        return new ClientTopic(topic, Allows(AclOperation.Read), Allows(AclOperation.Write));

        bool Allows(AclOperation operation) =>
            authorizer.Evaluate(user.UserName, operation).Scope is not (PermissionScope.None or PermissionScope.Denied);
    }

    private static ConnectView Describe(ClusterScope scope, KafkaUser? user, string? listener, string? topic)
    {
        var cluster = scope.Cluster.Resource;
        var endpoints = (cluster is null ? [] : ClientSnippets.EndpointsOf(cluster))
            .Where(endpoint =>
                endpoint.Authentication is null
                    ? topic is not null
                    : endpoint.Authentication == user?.Spec.Authentication?.Type
            )
            .OrderBy(endpoint => endpoint.Authentication is null)
            .ToList();
        if ((endpoints.Find(endpoint => endpoint.Name == listener) ?? endpoints.FirstOrDefault()) is not { } chosen)
            return new ConnectView([], null, []);

        var hasCredential = chosen.Authentication is not null;
        return new ConnectView(
            [.. endpoints.Select(endpoint => endpoint.Name)],
            chosen.Name,
            ClientSnippets.For(chosen, topic is null ? null : AccessOf(scope, hasCredential ? user : null, topic))
        )
        {
            User = hasCredential ? user!.Key : null,
            Secret = hasCredential ? UserSecrets.KeyOf(user!).Name : null,
            Remark = RemarkOn(chosen, cluster as KafkaCluster),
            UsesScram = chosen.Authentication == ListenerAuthenticationType.ScramSha512,
        };
    }

    private static string? RemarkOn(ClientEndpoint endpoint, KafkaCluster? cluster)
    {
        if (endpoint is { IsTls: true, HasCa: false })
            return "The client must trust the CA of the brokers. Ask the owner of the cluster if it is not a public "
                + "one.";

        var listener = cluster?.Spec.Listeners.FirstOrDefault(candidate => candidate.Name == endpoint.Name);
        return listener?.External?.CertificateAndKey is null
            ? null
            : "This listener has its own certificate. If a public CA issued it, remove ssl.ca.location.";
    }
}
