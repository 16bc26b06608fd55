using GitOpsKafka.Core.Kinds.Clusters.Security;

namespace GitOpsKafka.Worker.Clusters.Security;

/// <summary>Adds and removes the <see cref="OpenAcls"/> of a cluster. Both are idempotent. Thread-safe.</summary>
internal sealed class OpenAclWriter(IKafkaAdminProvider kafka, IDeclaredUsers users)
{
    public Task AddAsync(ResourceKey cluster, CancellationToken cancellationToken) =>
        kafka.For(cluster).AddAclsAsync(OpenAcls.User, OpenAcls.All, cancellationToken);

    /// <summary>Keeps those that a KafkaUser declares for everyone.</summary>
    public Task RemoveAsync(ResourceKey cluster, CancellationToken cancellationToken)
    {
        var declared = users.AclsOf(cluster, OpenAcls.User);
        return kafka.For(cluster).RemoveAclsAsync(OpenAcls.User, OpenAcls.All.Except(declared), cancellationToken);
    }

    /// <summary>Returns a user that has other ACLs, or null.</summary>
    public async Task<string?> FindOtherHolderAsync(ResourceKey cluster, CancellationToken cancellationToken)
    {
        var views = await kafka.For(cluster).DescribeUsersAsync(null, cancellationToken);
        return views.FirstOrDefault(user => !user.Value.Acls.IsSubsetOf(OpenAcls.Among(user.Key, user.Value.Acls))).Key;
    }

    public async Task<bool> ExistAsync(ResourceKey cluster, CancellationToken cancellationToken)
    {
        var views = await kafka.For(cluster).DescribeUsersAsync(OpenAcls.User, cancellationToken);
        return !OpenAcls.Among(OpenAcls.User, views.GetValueOrDefault(OpenAcls.User, UserView.None).Acls).IsEmpty;
    }
}
