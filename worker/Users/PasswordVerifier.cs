using GitOpsKafka.Core.Kinds.Users;
using GitOpsKafka.Core.Kinds.Users.Logins;
using GitOpsKafka.Core.Kinds.Users.Rotations;
using GitOpsKafka.Worker.Operations;

namespace GitOpsKafka.Worker.Users;

/// <summary>
/// Decides whether a password may be written to Kafka (decision 0021). A password that the user's history lists is never
/// written, and one from the user's Secret never replaces another. Thread-safe.
/// </summary>
internal sealed class PasswordVerifier(
    IKafkaAdminProvider kafka,
    UserHistories histories,
    OperationRecorder records,
    TimeProvider time,
    ILogger<PasswordVerifier> logger
)
{
    /// <summary>Without this pause, an unreachable listener would cost the Secret loop one timeout per user.</summary>
    private static readonly TimeSpan RetryInterval = TimeSpan.FromMinutes(5);

    /// <summary>Limits how long the logins of one pass delay renewals. A silent broker makes each one slow.</summary>
    private static readonly TimeSpan TimePerPass = TimeSpan.FromSeconds(20);

    private readonly ConcurrentDictionary<ResourceKey, TimeSpan> _timeSpent = new();
    private readonly ConcurrentDictionary<ObjectKey, Entry> _entries = new();
    private readonly ConcurrentDictionary<ResourceKey, DateTimeOffset> _pausedUntil = new();
    private readonly MessageDeduplicator _failures = new(time);

    /// <summary>The provided passwords that this worker has denied. It has seen any other one arrive afterward.</summary>
    private readonly ConcurrentDictionary<ObjectKey, Entry> _denials = new();

    /// <summary>Records that this worker has set a password, so that the Secret loop needs no login.</summary>
    public void RecordWrite(KafkaUser user, Password password)
    {
        Record(user, password, LoginResult.Accepted);
        _denials.TryRemove(ResourceKinds.ObjectOf(user.Key), out _);
    }

    /// <summary>Returns whether the Secret loop must check a user even if the inputs of its Secret are unchanged.</summary>
    public bool IsDue(ObjectKey user) =>
        _entries.TryGetValue(user, out var entry)
        && entry.Result is null or LoginResult.Rejected
        && MayLoopLogIn(entry.Cluster);

    /// <summary>Returns whether a Secret has another password than the one that this worker has last set or checked.</summary>
    public bool KnowsOtherPassword(ObjectKey user, KubeObject secret) =>
        _entries.TryGetValue(user, out var entry)
        && UserCredential.Read(secret, ListenerAuthenticationType.ScramSha512) is UserCredential.WithPassword stored
        && entry.Hash != HashOf(stored.Password);

    /// <summary>Starts a pass, and forgets all other users, whose passwords another worker may replace.</summary>
    public void Retain(ResourceKey cluster, HashSet<ObjectKey> users)
    {
        _timeSpent.TryRemove(cluster, out _);
        foreach (var entries in new[] { _entries, _denials })
        {
            foreach (var (key, entry) in entries)
            {
                if (entry.Cluster == cluster && !users.Contains(key))
                    entries.TryRemove(key, out _);
            }
        }
    }

    /// <summary>Checks the password of a ready user, unless this worker has already confirmed it.</summary>
    /// <exception cref="KubernetesApiException">Kafka has another password.</exception>
    public async Task RequireAsync(
        KubeObject live,
        RotationState stored,
        ClientAccess access,
        CancellationToken cancellationToken
    )
    {
        var user = ResourceJson.Read<KafkaUser>(live.Json);
        if (
            stored.Credential is not UserCredential.WithPassword credential
            || ExternalReasons.IsOnlyObserved(live)
            || (stored.Previous is null && RotationOperation.FindPending(user, live, records.Cached) is not null)
        )
        {
            _entries.TryRemove(live.Key, out _);
            return;
        }

        // Either a change has yet to update Kafka, or the Secret is from an earlier resource with more revisions.
        var isAhead = PasswordRevisions.IsNewer(
            credential.Revision,
            user.Status?.PasswordRevision ?? credential.Revision
        );
        if (isAhead && IsRevoked(user, await histories.ReadAsync(user, cancellationToken), credential.Password))
            throw KafkaPasswords.Outdated(user);
        if (isAhead || access.PasswordListeners.IsEmpty)
        {
            _entries.TryRemove(live.Key, out _);
            return;
        }

        if (Recall(user, credential.Password) == LoginResult.Accepted || !MayLoopLogIn(user.ClusterKey))
            return;
        var start = time.GetTimestamp();
        var (result, failure) = await LogInAsync(user, stored.UserName, credential.Password, access, cancellationToken);
        _timeSpent[user.ClusterKey] = _timeSpent.GetValueOrDefault(user.ClusterKey) + time.GetElapsedTime(start);
        if (result == LoginResult.Rejected)
            throw KafkaPasswords.Outdated(user);
        if (result is null)
            Pause(user.ClusterKey, failure);
    }

    /// <summary>
    /// Decides whether a change may set the stored password again. It logs in only before such a write and for a
    /// password that was rejected, and leaves all others to the Secret loop.
    /// </summary>
    /// <param name="defaultIterations">The SCRAM iterations if the manifest specifies none; null for the default.</param>
    public async Task<PasswordCheck> CheckAsync(
        UserRun run,
        KafkaUser user,
        RotationState? stored,
        KafkaPasswords inKafka,
        ClientAccess access,
        CancellationToken cancellationToken,
        int? defaultIterations = null
    )
    {
        if (stored is not { Credential: UserCredential.WithPassword credential } || run.HasChosen(credential.Password))
            return PasswordCheck.Writable;
        var authentication = user.Spec.Authentication!;
        var count = inKafka.Iterations.GetValueOrDefault(stored.UserName);
        var desired = PasswordRevisions.ToIterations(
            authentication.Iterations ?? defaultIterations,
            credential.Revision
        );
        var isRequested = authentication.Password is not null && stored.Previous is null && run.IsRotationRequested;
        var wasRejected =
            Recall(user, credential.Password) == LoginResult.Rejected
            || user.Status?.Conditions.Any(condition => condition.Reason == KafkaPasswords.PasswordOutdated) is true;
        if (count == desired && !inKafka.IsLost && !isRequested && !wasRejected)
            return new PasswordCheck(MaySet: false);

        var isPending = inKafka.AwaitGenerated(user, stored);
        var history = await histories.ReadAsync(user, cancellationToken);
        // A login decides about an unlisted password that Kafka may still have.
        var isRevoked =
            count == 0 || isPending
                ? IsRevoked(user, history, credential.Password)
                : history.HasPassword(credential.Password);
        var check = await CheckRewriteAsync(user, stored, isRevoked, inKafka, access, cancellationToken);
        // An interrupted rotation starts again, because its password may have been set and revoked since.
        return !check.MaySet && isPending && !isRevoked ? PasswordCheck.Replaceable : check;
    }

    /// <summary>Decides whether a provided password may replace what the user's Secret and Kafka have.</summary>
    /// <param name="stored">The password in the Secret, which is outdated if it is the provided one; or null.</param>
    /// <returns>The lowest revision that the password may have, or the reason to wait.</returns>
    /// <exception cref="KubernetesApiException">The password is revoked, or may be.</exception>
    public async Task<Awaited<int>> CheckProvidedAsync(
        KafkaUser user,
        UserCredential.WithPassword? stored,
        Password provided,
        KafkaPasswords inKafka,
        ClientAccess access,
        CancellationToken cancellationToken
    )
    {
        var history = await histories.RequireUnlistedAsync(user, provided, cancellationToken);
        var (key, hash) = (ResourceKinds.ObjectOf(user.Key), HashOf(provided));
        StepResult.Requeue? wait = null;
        if (stored?.Password.Reveal() != provided.Reveal())
        {
            var hasArrived = _denials.TryGetValue(key, out var denied) && denied.Hash != hash;
            if (hasArrived || !inKafka.AreUnknown(user, stored?.Revision ?? 0))
                return new(history.NextRevision);
            foreach (var name in inKafka.Iterations.Keys)
            {
                var (result, failure) = await LogInAsync(user, name, provided, access, cancellationToken);
                if (result == LoginResult.Accepted)
                    return new(history.NextRevision);
                wait ??= result is null ? Unverified(user, failure).Wait : null;
            }
        }

        _denials[key] = new Entry(user.ClusterKey, hash, Result: null);
        return wait ?? throw KafkaPasswords.Outdated(user);
    }

    /// <summary>Returns whether a login shows that Kafka has a password. False if no login is possible.</summary>
    public async Task<bool> IsAcceptedAsync(
        KafkaUser user,
        Password password,
        ClientAccess access,
        CancellationToken cancellationToken
    ) => (await LogInAsync(user, user.UserName, password, access, cancellationToken)).Result == LoginResult.Accepted;

    /// <summary>Decides whether a rotation may continue with the password that an earlier attempt has staged.</summary>
    /// <param name="name">The name that the staged password belongs to.</param>
    public async Task<PasswordCheck> CheckStagedAsync(
        UserRun run,
        KafkaUser user,
        string name,
        Password? staged,
        ClientAccess access,
        CancellationToken cancellationToken
    )
    {
        if (staged is null || run.HasChosen(staged))
            return PasswordCheck.Writable;
        var next = RotationNames.Rename(user, name);
        var (result, failure) = await FindInKafkaAsync(next, name, staged, access, cancellationToken);
        return result switch
        {
            null => Unverified(next, failure),
            LoginResult.Accepted => PasswordCheck.Writable,
            LoginResult.NoPassword when user.Spec.Authentication!.Password is not null => PasswordCheck.Writable,
            _ => PasswordCheck.Outdated,
        };
    }

    private async Task<PasswordCheck> CheckRewriteAsync(
        KafkaUser user,
        RotationState stored,
        bool isRevoked,
        KafkaPasswords inKafka,
        ClientAccess access,
        CancellationToken cancellationToken
    )
    {
        var password = ((UserCredential.WithPassword)stored.Credential).Password;
        var isMissing = !inKafka.Iterations.ContainsKey(stored.UserName);
        var isOnlyOtherNameSet = isMissing && inKafka.Iterations.Count > 0;
        // The rotation is about to replace this password, or has done so since the Secret was saved.
        if (stored.StagedPassword is not null && (isRevoked || isOnlyOtherNameSet))
            return new PasswordCheck(MaySet: false);
        if (isRevoked && inKafka.Iterations.Count == 0)
            return PasswordCheck.Replaceable;
        if (isRevoked || (isOnlyOtherNameSet && stored.Previous is null))
            return PasswordCheck.Outdated;
        if (isMissing && access.PasswordListeners.IsEmpty)
            return PasswordCheck.Writable;
        var (result, failure) = await FindInKafkaAsync(user, stored.UserName, password, access, cancellationToken);
        return result switch
        {
            null => Unverified(user, failure),
            LoginResult.Rejected => PasswordCheck.Outdated,
            _ => PasswordCheck.Writable,
        };
    }

    /// <summary>Logs in. If that is not possible, the brokers can still show that the name has no password.</summary>
    private async Task<(LoginResult? Result, string Failure)> FindInKafkaAsync(
        KafkaUser user,
        string name,
        Password password,
        ClientAccess access,
        CancellationToken cancellationToken
    )
    {
        var login = await LogInAsync(user, name, password, access, cancellationToken);
        if (login.Result is not null || ServerPolicy.ForKindOf(user.ClusterKey).HasLimitedAccess)
            return login;
        var views = await kafka.For(user.ClusterKey).DescribeUserPerBrokerAsync(name, cancellationToken);
        return views.IsEmpty || views.Values.Any(view => view.HasPassword) ? login : (LoginResult.NoPassword, "");
    }

    public static bool IsRevoked(KafkaUser user, UserHistory history, Password password) =>
        (user.Spec.Authentication!.Password is null && history.MayOmit(password)) || history.HasPassword(password);

    private static PasswordCheck Unverified(KafkaUser user, string failure)
    {
        var wait = new StepResult.Requeue(
            "PasswordUnverified",
            $"cannot check that Kafka still has the password in the Secret of user {user.UserName} ({failure}); let "
                + $"the worker reach a SCRAM listener, or rotate to a new password with the annotation {MetadataKeys.Rotate}"
        );
        return new PasswordCheck(MaySet: false, Wait: wait);
    }

    private static string HashOf(Password password) => TextHash.Of(password.Reveal());

    /// <returns>The result, or null and the reason why there is none.</returns>
    private async Task<(LoginResult? Result, string Failure)> LogInAsync(
        KafkaUser user,
        string name,
        Password password,
        ClientAccess access,
        CancellationToken cancellationToken
    )
    {
        var failure = "no SCRAM listener has a known address";
        foreach (var listener in access.PasswordListeners)
        {
            var response = await ProbeAsync(listener, name);
            if (response is Observed<LoginResult>.Unknown(var reason))
            {
                failure = reason;
                continue;
            }

            var result = ((Observed<LoginResult>.Known)response).Value;
            // A Secret with an invalid name falls back to the user's own. Its password has not been revoked.
            if (
                result == LoginResult.Rejected
                && name == user.UserName
                && user.Status?.Credentials is not null
                && await ProbeAsync(listener, RotationNames.AlternateOf(name))
                    is Observed<LoginResult>.Known { Value: LoginResult.Accepted }
            )
                result = LoginResult.Accepted;
            Record(user, password, result);
            return (result, "");
        }

        return (null, failure);

        async Task<Observed<LoginResult>> ProbeAsync(ResolvedConnection address, string userName)
        {
            var text = new SensitiveText(password.Reveal());
            var login = new SaslSettings.UserPassword(SaslSettings.ScramSha512, userName, text);
            try
            {
                return await kafka.For(user.ClusterKey).ProbeLoginAsync(address, login, cancellationToken);
            }
            catch (ServerApiException outage)
            {
                return new Observed<LoginResult>.Unknown(outage.Message);
            }
        }
    }

    /// <summary>Returns the last result for a password. One that this worker has not seen yet becomes due.</summary>
    private LoginResult? Recall(KafkaUser user, Password password)
    {
        if (_entries.TryGetValue(ResourceKinds.ObjectOf(user.Key), out var entry) && entry.Hash == HashOf(password))
            return entry.Result;
        Record(user, password, result: null);
        return null;
    }

    private void Record(KafkaUser user, Password password, LoginResult? result) =>
        _entries[ResourceKinds.ObjectOf(user.Key)] = new Entry(user.ClusterKey, HashOf(password), result);

    private void Pause(ResourceKey cluster, string failure)
    {
        _pausedUntil[cluster] = time.GetUtcNow() + RetryInterval;
        if (_failures.IsNew(ResourceKinds.ObjectOf(cluster), failure))
            logger.UserPasswordsUnverified(cluster, failure);
    }

    private bool MayLoopLogIn(ResourceKey cluster) =>
        time.GetUtcNow() >= _pausedUntil.GetValueOrDefault(cluster)
        && _timeSpent.GetValueOrDefault(cluster) < TimePerPass;

    private sealed record Entry(ResourceKey Cluster, string Hash, LoginResult? Result);
}
