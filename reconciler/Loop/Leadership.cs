using GitOpsKafka.Clients.Leases;

namespace GitOpsKafka.Reconciler.Loop;

/// <summary>
/// Lets only the leading reconciler read Git and request changes (decision 0040). A process leads for at most one term.
/// Its revisions, sequence numbers and requests are outdated after another leader has worked, so it then terminates and
/// restarts as a standby. Thread-safe.
/// </summary>
internal sealed class Leadership(
    LeaderElection election,
    IOptions<ReconcilerOptions> options,
    IHostApplicationLifetime lifetime,
    ILogger<Leadership> logger
)
{
    private readonly LeaderElector? _elector = election.IsEnabled ? election.For(options.Value.LeaseName) : null;
    private volatile LeaderTerm? _term;

    /// <summary>The term of this process; null before it leads, and without leader election.</summary>
    public LeaderTerm? Term => _term;

    /// <summary>Whether another process may be the leader.</summary>
    public bool IsStandby => _elector is { IsLeader: false };

    /// <summary>
    /// The readiness check. A standby is ready, because it receives Git webhooks and must not block a rollout.
    /// </summary>
    /// <returns>Null if this process has led or has found another leader.</returns>
    public string? WhyNotReady() =>
        _elector is { HasSeenOtherLeader: false } && _term is null
            ? "the Lease for leader election has not been read or acquired yet"
            : null;

    /// <summary>Runs the work while this process leads.</summary>
    public async Task RunAsync(Func<CancellationToken, Task> work, CancellationToken stoppingToken)
    {
        if (_elector is null)
        {
            await work(stoppingToken);
            return;
        }

        await _elector.RunTermAsync(
            (term, token) =>
            {
                _term = term;
                return work(token);
            },
            stoppingToken
        );
        logger.LeadershipEnded();
        lifetime.StopApplication();
    }
}
