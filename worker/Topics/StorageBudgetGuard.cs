using GitOpsKafka.Clients.Kubernetes.Watching;
using GitOpsKafka.Core.Kinds.Topics;
using GitOpsKafka.Core.Kinds.Topics.Policies;
using GitOpsKafka.Core.Policies;

namespace GitOpsKafka.Worker.Topics;

/// <summary>
/// Applies the resource of a topic that has a storage budget. It adds up the other topics and writes this one while it
/// holds the <see cref="BudgetLock"/>, so that two changes cannot both take the rest of a budget. Thread-safe.
/// </summary>
internal sealed class StorageBudgetGuard(
    WatchCaches caches,
    IKubernetesApi kubernetes,
    IKafkaAdminProvider kafka,
    ResourceApplier resources,
    Acceptances acceptances,
    TimeProvider time
)
{
    /// <summary>How long a worker may use the lock.</summary>
    private static readonly TimeSpan MaxUse = TimeSpan.FromSeconds(15);

    /// <summary>When other workers take the lock over. The margin covers a slow request and different clocks.</summary>
    private static readonly TimeSpan Expiry = TimeSpan.FromSeconds(60);

    private static readonly StepResult Busy = new StepResult.Requeue(
        "StorageBudgetBusy",
        "waiting for another topic of the cluster to be checked against the storage budgets"
    )
    {
        Progress = "lock",
        IsQueued = true,
    };

    /// <summary>The changes of one worker queue here instead of conflicting at the API server.</summary>
    private readonly Dictionary<ResourceKey, Task> _lastTurns = [];

    /// <returns>The result of the step; null if the change may proceed.</returns>
    public async Task<StepResult?> CheckAsync(ChangeRun run, CancellationToken cancellationToken)
    {
        var topic = (KafkaTopic)run.Desired.Value;
        if (
            !caches.IsSynced
            || ObserveLive().Find(topic.ClusterKey) is not { } cluster
            || StorageBudgets.Of(cluster) is not { } budgets
            || !budgets.Limit(topic)
        )
            return null;

        // An outdated cache may still show a manifest after a later one has released its storage.
        if (run.Resource is { IsAssumed: true, Live: not null })
            run.Resource.Confirm(await kubernetes.GetAsync(run.Resource.Key, cancellationToken));
        if (HasReservation(run))
            return null;

        // A topic that does not fit is checked in every poll, and would otherwise keep the lock busy.
        if (FindDenial(run, budgets) is { } denial)
            return denial;

        // The resources are read first, so that a topic counts even if its resource is deleted during the listing.
        var related = ObserveLive();
        var stored = await ListStoredAsync(run, budgets, cancellationToken);
        if (Deny(run, stored?.Check(related, time.GetUtcNow())) is { } occupied)
            return occupied;

        var turn = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        await Enqueue(topic.ClusterKey, turn.Task);
        using var timeout = new CancellationTokenSource(MaxUse, time);
        using var linked = CancellationTokenSource.CreateLinkedTokenSource(timeout.Token, cancellationToken);
        try
        {
            return await ApplyWithLockAsync(run, budgets, stored, linked.Token);
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            return Busy;
        }
        finally
        {
            turn.SetResult();
        }
    }

    /// <summary>
    /// Lists the topics without the lock, so that concurrent changes share the request and an outage holds no lock.
    /// </summary>
    /// <returns>Null if the change does not depend on them.</returns>
    private async Task<StoredTopics?> ListStoredAsync(
        ChangeRun run,
        StorageBudgets budgets,
        CancellationToken cancellationToken
    )
    {
        var topic = (KafkaTopic)run.Desired.Value;
        var accepted =
            run.Resource.Live is { } live && !PrecedesCluster(run) ? acceptances.Of(live).FindVersion(live) : null;
        if (!StoredTopics.AreNeeded(topic, accepted as KafkaTopic, budgets))
            return null;

        var listedAt = time.GetUtcNow();
        var listing = await run.Dependency.ProbeAsync(() =>
            kafka.For(topic.ClusterKey).ListTopicsAsync(cancellationToken)
        );
        return new StoredTopics(topic, budgets, listing.Topics.Values, listedAt);
    }

    private async Task<StepResult?> ApplyWithLockAsync(
        ChangeRun run,
        StorageBudgets budgets,
        StoredTopics? stored,
        CancellationToken cancellationToken
    )
    {
        if (await TryAcquireAsync(run, budgets.Cluster, cancellationToken) is not { } held)
            return Busy;

        run.Resource.Confirm(await kubernetes.GetAsync(run.Resource.Key, cancellationToken));
        var recent = held.ReservationsAt(time.GetUtcNow());
        // A reservation may never become a topic, so it only causes another attempt with a new listing.
        var fits =
            stored is null
            || (await FitsAsync(stored, budgets, recent, cancellationToken) && IsSettled(run, stored, recent));
        if ((FindDenial(run, budgets) ?? (fits ? null : Busy)) is { } exceeded)
        {
            await TryWriteAsync(held.Release(written: null), cancellationToken);
            return exceeded;
        }

        // After any other failure, the write may still arrive, so the lock must expire.
        try
        {
            var result = await resources.ApplyAsync(run, cancellationToken);
            var granted = stored is null || result is not null ? null : recent.Append(stored.Reserve(time.GetUtcNow()));
            await TryWriteAsync(held.Release(run.Resource.Live, granted), cancellationToken);
            return result;
        }
        catch (Exception denial)
            when (denial is AdmissionDeniedException or KubernetesApiException { IsRejection: true })
        {
            await TryWriteAsync(held.Release(written: null), cancellationToken);
            throw;
        }
    }

    /// <summary>
    /// Checks the topic against the reservations, and removes the obsolete ones from the list. It queries Kafka only if
    /// the overdue ones decide the result, because it runs under the lock.
    /// </summary>
    private async Task<bool> FitsAsync(
        StoredTopics stored,
        StorageBudgets budgets,
        List<RecentReservation> recent,
        CancellationToken cancellationToken
    )
    {
        var related = ObserveLive();
        var now = time.GetUtcNow();
        if (stored.FitsWith(recent, related, now))
            return true;
        var overdue = recent.FindAll(reservation => stored.IsOverdue(reservation, now));
        if (!stored.FitsWith(recent.Except(overdue), related, now))
            return false;

        var admin = kafka.For(budgets.Cluster.Key);
        var byTopic = overdue.GroupBy(reservation => reservation.TopicName, StringComparer.Ordinal).ToList();
        var mayExist = await Task.WhenAll(byTopic.Select(group => MayExistAsync(admin, group.Key, cancellationToken)));
        var unused = byTopic.Where((_, index) => !mayExist[index]).SelectMany(group => group).ToHashSet();

        // A resource can still become a topic.
        var declared = budgets.TopicsIn(related).Select(topic => topic.TopicName).ToHashSet(StringComparer.Ordinal);
        recent.RemoveAll(reservation => unused.Contains(reservation) && !declared.Contains(reservation.TopicName));
        return stored.FitsWith(recent.Except(unused), related, now);
    }

    /// <summary>
    /// A tenant can delay a growth until its reservation is old, and delete the resource during the write. The topic
    /// may also have shrunk, so only a later listing can decide.
    /// </summary>
    private bool IsSettled(ChangeRun run, StoredTopics stored, List<RecentReservation> recent)
    {
        if (stored.FitsWithGrowth(recent, ObserveLive(), time.GetUtcNow()))
            return true;
        run.FitsBudgetSince ??= time.GetUtcNow();
        return stored.ShowsWritesUntil(run.FitsBudgetSince.Value);
    }

    /// <summary>
    /// Validates a creation, because the controller responds to that request, whereas a listing comes from a broker.
    /// Kafka's <c>ReplicationControlManager</c> reports an existing topic before it checks settings or policies.
    /// </summary>
    private static async Task<bool> MayExistAsync(IKafkaAdmin admin, string topic, CancellationToken cancellationToken)
    {
        try
        {
            var config = ImmutableDictionary<string, string>.Empty;
            await admin.ValidateTopicCreationAsync(topic, 1, 1, config, cancellationToken);
            return false;
        }
        catch (ServerApiException failure)
        {
            return failure.Code == TopicRequests.AlreadyExistsError || !failure.IsRejection;
        }
    }

    /// <summary>Adds up the cached topics. Without the lock, the cache may lack a reservation.</summary>
    private StepResult.Requeue? FindDenial(ChangeRun run, StorageBudgets budgets)
    {
        var live =
            run.Resource.Live is { } found && !PrecedesCluster(run)
                ? ResourceJson.TryRead<KafkaTopic>(found.Json)
                : null;
        var topic = (KafkaTopic)run.Desired.Value;
        if (StorageUsage.CheckWrite(topic, live, budgets, ObserveLive(), _ => null, time.GetUtcNow()) is null)
            return null;
        if (StorageUsage.CheckWrite(topic, live, budgets, ObserveLive(), FindAccepted, time.GetUtcNow()) is { } block)
            return Deny(run, block);

        run.KeepsViolation = true;
        return null;

        KafkaTopic? FindAccepted(KafkaTopic other)
        {
            var stored = ReferenceEquals(other, live)
                ? run.Resource.Live
                : new ObservedState(caches.Observe()).Find(ResourceKinds.ObjectOf(other.Key));
            return stored is null ? null : acceptances.Of(stored).FindVersion(stored) as KafkaTopic;
        }
    }

    private static StepResult.Requeue? Deny(ChangeRun run, BlockReason? block)
    {
        if (block is null)
            return null;
        run.WasDenied = true;
        run.FitsBudgetSince = null;
        return new StepResult.Requeue(block.Code, block.Explanation);
    }

    /// <returns>Null if another worker has the lock.</returns>
    private async Task<BudgetLock?> TryAcquireAsync(
        ChangeRun run,
        Resource cluster,
        CancellationToken cancellationToken
    )
    {
        var current = new BudgetLock(cluster, await kubernetes.GetAsync(BudgetLock.KeyOf(cluster), cancellationToken));
        if (current.IsHeldAt(time.GetUtcNow()))
            return null;

        var abandoned = current.Holder is { } holder
            ? await kubernetes.GetAsync(ResourceKinds.ObjectOf(holder), cancellationToken)
            : null;
        var request = current.Acquire(run.Desired.Key, time.GetUtcNow() + Expiry, abandoned);

        // The cache catches up first, so that a slow watch does not keep the lock from other workers.
        await WaitForWritesAsync(new BudgetLock(cluster, request), cancellationToken);
        var acquired = await TryWriteAsync(request, cancellationToken);
        return acquired is null ? null : new BudgetLock(cluster, acquired);
    }

    private async Task WaitForWritesAsync(BudgetLock current, CancellationToken cancellationToken)
    {
        var cache = caches.Of(ResourceKinds.Topics);
        var version = cache.Version;
        while (!current.Writes.All(write => cache.Includes(write.Namespace, write.Version)))
            version = await cache.WaitForChangeAsync(version, cancellationToken);
    }

    /// <summary>
    /// Unlike a semaphore, this queue needs no thread pool, which keeps the simulation deterministic.
    /// </summary>
    private Task Enqueue(ResourceKey cluster, Task turn)
    {
        lock (_lastTurns)
        {
            var previous = _lastTurns.GetValueOrDefault(cluster, Task.CompletedTask);
            _lastTurns[cluster] = turn;
            return previous;
        }
    }

    /// <returns>Null if another worker has written the lock first.</returns>
    private async Task<KubeObject?> TryWriteAsync(KubeObject desired, CancellationToken cancellationToken)
    {
        try
        {
            return await kubernetes.ApplyAsync(desired, ObjectWriter.Options, cancellationToken);
        }
        catch (KubernetesApiException lost) when (lost.IsConflict)
        {
            return null;
        }
    }

    private bool HasReservation(ChangeRun run)
    {
        var isRestore = run.Request.Operation == ChangeOperation.Restore;
        if (run.Resource.Live is not { } live)
            return isRestore && !run.WasDenied;
        return acceptances.Of(live).Covers(run.Desired)
            && (isRestore || (!PolicyChecks.IsNewManifest(run.Desired, live) && !PrecedesCluster(run)));
    }

    private bool PrecedesCluster(ChangeRun run) =>
        PolicyChecks.PrecedesParent(run.Resource.Live, new ObservedState(caches.Observe()));

    private LiveRelatedResources ObserveLive() => new(new ObservedState(caches.Observe()));
}
