namespace GitOpsKafka.Core.Kinds.Topics.Policies;

/// <summary>
/// What the live topics of one cluster declare toward its storage budgets. Watch events keep it up to date, so that an
/// admission review does not add up every topic. Immutable.
/// </summary>
internal sealed class LiveReservations : ILiveSummary
{
    private readonly StorageBudgets _budgets;

    /// <summary>The sum of the claims without an exception. It is never changed after the construction.</summary>
    private readonly StorageUsage _total;

    /// <summary>The claims that are not in the sum, because they depend on the time of the request.</summary>
    private readonly ImmutableList<StorageClaim> _withException;

    private LiveReservations(StorageBudgets budgets, StorageUsage total, ImmutableList<StorageClaim> withException) =>
        (_budgets, _total, _withException) = (budgets, total, withException);

    /// <summary>Returns the usage of the live topics, which the caller may change.</summary>
    /// <param name="time">The time at which an exception must be valid to exempt its topic; null for any.</param>
    public static StorageUsage UsageOf(StorageBudgets budgets, LiveRelatedResources live, DateTimeOffset? time)
    {
        var reservations = live.Summarize(
            KafkaTopic.KindName,
            budgets.Cluster.Key,
            isCurrent: found => found._budgets.Fingerprint == budgets.Fingerprint,
            build: () => Empty(budgets).With(budgets.TopicsIn(live), removed: [])
        );
        var usage = reservations._total.CopyFor(budgets, time);
        foreach (var claim in reservations._withException)
            usage.Add(claim);
        return usage;
    }

    public ILiveSummary Replace(KubeObject? before, KubeObject? after)
    {
        var (added, removed) = (OfCluster(after), OfCluster(before));
        return added.Length + removed.Length == 0 ? this : With(added, removed);

        KafkaTopic[] OfCluster(KubeObject? live) =>
            live is not null && LiveRelatedResources.Read(live) is KafkaTopic topic && _budgets.IsOnCluster(topic)
                ? [topic]
                : [];
    }

    private static LiveReservations Empty(StorageBudgets budgets) =>
        new(budgets, new StorageUsage(budgets, time: null), []);

    private LiveReservations With(IEnumerable<KafkaTopic> added, IEnumerable<KafkaTopic> removed)
    {
        var total = _total.CopyFor(_budgets, time: null);
        var withException = _withException;
        foreach (var claim in removed.Select(_budgets.DeclaredClaimOf).OfType<StorageClaim>())
        {
            if (claim.Exception is null)
                total.Add(claim, sign: -1);
            else
                withException = withException.Remove(claim);
        }

        foreach (var claim in added.Select(_budgets.DeclaredClaimOf).OfType<StorageClaim>())
        {
            if (claim.Exception is null)
                total.Add(claim);
            else
                withException = withException.Add(claim);
        }

        return new LiveReservations(_budgets, total, withException);
    }
}
