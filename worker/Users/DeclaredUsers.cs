using GitOpsKafka.Adapters.Kubernetes;
using GitOpsKafka.Controllers.Clusters.Security;
using GitOpsKafka.Platform.Identity;
using GitOpsKafka.Platform.Kinds.Users;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Observation;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Controllers.Users;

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
