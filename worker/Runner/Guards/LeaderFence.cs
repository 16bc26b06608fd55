using GitOpsKafka.Clients.Leases;

namespace GitOpsKafka.Worker.Runner.Guards;

/// <summary>
/// Recognizes the events of a reconciler that is no longer the leader (decision 0040). They can arrive at any time,
/// because a process can pause and a spool can drain after its node returns. Thread-safe.
/// </summary>
internal sealed class LeaderFence(IKubernetesApi kubernetes)
{
    private readonly CoalescedReads<ObjectKey, KubeObject?> _reads = new();

    /// <summary>
    /// Returns whether the term of an event has ended. It reads the Lease from the API server, because a cache may not
    /// show the new leader yet. An event without a term, from a reconciler without leader election, is never fenced.
    /// </summary>
    /// <exception cref="KubernetesApiException">The Lease cannot be read, so the event must be retried.</exception>
    public async Task<bool> HasTermEndedAsync(PlatformEvent data, CancellationToken cancellationToken)
    {
        if (LeaderTerm.Of(data) is not { } term)
            return false;
        var key = new ObjectKey(ResourceType.Leases, term.Namespace, term.Lease);
        var live = await _reads.ReadAsync(key, () => kubernetes.GetAsync(key, cancellationToken), cancellationToken);
        return live is null || new Lease(live).Term != term;
    }
}
