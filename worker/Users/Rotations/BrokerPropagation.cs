using GitOpsKafka.Core.Kinds.Users;
using GitOpsKafka.Core.Kinds.Users.Logins;

namespace GitOpsKafka.Worker.Users.Rotations;

/// <summary>
/// Waits until every live broker has applied a change of a user. The controller confirms a change before the brokers
/// have it, and a client that got the credential earlier would fail on a broker that is behind. A broker that is not
/// live catches up before it accepts clients. Thread-safe.
/// </summary>
internal sealed class BrokerPropagation(IKafkaAdminProvider kafka, TimeProvider time)
{
    /// <summary>After this many polls, the change reports the wait in its status and continues there.</summary>
    private const int MaxPolls = 40;

    /// <summary>Each pause is longer by this time, because a broker is usually behind for only milliseconds.</summary>
    private static readonly TimeSpan PauseIncrement = TimeSpan.FromMilliseconds(6);

    /// <summary>
    /// A broker reports a password slightly before its listeners accept it: it publishes a new metadata image first,
    /// and updates its credential cache later in the same pass. Source: Kafka's BrokerMetadataPublisher.
    /// </summary>
    private static readonly TimeSpan SettleTime = TimeSpan.FromSeconds(2);

    /// <summary>How long a broker that cannot be checked is assumed to be behind at most.</summary>
    private static readonly TimeSpan MaxLag = TimeSpan.FromSeconds(20);

    /// <summary>Waits until no broker reports a password for the user's name.</summary>
    /// <returns>Null if that is the case; otherwise the reason to wait.</returns>
    public Task<StepResult.Requeue?> WaitUntilNoPasswordAsync(KafkaUser user, CancellationToken cancellationToken) =>
        WaitAsync(user, view => !view.HasPassword, cancellationToken);

    /// <summary>Waits until every broker has the declared ACLs of the user.</summary>
    /// <returns>Null if that is the case; otherwise the reason to wait.</returns>
    public Task<StepResult.Requeue?> WaitForAclsAsync(KafkaUser user, CancellationToken cancellationToken) =>
        WaitAsync(user, view => view.Acls.IsSupersetOf(AclBinding.Of(user)), cancellationToken);

    /// <summary>
    /// Waits until no broker reports a password with another revision. Once the status has the revision, such a broker
    /// would look like drift, or like a Kafka whose user was recreated.
    /// </summary>
    /// <returns>Null if that is the case; otherwise the reason to wait.</returns>
    public Task<StepResult.Requeue?> WaitForRevisionAsync(
        KafkaUser user,
        int revision,
        CancellationToken cancellationToken
    ) =>
        WaitAsync(
            user,
            view => view.Iterations is null || PasswordRevisions.FromIterations(view.Iterations) == revision,
            cancellationToken
        );

    /// <summary>
    /// Gives the brokers of an external cluster time to report a confirmed revision before a password counts as
    /// outdated. Such a cluster may not permit the requests that check each broker.
    /// </summary>
    /// <returns>The reason to wait; null if Kafka is not behind, or has been for too long.</returns>
    public StepResult.Requeue? AllowForLag(ChangeRun run, KafkaPasswords inKafka) =>
        inKafka.AreBehind(run.Resource.Live?.Status.PasswordRevision ?? 0) && time.GetUtcNow() - run.StartedAt < MaxLag
            ? new StepResult.Requeue("CredentialNotPropagated", "waiting for Kafka to report the last rotation")
            : null;

    /// <summary>Waits until a client can use every broker under the user's name.</summary>
    /// <returns>Null if that is the case; otherwise the reason to wait.</returns>
    public async Task<StepResult.Requeue?> WaitUntilUsableAsync(KafkaUser user, CancellationToken cancellationToken)
    {
        var needsPassword = user.Spec.Authentication!.Type != ListenerAuthenticationType.Mtls;
        var wait = await WaitAsync(
            user,
            view => view.HasPassword == needsPassword && view.Acls.SetEquals(AclBinding.Of(user)),
            cancellationToken
        );
        if (wait is null)
            await Task.Delay(SettleTime, time, cancellationToken);
        return wait;
    }

    private async Task<StepResult.Requeue?> WaitAsync(
        KafkaUser user,
        Func<BrokerUserView, bool> condition,
        CancellationToken cancellationToken
    )
    {
        for (var poll = 1; ; poll++)
        {
            var views = await kafka.For(user.ClusterKey).DescribeUserPerBrokerAsync(user.UserName, cancellationToken);
            var behind = views.Where(view => !condition(view.Value)).Select(view => view.Key).ToList();
            if (!views.IsEmpty && behind.Count == 0)
                return null;
            if (poll == MaxPolls)
                return new StepResult.Requeue(
                    "CredentialNotPropagated",
                    $"the change waits until all brokers have applied the changes of user {user.UserName}; "
                        + (
                            views.IsEmpty
                                ? "no broker is live"
                                : $"brokers that are behind: {string.Join(", ", behind)}"
                        )
                );
            await Task.Delay(poll * PauseIncrement, time, cancellationToken);
        }
    }
}
