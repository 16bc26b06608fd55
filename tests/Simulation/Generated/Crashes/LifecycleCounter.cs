using GitOpsKafka.Tests.Support.Generated.Model.Comparison;
using GitOpsKafka.Tests.Support.Generated.Model.Oracles;
using GitOpsKafka.Tests.Support.Generated.Platform;

namespace GitOpsKafka.Tests.Simulation.Generated.Crashes;

/// <summary>
/// Counts the creations and deletions of each object from its construction on. They reveal an object that was deleted
/// by mistake and created again, which the final state hides.
/// </summary>
internal sealed class LifecycleCounter
{
    private readonly SimulatedPlatform _platform;
    private readonly int _earlierWrites;
    private readonly List<Lifecycle> _inKubernetes = [];

    public LifecycleCounter(SimulatedPlatform platform)
    {
        _platform = platform;
        _earlierWrites = platform.Writes.Count;
        // The store also reports the work of the StatefulSet controller and of the garbage collector.
        platform.Environment.Kubernetes.Store.Subscribe(change =>
        {
            var name = ObjectName.Of(change.Object.Key);
            if (change.Type != WatchEventType.Modified && !ReportingWrites.IsReport(name))
                _inKubernetes.Add(new(name, change.Type == WatchEventType.Added ? "create" : "delete"));
        });
    }

    public ImmutableDictionary<Lifecycle, int> Count() =>
        _inKubernetes.Concat(InOtherServers()).CountBy(lifecycle => lifecycle).ToImmutableDictionary();

    private IEnumerable<Lifecycle> InOtherServers()
    {
        foreach (var write in _platform.Writes.Skip(_earlierWrites))
        {
            if (!write.HadEffect || ObjectName.Parse(write.Target).IsKubernetes)
                continue;
            var operation = write.Detail.Split(' ')[0];
            if (
                operation
                is "add-acls"
                    or "remove-acls"
                    or "remove-password"
                    or "add-voter"
                    or "remove-voter"
                    or "set-group-offsets"
            )
                yield return new Lifecycle(write.Target, operation);
            else if (write.Verb is "create" or "delete" && ObjectName.Parse(write.Target).Sort != "principal")
                yield return new Lifecycle(write.Target, write.Verb);
        }
    }
}
