using System.Diagnostics.Metrics;
using GitOpsKafka.Core.Kinds.Mirrors;

namespace GitOpsKafka.Worker.Mirrors;

/// <summary>Exports the number of gaps that the status of each mirror of this worker reports. Thread-safe.</summary>
internal sealed class MirrorMetrics
{
    public const string Name = "GitOpsKafka.Mirrors";

    private readonly ConcurrentDictionary<ObjectKey, KubeObject> _mirrors = new();

    public MirrorMetrics(IMeterFactory meters) =>
        meters
            .Create(Name)
            .CreateObservableGauge(
                "gitopskafka.mirror.gaps",
                Measure,
                "{gap}",
                "Offset ranges that a mirror has skipped or may have skipped, and that have not been accepted"
            );

    public void Set(KubeObject mirror) => _mirrors[mirror.Key] = mirror;

    public void Remove(KubeObject mirror) => _mirrors.TryRemove(mirror.Key, out _);

    private IEnumerable<Measurement<int>> Measure() =>
        _mirrors.Values.Select(live => new Measurement<int>(
            MirrorStatus.Read(live).GapCount ?? 0,
            new("namespace", live.Key.Namespace),
            new("mirror", live.Key.Name)
        ));
}
