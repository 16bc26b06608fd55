namespace GitOpsKafka.Clients.Leases;

/// <summary>
/// Contends for one Lease, and runs work while this process holds it (decision 0040). It measures time only with the
/// local monotonic clock, so the clocks of the nodes need not agree. The properties are thread-safe; call only one
/// method at a time.
/// </summary>
public sealed class LeaderElector(
    IKubernetesApi api,
    ObjectKey key,
    string identity,
    LeaderElectionOptions options,
    TimeProvider time,
    ILogger logger
)
{
    private readonly LeaseClient _client = new(api, key, options.AttemptTimeout, time, logger);
    private volatile Renewal? _renewal;
    private volatile bool _hasSeenOtherLeader;
    private bool _hasLed;

    /// <summary>Whether this process holds the Lease and has renewed it in time.</summary>
    public bool IsLeader => _renewal is { } renewal && TimeLeft(renewal) > TimeSpan.Zero;

    /// <summary>Whether this process has ever waited for another holder.</summary>
    public bool HasSeenOtherLeader => _hasSeenOtherLeader;

    /// <summary>
    /// Waits for the Lease, and runs the work until another process has acquired the Lease or it was deleted. After a
    /// cancellation or a failure of the work, it releases the Lease.
    /// </summary>
    /// <param name="lead">
    /// Runs until it is canceled, which happens before another process can acquire the Lease. If a late renewal
    /// succeeds, the function is called again with the same term.
    /// </param>
    public async Task RunTermAsync(Func<LeaderTerm, CancellationToken, Task> lead, CancellationToken cancellationToken)
    {
        var term = await AcquireAsync(cancellationToken);
        logger.LeaseAcquired(key, identity, term.Epoch);
        using var work = new LeaderWork(token => lead(term, token), time);
        try
        {
            while (_renewal is { } renewal)
            {
                if (await work.RunForAsync(() => TimeLeft(renewal)))
                    logger.LeaseExpired(key);
                await Task.Delay(options.RetryPeriod, time, cancellationToken);
                await _client.TryAsync(token => RenewAsync(term, token), cancellationToken);
            }

            logger.LeaseLost(key, term.Epoch);
        }
        finally
        {
            await StopAsync(work, term);
        }
    }

    /// <summary>
    /// Renews the Lease for a holder that several processes share, until it is canceled. It replaces any other holder
    /// without waiting, so no process can lead while one of them is running.
    /// </summary>
    /// <param name="isNeeded">Checked before each renewal. The Lease expires while it returns false.</param>
    public async Task ReserveAsync(string sharedHolder, Func<bool> isNeeded, CancellationToken cancellationToken)
    {
        while (true)
        {
            if (isNeeded())
                await _client.TryAsync(WriteAsync, cancellationToken);
            await Task.Delay(options.RetryPeriod, time, cancellationToken);
        }

        async Task WriteAsync(CancellationToken token)
        {
            var lease = await _client.ReadOrCreateAsync(token);
            var desired =
                lease.Holder == sharedHolder
                    ? lease.Renew(options.LeaseDuration, time.GetUtcNow())
                    : lease.Acquire(sharedHolder, options.LeaseDuration, time.GetUtcNow());
            await _client.WriteAsync(desired, token);
        }
    }

    private async Task<LeaderTerm> AcquireAsync(CancellationToken cancellationToken)
    {
        Lease? observed = null;
        var observedAt = 0L;
        while (true)
        {
            await _client.TryAsync(ContendAsync, cancellationToken);
            if (_renewal is { } renewal)
                return renewal.Term;
            await Task.Delay(options.RetryPeriod, time, cancellationToken);
        }

        async Task ContendAsync(CancellationToken token)
        {
            var lease = await _client.ReadOrCreateAsync(token);
            var isNewHolder = lease.Holder != observed?.Holder;
            if (lease.ResourceVersion != observed?.ResourceVersion)
                observedAt = time.GetTimestamp();
            observed = lease;

            // Before this process has led, a holder with its name is its predecessor, which has terminated.
            var isFree = lease.Holder.Length == 0 || (lease.Holder == identity && !_hasLed);
            if (!isFree && time.GetElapsedTime(observedAt) < lease.Duration)
            {
                _hasSeenOtherLeader = true;
                if (isNewHolder)
                    logger.LeaseHeldElsewhere(key, lease.Holder);
                return;
            }

            var sentAt = time.GetTimestamp();
            var desired = lease.Acquire(identity, options.LeaseDuration, time.GetUtcNow());
            _renewal = new Renewal((await _client.WriteAsync(desired, token)).Term, sentAt);
            _hasLed = true;
        }
    }

    /// <summary>Reads the Lease first, because an earlier write may have succeeded without a response.</summary>
    private async Task RenewAsync(LeaderTerm term, CancellationToken cancellationToken)
    {
        if (await ReadOwnAsync(term, cancellationToken) is not { } lease)
        {
            _renewal = null;
            return;
        }

        var sentAt = time.GetTimestamp();
        await _client.WriteAsync(lease.Renew(options.LeaseDuration, time.GetUtcNow()), cancellationToken);
        _renewal = new Renewal(term, sentAt);
    }

    /// <summary>Stops the work, and only then releases the Lease.</summary>
    private async Task StopAsync(LeaderWork work, LeaderTerm term)
    {
        var isHeld = _renewal is not null;
        _renewal = null;
        try
        {
            await work.StopAsync();
        }
        finally
        {
            // The caller's token is usually canceled. The attempt has its own timeout, and if it fails, the Lease expires.
            if (isHeld)
                await _client.TryAsync(token => ReleaseAsync(term, token), CancellationToken.None);
        }
    }

    private async Task ReleaseAsync(LeaderTerm term, CancellationToken cancellationToken)
    {
        if (await ReadOwnAsync(term, cancellationToken) is { } lease)
            await _client.WriteAsync(lease.Release(time.GetUtcNow()), cancellationToken);
    }

    /// <returns>Null if the term has ended.</returns>
    private async Task<Lease?> ReadOwnAsync(LeaderTerm term, CancellationToken cancellationToken)
    {
        var lease = await _client.ReadAsync(cancellationToken);
        return lease is not null && lease.Holder == identity && lease.Term == term ? lease : null;
    }

    private TimeSpan TimeLeft(Renewal renewal) => options.RenewDeadline - time.GetElapsedTime(renewal.SentAt);

    /// <param name="SentAt">The timestamp before the write. Other processes cannot have seen it earlier.</param>
    private sealed record Renewal(LeaderTerm Term, long SentAt);
}
