using GitOpsKafka.Core.Kinds.ExternalClusters;
using GitOpsKafka.Core.Kinds.Users;

namespace GitOpsKafka.Clients.Observers.Users;

/// <summary>Observes the passwords, ACLs and quotas of external clusters, as far as each cluster allows.</summary>
internal sealed class ExternalUserObserver(IKafkaAdminProvider kafka) : KindObserver<UserListing>
{
    public override ResourceType Type => ResourceKinds.Users;

    public override ResourceType ServerType => ResourceKinds.ExternalClusters;

    /// <summary>Only clusters that have a KafkaUser are polled.</summary>
    public override bool ShouldPoll(KubeObject server, ObservedState live) =>
        FindParents(live).Contains(ResourceKinds.ResourceOf(server.Key));

    public override Task<UserListing> ObserveAsync(ResourceKey server, CancellationToken cancellationToken) =>
        kafka.For(server).ListUsersAsync(null, cancellationToken);
}
