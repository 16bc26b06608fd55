using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Users;

namespace GitOpsKafka.Clients.Observers.Users;

/// <summary>Observes the passwords, ACLs and quotas of the users in Kafka clusters.</summary>
internal sealed class UserObserver(IKafkaAdminProvider kafka)
    : KindObserver<ImmutableSortedDictionary<string, UserView>>
{
    public override ResourceType Type => ResourceKinds.Users;

    public override ResourceType ServerType => ResourceKinds.Clusters;

    /// <summary>Only clusters that have a KafkaUser are polled.</summary>
    public override bool ShouldPoll(KubeObject server, ObservedState live) =>
        FindParents(live).Contains(ResourceKinds.ResourceOf(server.Key));

    public override Task<ImmutableSortedDictionary<string, UserView>> ObserveAsync(
        ResourceKey server,
        CancellationToken cancellationToken
    ) => kafka.For(server).DescribeUsersAsync(null, cancellationToken);
}
