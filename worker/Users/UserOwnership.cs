using GitOpsKafka.Core.Kinds.Users;
using GitOpsKafka.Core.Kinds.Users.Rendering;

namespace GitOpsKafka.Worker.Users;

/// <summary>
/// Decides whether a principal of a KafkaCluster belongs to its resource. It does once the status has its name, and
/// before that only if the resource has created it. Thread-safe.
/// </summary>
internal sealed class UserOwnership(IKubernetesApi kubernetes, UserHistories histories, StatusWriter status)
{
    /// <summary>
    /// Records, before the first write, whether that write creates or adopts the principal. A new user with a credential
    /// needs no record, because its Secret precedes each write to Kafka.
    /// </summary>
    public async Task BeginAsync(ChangeRun run, UserView inKafka, CancellationToken cancellationToken)
    {
        var (uid, user) = (run.Resource.Live!.Uid, ResourceJson.Read<KafkaUser>(run.Resource.Live.Json));
        if (user.Status?.UserName is not null)
            return;
        if (user.Spec.Authentication is not null)
        {
            if (inKafka != UserView.None && !await HasWrittenAsync(user, cancellationToken))
                await histories.UpdateAsync(user, history => history with { AdoptedBy = uid }, cancellationToken);
        }
        else if (inKafka == UserView.None)
        {
            var health = new Health.Progressing("Progressing", $"creating user {user.UserName}");
            await status.WriteAsync(
                run.Resource,
                live => UserStatus.Of(live, health, status.Now) with { UserName = user.UserName },
                cancellationToken
            );
        }
    }

    /// <summary>Returns whether the deletion of a resource may remove its principal from Kafka.</summary>
    public async Task<bool> OwnsAsync(KubeObject live, KafkaUser user, CancellationToken cancellationToken) =>
        user.Status?.UserName is not null
        || (
            await HasWrittenAsync(user, cancellationToken)
            && (await histories.ReadAsync(user, cancellationToken)).AdoptedBy != live.Uid
        );

    /// <summary>Returns whether the user has begun to get a credential, also as an earlier resource.</summary>
    public async Task<bool> HasWrittenAsync(KafkaUser user, CancellationToken cancellationToken) =>
        user.Status?.Credentials is not null
        || (
            await kubernetes.GetAsync(UserSecrets.KeyOf(user), cancellationToken) is { } secret
            && UserSecrets.IsOwnedBy(user, secret)
        );
}
