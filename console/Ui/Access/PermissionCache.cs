using GitOpsKafka.Queries.Access;
using GitOpsKafka.Ui.Hosting;
using GitOpsKafka.Ui.Login;
using Microsoft.Extensions.Logging;

namespace GitOpsKafka.Ui.Access;

/// <summary>
/// Determines what a user may read. A grant counts only if a review has confirmed it recently. A denial stays in use
/// while <see cref="DenialRefresher"/> repeats its review, so a user who lacks hundreds of namespaces waits for their
/// reviews only once. Thread-safe. See decision 0056.
/// </summary>
internal sealed class PermissionCache(
    IGrantCandidates candidates,
    GrantReviewer reviewer,
    DenialRefresher refresher,
    TimeProvider time,
    ILogger<PermissionCache> logger
)
{
    /// <summary>The maximum number of new namespaced reviews that one request waits for.</summary>
    public const int MaxNewReviewsPerRequest = 2000;

    public static readonly TimeSpan GrantLifetime = TimeSpan.FromSeconds(30);

    private const int MaxUsers = 500;
    private const int MaxFullyReviewedNamespaces = 20;
    private const int ConcurrentReviews = 16;

    private static readonly TimeSpan DenialLifetime = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan RequestTimeout = TimeSpan.FromSeconds(20);

    /// <summary>A user who returns after this time gets new reviews before the first page.</summary>
    private static readonly TimeSpan IdleLifetime = TimeSpan.FromMinutes(10);

    private readonly Lock _gate = new();
    private readonly Dictionary<string, (UserPermissions User, long UsedAt)> _users = new(StringComparer.Ordinal);

    /// <exception cref="AccessReviewException">A review failed or timed out.</exception>
    public async Task<List<ReadGrant>> GetGrantsAsync(UserIdentity identity, CancellationToken cancellationToken)
    {
        var user = FindOrAdd(identity);
        using var deadline = new CancellationTokenSource(RequestTimeout, time);
        using var linked = CancellationTokenSource.CreateLinkedTokenSource(deadline.Token, cancellationToken);
        try
        {
            await user.RequestLock.WaitAsync(linked.Token);
            try
            {
                return await ReviewAsync(user, linked.Token);
            }
            finally
            {
                user.RequestLock.Release();
            }
        }
        catch (Exception failure)
            when (failure is KubernetesApiException or OperationCanceledException
                && !cancellationToken.IsCancellationRequested
            )
        {
            logger.AccessReviewFailed(user.Name, failure is KubernetesApiException ? failure.Message : "timed out");
            throw new AccessReviewException(failure);
        }
    }

    private async Task<List<ReadGrant>> ReviewAsync(UserPermissions user, CancellationToken cancellationToken)
    {
        var clusterWide = candidates.ClusterWide;
        await ReviewAllAsync(user, clusterWide.Where(grant => IsOlder(user, grant, GrantLifetime)), cancellationToken);
        var grants = clusterWide.Where(grant => IsAllowed(user, grant)).ToList();
        var grantedKinds = grants.Select(grant => grant.Kind).ToHashSet(StringComparer.Ordinal);
        var namespaced = candidates.ListNamespaced().Where(grant => !grantedKinds.Contains(grant.Kind)).ToList();

        await ReviewNamespacedAsync(user, namespaced, cancellationToken);
        var unused = ListUnusedKinds(user, namespaced).Where(grant => !grantedKinds.Contains(grant.Kind)).ToList();
        await ReviewNamespacedAsync(user, unused, cancellationToken);
        namespaced.AddRange(unused);
        grants.AddRange(namespaced.Where(grant => IsAllowed(user, grant)));

        var outdated = namespaced.FindAll(grant => !IsAllowed(user, grant) && IsOlder(user, grant, DenialLifetime));
        if (outdated.Count > 0)
            refresher.Request(user, outdated);
        return grants;
    }

    /// <summary>
    /// Returns the kinds without data in the user's namespaces. Pages can then say that a topic has no backup, instead of
    /// saying that the user may not see backups.
    /// </summary>
    private static IEnumerable<ReadGrant> ListUnusedKinds(UserPermissions user, List<ReadGrant> used) =>
        used.Where(grant => IsAllowed(user, grant))
            .Select(grant => grant.Namespace)
            .Distinct(StringComparer.Ordinal)
            .Order(StringComparer.Ordinal)
            .Take(MaxFullyReviewedNamespaces)
            .SelectMany(name => ResourceKinds.All.Select(kind => new ReadGrant(kind.Name, name)))
            .Except(used);

    private Task ReviewNamespacedAsync(
        UserPermissions user,
        List<ReadGrant> grants,
        CancellationToken cancellationToken
    )
    {
        var expired = grants.Where(grant => IsAllowed(user, grant) && IsOlder(user, grant, GrantLifetime));
        var unknown = grants.Where(grant => !user.Decisions.ContainsKey(grant)).Take(MaxNewReviewsPerRequest);
        return ReviewAllAsync(user, expired.Concat(unknown), cancellationToken);
    }

    private Task ReviewAllAsync(
        UserPermissions user,
        IEnumerable<ReadGrant> grants,
        CancellationToken cancellationToken
    )
    {
        var pending = grants.ToList();
        if (pending.Count == 0)
            return Task.CompletedTask;
        return Parallel.ForEachAsync(
            pending,
            new ParallelOptions { MaxDegreeOfParallelism = ConcurrentReviews, CancellationToken = cancellationToken },
            (grant, token) => reviewer.ReviewAsync(user, grant, token)
        );
    }

    private static bool IsAllowed(UserPermissions user, ReadGrant grant) =>
        user.Decisions.TryGetValue(grant, out var decision) && decision.IsAllowed;

    private bool IsOlder(UserPermissions user, ReadGrant grant, TimeSpan age) =>
        !user.Decisions.TryGetValue(grant, out var decision) || time.GetElapsedTime(decision.ReviewedAt) >= age;

    private UserPermissions FindOrAdd(UserIdentity identity)
    {
        // JSON keeps the names apart, whichever characters they contain.
        var key = JsonSerializer.Serialize(identity.Groups.Prepend(identity.Name));
        lock (_gate)
        {
            if (!_users.TryGetValue(key, out var entry) || time.GetElapsedTime(entry.UsedAt) >= IdleLifetime)
            {
                Evict();
                entry.User = new UserPermissions(identity.Name, identity.Groups);
            }

            _users[key] = (entry.User, time.GetTimestamp());
            return entry.User;
        }
    }

    private void Evict()
    {
        foreach (var (key, entry) in _users)
        {
            if (time.GetElapsedTime(entry.UsedAt) >= IdleLifetime)
                _users.Remove(key);
        }

        if (_users.Count >= MaxUsers)
            _users.Remove(_users.MinBy(entry => entry.Value.UsedAt).Key);
    }
}
