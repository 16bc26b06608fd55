using System.Net;
using GitOpsKafka.Clients.Kubernetes.Watching;
using GitOpsKafka.Core.Kinds.Users;
using GitOpsKafka.Core.Kinds.Users.Logins;
using GitOpsKafka.Core.Kinds.Users.Rotations;
using GitOpsKafka.Core.Operations;
using GitOpsKafka.Worker.Operations;

namespace GitOpsKafka.Worker.Users;

/// <summary>
/// Stores the <see cref="UserHistory"/> of each principal in a KafkaOperation. Every method takes the user under its
/// own name. Thread-safe.
/// </summary>
internal sealed class UserHistories(
    IKubernetesApi kubernetes,
    IKafkaAdminProvider kafka,
    OperationStore store,
    WatchCaches caches
)
{
    public const string CredentialRevoked = nameof(CredentialRevoked);

    private readonly CoalescedReads<ResourceKey, KafkaView> _clusters = new();
    private readonly CoalescedReads<ResourceKey, List<KafkaOperation>> _lists = new();

    public async Task<UserHistory> ReadAsync(KafkaUser user, CancellationToken cancellationToken) =>
        HistoryOf(await FindRecordAsync(user, user.UserName, cancellationToken));

    /// <summary>Returns the ID under which the records of a user are stored.</summary>
    public async Task<string> ReadClusterIdAsync(KafkaUser user, CancellationToken cancellationToken)
    {
        var cluster = await _clusters.ReadAsync(
            user.ClusterKey,
            () => kafka.For(user.ClusterKey).DescribeClusterAsync(cancellationToken),
            cancellationToken
        );
        return cluster.ClusterId;
    }

    /// <summary>Returns the history for a provided password that is about to be written.</summary>
    /// <exception cref="KubernetesApiException">The password is revoked.</exception>
    public async Task<UserHistory> RequireUnlistedAsync(
        KafkaUser user,
        Password provided,
        CancellationToken cancellationToken
    )
    {
        var record = await FindRecordAsync(user, user.UserName, cancellationToken);
        var history = HistoryOf(record);
        if (!history.HasPassword(provided))
            return history;
        var secret = user.Spec.Authentication?.Password?.SecretKeyRef.Name;
        throw Reject(
            $"Secret {secret} has a revoked password of user {user.UserName}; store the current password or a new one, "
                + $"or delete {record.Key} to allow all earlier credentials of the user again"
        );
    }

    /// <summary>
    /// Returns each history that applies to the certificates of a principal, by the key of its record. A user-provided
    /// CA outlives its cluster, so the histories from before a rebuild count too, although they have another cluster ID.
    /// </summary>
    public async Task<IReadOnlyDictionary<ObjectKey, UserHistory>> ReadForCertificatesAsync(
        KafkaUser user,
        string principal,
        ClientAccess access,
        CancellationToken cancellationToken
    )
    {
        var current = await FindRecordAsync(user, principal, cancellationToken);
        var earlier = access.MayTrustEarlierCa ? await ListAsync(user.ClusterKey, cancellationToken) : [];
        return earlier
            .Where(record => record.Spec.Target == principal && record.Key != current.Key)
            .Prepend(current)
            .ToDictionary(record => record.Key, HistoryOf);
    }

    /// <summary>Returns false if the watch cache shows that a principal has no history.</summary>
    public async Task<bool> MayExistAsync(KafkaUser user, string principal, CancellationToken cancellationToken) =>
        caches.Find(ResourceType.KafkaOperations) is not { IsListed: true, IsStale: false } cache
        || cache.Snapshot.ContainsKey((await CreateEmptyAsync(user, principal, cancellationToken)).Key);

    public static KubernetesApiException Reject(string message) =>
        new(HttpStatusCode.Forbidden, CredentialRevoked, message);

    /// <summary>Lists a password that another credential replaces. Call it while the Secret still has the old one.</summary>
    public Task RevokeReplacedAsync(
        KafkaUser user,
        UserCredential? old,
        UserCredential next,
        CancellationToken cancellationToken
    ) =>
        old is UserCredential.WithPassword { Password: var password, Revision: var revision }
        && (next as UserCredential.WithPassword)?.Password.Reveal() != password.Reveal()
            ? UpdateAsync(user, history => history.WithPassword(password).AfterRevision(revision), cancellationToken)
            : Task.CompletedTask;

    /// <summary>Records a new password. Call it before the Secret or Kafka gets that password.</summary>
    /// <param name="replacesUnknown">Whether it replaces a password that the Secret no longer has.</param>
    public Task AdmitAsync(
        KafkaUser user,
        Password password,
        bool replacesUnknown,
        CancellationToken cancellationToken
    ) =>
        UpdateAsync(
            user,
            history =>
            {
                var next = replacesUnknown ? history.WithoutGenerated() : history;
                return user.Spec.Authentication?.Password is null
                    ? next.WithGenerated(password)
                    : next.WithProvided(password);
            },
            cancellationToken
        );

    /// <summary>Lists the names of certificates. Call it before they lose their ACLs.</summary>
    public Task RevokeNamesAsync(KafkaUser user, IEnumerable<string> names, CancellationToken cancellationToken) =>
        names.Where(name => name != RotationNames.AlternateOf(user.UserName)).ToList() is { Count: > 0 } revoked
            ? UpdateAsync(user, history => history.WithCertificates(revoked), cancellationToken)
            : Task.CompletedTask;

    /// <exception cref="KubernetesApiException">A conflict shows that another worker has changed the history.</exception>
    public async Task UpdateAsync(
        KafkaUser user,
        Func<UserHistory, UserHistory> update,
        CancellationToken cancellationToken
    )
    {
        var record = await FindRecordAsync(user, user.UserName, cancellationToken);
        var before = HistoryOf(record);
        var after = update(before);
        if (after == before)
            return;
        var history = JsonSerializer.Serialize(after, ResourceJson.Options);
        var status = record.Status with { Since = store.Now, UpdatedAt = store.Now };
        await store.WriteAsync(record with { History = history, Status = status }, cancellationToken);
    }

    /// <summary>A missing history must not count as empty, which would admit a revoked credential.</summary>
    private static UserHistory HistoryOf(KafkaOperation record) =>
        record switch
        {
            { History: { } history } => JsonSerializer.Deserialize<UserHistory>(history, ResourceJson.Options)!,
            { Live: null } => new UserHistory(),
            _ => throw new KubernetesApiException(
                HttpStatusCode.ServiceUnavailable,
                OperationRunner.RecordUnavailable,
                $"{record.Key} has no history; wait until a worker has migrated it, or restore it"
            ),
        };

    private Task<List<KafkaOperation>> ListAsync(ResourceKey cluster, CancellationToken cancellationToken)
    {
        return _lists.ReadAsync(cluster, ReadAllAsync, cancellationToken);

        async Task<List<KafkaOperation>> ReadAllAsync()
        {
            var list = await kubernetes.ListAsync(
                ResourceType.KafkaOperations,
                cluster.Namespace,
                null,
                cancellationToken
            );
            var records = list.Items.Select(KafkaOperation.Read).OfType<KafkaOperation>();
            return
            [
                .. records.Where(record => record.Spec.Type == UserOperations.History.Name && record.Parent == cluster),
            ];
        }
    }

    /// <returns>The stored record, or a new one.</returns>
    private async Task<KafkaOperation> FindRecordAsync(
        KafkaUser user,
        string principal,
        CancellationToken cancellationToken
    )
    {
        var empty = await CreateEmptyAsync(user, principal, cancellationToken);
        var live = await kubernetes.GetAsync(empty.Key, cancellationToken);
        return (live is null ? empty : KafkaOperation.Read(live))
            ?? throw new KubernetesApiException(
                HttpStatusCode.Forbidden,
                OperationRunner.RecordUnavailable,
                $"{empty.Key} is not a valid record; restore or delete it"
            );
    }

    private async Task<KafkaOperation> CreateEmptyAsync(
        KafkaUser user,
        string principal,
        CancellationToken cancellationToken
    ) =>
        new()
        {
            Spec = new KafkaOperationSpec
            {
                Type = UserOperations.History.Name,
                Server = await ReadClusterIdAsync(user, cancellationToken),
                Target = principal,
                Request = UserOperations.HistoryRequest,
                Description = $"list the revoked credentials of user {principal}",
                Resource = $"{user.Key}",
                Parent = $"{user.ClusterKey}",
                Cause = "automatic",
                Remembered = true,
            },
            Status = new KafkaOperationStatus { Phase = OperationPhase.Succeeded, Since = store.Now },
        };
}
