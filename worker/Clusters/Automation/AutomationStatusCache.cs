using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Requests;

namespace GitOpsKafka.Worker.Clusters.Automation;

/// <summary>Holds the newest <see cref="AutomationStatus"/> of each cluster that this worker owns. Thread-safe.</summary>
internal sealed class AutomationStatusCache
{
    private readonly Lock _lock = new();
    private readonly Dictionary<string, AutomationStatus> _statuses = new(StringComparer.Ordinal);

    /// <summary>Raised with the UID of the cluster.</summary>
    public event Action<string>? Changed;

    /// <summary>Returns the newest status. At first, that is the one in the resource.</summary>
    public AutomationStatus Get(KubeObject live)
    {
        lock (_lock)
            return _statuses.GetValueOrDefault(live.Uid) ?? ReadableClusters.Read(live).Status?.Automation ?? new();
    }

    /// <summary>Returns the part of the newest status that belongs to enabled features, or null if there is none.</summary>
    public AutomationStatus? GetEnabled(KubeObject live)
    {
        var cluster = ReadableClusters.Read(live);
        var status = Get(live);
        var results = status.Results?.Where(result => cluster.IsEnabled(result.Feature)).ToList();
        var enabled = AutomationReports.For(cluster, status);
        return results is { Count: > 0 } ? (enabled ?? new()) with { Results = results } : enabled;
    }

    /// <param name="update">Returns the same instance if nothing changes.</param>
    public void Update(KubeObject live, Func<AutomationStatus, AutomationStatus> update)
    {
        lock (_lock)
        {
            var before = Get(live);
            var after = update(before);
            if (ReferenceEquals(before, after))
                return;
            _statuses[live.Uid] = after;
        }
        Changed?.Invoke(live.Uid);
    }

    public void Remove(string uid)
    {
        lock (_lock)
            _statuses.Remove(uid);
    }
}
