using GitOpsKafka.Clients.Kubernetes.Watching;
using GitOpsKafka.Core.Kinds.Users;
using GitOpsKafka.Core.Kinds.Users.Logins;
using GitOpsKafka.Core.Kinds.Users.Rotations;
using GitOpsKafka.Worker.Clusters;
using GitOpsKafka.Worker.Clusters.Rolling;

namespace GitOpsKafka.Worker.Users;

/// <summary>
/// Delays the next restart while a broker lacks the password of a user. A KRaft broker can lose its passwords when it
/// starts, and clients then cannot use it until the reconciler has had them set again. Thread-safe.
/// </summary>
internal sealed class PasswordRepairGate(IKafkaAdminProvider kafka, WatchCaches caches, TimeProvider time)
    : IRestartGate
{
    /// <summary>Covers three checks by the reconciler. A suspended user is never repaired, so the wait must end.</summary>
    private static readonly TimeSpan MaxWait = TimeSpan.FromSeconds(90);

    public async Task<ClusterStepResult.Wait?> CheckAsync(ClusterRun run, CancellationToken cancellationToken)
    {
        if (run.ArePasswordsChecked || run.Cluster.Spec.Zookeeper is not null)
            return null;
        run.PasswordCheckStartedAt ??= time.GetTimestamp();
        var limit = TimeSpan.FromTicks(Math.Min(MaxWait.Ticks, run.ProgressTimeout.Ticks / 2));
        var isOverdue = time.GetElapsedTime(run.PasswordCheckStartedAt.Value) >= limit;
        if (!isOverdue && await FindWaitReasonAsync(run.Cluster.Key, cancellationToken) is { } reason)
            return new ClusterStepResult.Wait(reason);
        run.ArePasswordsChecked = true;
        run.PasswordCheckStartedAt = null;
        return null;
    }

    private async Task<string?> FindWaitReasonAsync(ResourceKey cluster, CancellationToken cancellationToken)
    {
        var names = FindUsersWithPasswords(cluster).ToList();
        if (names.Count == 0)
            return null;
        try
        {
            var users = await kafka.For(cluster).DescribeUsersAsync(name: null, cancellationToken);
            return names.Exists(name => users.GetValueOrDefault(name)?.Iterations is null)
                ? "the passwords that a broker has lost to be set again"
                : null;
        }
        catch (ServerApiException failure)
        {
            return $"Kafka to report the passwords of its users ({failure.Message})";
        }
    }

    private IEnumerable<string> FindUsersWithPasswords(ResourceKey cluster) =>
        from live in caches.Find(ResourceKinds.Users)?.Snapshot.Values ?? []
        where !live.IsTerminating && live.IsConditionTrue("Ready") && ResourceKinds.ParentOf(live) == cluster
        let user = ResourceJson.TryRead<KafkaUser>(live.Json)
        where user?.Spec.Authentication?.Type == ListenerAuthenticationType.ScramSha512
        select RotationNames.Active(user, CredentialsStatus.Read(live));
}
