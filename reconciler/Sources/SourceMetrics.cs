using System.Diagnostics.Metrics;
using GitOpsKafka.Reconciler.Loop;

namespace GitOpsKafka.Reconciler.Sources;

/// <summary>Exports the metrics of each tracked source, labeled with its namespace and name.</summary>
internal static class SourceMetrics
{
    public const string Name = "GitOpsKafka.Sources";

    public static void Register(TrackedSources sources, IMeterFactory meters)
    {
        var meter = meters.Create(Name);
        meter.CreateObservableGauge(
            "gitopskafka.source.ready",
            () => MeasureEach(sources, source => source is { LastError: null, Current.IsValid: true } ? 1 : 0),
            description: "1 if the last poll succeeded and the newest commit is valid, otherwise 0"
        );
        meter.CreateObservableGauge(
            "gitopskafka.source.resources",
            () => MeasureEach(sources, source => source.Active?.Resources.Count ?? 0),
            description: "Number of resources in the active commit"
        );
        meter.CreateObservableCounter(
            "gitopskafka.source.looks",
            () => MeasureEach(sources, source => source.SuccessfulPolls),
            description: "Number of successful polls of the repository"
        );
        meter.CreateObservableCounter(
            "gitopskafka.source.failures",
            () => MeasureEach(sources, source => source.FailedPolls),
            description: "Number of failed polls of the repository"
        );
    }

    private static IEnumerable<Measurement<long>> MeasureEach(
        TrackedSources sources,
        Func<RevisionTracker, long> value
    ) =>
        sources.All.Select(source => new Measurement<long>(
            value(source),
            new KeyValuePair<string, object?>("namespace", source.Key.Namespace),
            new KeyValuePair<string, object?>("source", source.Key.Name)
        ));
}
