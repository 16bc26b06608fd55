using GitOpsKafka.Clients.Kubernetes.Watching;
using GitOpsKafka.Core.Identity;
using GitOpsKafka.Core.Kinds.Users;
using GitOpsKafka.Worker.Clusters.Security;

namespace GitOpsKafka.Worker.Users;

/// <summary>Reads the users of a cluster from the watch cache. Thread-safe.</summary>
internal sealed class DeclaredUsers(WatchCaches caches) : IDeclaredUsers
{
    public ResourceKey? FindChanging(ResourceKey cluster) =>
        UsersOf(cluster)
            .Where(user => ReportedProgress.Of(user).State == ProgressState.Applying)
            .Select(user => ResourceKinds.ResourceOf(user.Key))
            .Min();

    public IEnumerable<AclBinding> AclsOf(ResourceKey cluster, string userName) =>
        UsersOf(cluster)
            .Where(user => user.Status.UserName == userName)
            .Select(Declarations.ReadServerObject)
            .OfType<KafkaUser>()
            .SelectMany(AclBinding.Of);

    private IEnumerable<KubeObject> UsersOf(ResourceKey cluster) =>
        caches.Of(ResourceKinds.Users).Snapshot.Values.Where(user => ResourceKinds.ParentOf(user) == cluster);
}
