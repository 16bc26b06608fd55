using GitOpsKafka.Cli.Simulation.Kubernetes;
using GitOpsKafka.Tests.Support.Generated.Model;
using GitOpsKafka.Tests.Support.Histories;

namespace GitOpsKafka.Tests.Support.Generated.Platform;

/// <summary>
/// Finds the last time at which the platform made progress. A status that returns to an earlier state is no progress,
/// because each retry of a failing change causes that.
/// </summary>
internal sealed class ActivityMonitor
{
    private readonly SimulationEnvironment _environment;
    private readonly SimulatedServers _servers;
    private readonly WriteJournal _journal;
    private readonly HashSet<(ObjectKey Key, string State)> _seenStatuses = [];
    private TimeSpan _lastActivity;
    private int _seenWrites;

    public ActivityMonitor(SimulationEnvironment environment, SimulatedServers servers, WriteJournal journal)
    {
        _environment = environment;
        _servers = servers;
        _journal = journal;
        environment.Kubernetes.Store.Subscribe(OnChanged);
    }

    /// <summary>When the certificates of running nodes were last replaced; null if that has not happened.</summary>
    public TimeSpan? CertificatesChangedAt { get; private set; }

    /// <summary>Treats the present as active, and every status as new.</summary>
    public void Reset()
    {
        _seenStatuses.Clear();
        _lastActivity = _environment.Clock.Elapsed;
    }

    public TimeSpan MeasureQuietTime()
    {
        for (; _seenWrites < _journal.Writes.Count; _seenWrites++)
        {
            var write = _journal.Writes[_seenWrites];
            if (
                write.HadEffect
                && write.Time > _lastActivity
                && !write.Target.StartsWith("kubernetes/", StringComparison.Ordinal)
            )
                _lastActivity = write.Time;
        }

        if (
            _servers.Clusters.Any(cluster =>
                cluster.Server.Placement.Moving.Any(move =>
                    move.Adding.All(cluster.Server.Brokers.IsUp)
                    && move.Replicas.Except(move.Adding).Any(cluster.Server.Brokers.IsUp)
                )
            )
        )
            _lastActivity = _environment.Clock.Elapsed;
        return _environment.Clock.Elapsed - _lastActivity;
    }

    private static string ConditionsOf(KubeObject live) =>
        live.At("status", "conditions") is { ValueKind: JsonValueKind.Array } conditions
            ? string.Join(
                ' ',
                conditions
                    .EnumerateArray()
                    .Select(condition => $"{condition.GetProperty("status")}:{condition.GetProperty("reason")}")
            )
            : "";

    private static bool IsOnlyStatus(ObjectChange change) =>
        change is { Type: WatchEventType.Modified, Before: { } before, Object: var after }
        && after.Key.Type.Group == ResourceKinds.Group
        && after.Generation == before.Generation
        && after.At("metadata", "annotations")?.GetRawText() == before.At("metadata", "annotations")?.GetRawText();

    private void OnChanged(ObjectChange change)
    {
        var live = change.Object;
        if (
            change.Type == WatchEventType.Modified
            && live.Key.Type == ResourceType.Secrets
            && live.Key.Name.EndsWith("-certs", StringComparison.Ordinal)
        )
            CertificatesChangedAt = _environment.Clock.Elapsed;
        // The result of a request only follows other activity, including each retry.
        if (live.Key.Name == RepositoryConfigMap.Name && live.Annotation(MetadataKeys.ReconcileRequestedAt) is not null)
            return;
        var isProgress = IsOnlyStatus(change)
            ? _seenStatuses.Add((live.Key, ConditionsOf(live)))
            : live.Key.Type != ResourceType.Events && !RoutineWrites.IsMeasurementStore(ServerObjects.NameOf(live.Key));
        if (isProgress)
            _lastActivity = _environment.Clock.Elapsed;
    }
}
