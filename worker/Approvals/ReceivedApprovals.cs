using GitOpsKafka.Core.Approvals;

namespace GitOpsKafka.Worker.Approvals;

/// <summary>
/// Passes the approval in the last request of a resource to its loop, which accepts a past loss with it. The reconciler
/// repeats that request until the status shows the acceptance. Thread-safe.
/// </summary>
internal sealed class ReceivedApprovals(TimeProvider time)
{
    private readonly ConcurrentDictionary<ResourceKey, GrantedApproval> _approvals = new();

    public event Action<ResourceKey>? Received;

    /// <param name="granted">Null if the request has no approval.</param>
    public void Set(ResourceKey key, GrantedApproval? granted)
    {
        if (granted is null)
        {
            _approvals.TryRemove(key, out _);
            return;
        }

        _approvals[key] = granted;
        Received?.Invoke(key);
    }

    /// <param name="annotation">The approval that the live resource has, which a person may have withdrawn.</param>
    public GrantedApproval? Find(ResourceKey key, Approval? annotation) =>
        _approvals.GetValueOrDefault(key) is { } granted
        && Approval.Parse(granted.Value) == annotation
        && annotation?.End > time.GetUtcNow()
            ? granted
            : null;
}
