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
        meter.CreateObservableGauge(
            "gitopskafka.source.missing.resources",
            () => Compared(sources).SelectMany(MeasureMissing),
            description: "Resources that the active commit declares and that do not exist. Absent if there are none"
        );
        meter.CreateObservableGauge(
            "gitopskafka.source.unready.resources",
            () => Compared(sources).SelectMany(MeasureUnready),
            description: "Resources that the active commit declares and that are not ready. Absent if there are none"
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

    private static IEnumerable<DeclaredResources> Compared(TrackedSources sources) =>
        sources
            .All.Where(source => source.Active is not null)
            .Select(source => source.Declared)
            .OfType<DeclaredResources>();

    private static IEnumerable<Measurement<long>> MeasureMissing(DeclaredResources declared) =>
        declared.Missing.Select(group =>
            Measure(
                group.Count,
                declared.Revision.Commit.Source,
                group.Namespace,
                group.Kind,
                new("reason", group.Reason)
            )
        );

    private static IEnumerable<Measurement<long>> MeasureUnready(DeclaredResources declared) =>
        declared
            .Existing()
            .Where(live => live.IsTerminating || !live.IsConditionTrue("Ready"))
            .CountBy(live => (live.Key.Namespace, live.Key.Type.Kind, State: StateOf(live)))
            .Select(count =>
                Measure(
                    count.Value,
                    declared.Revision.Commit.Source,
                    count.Key.Namespace,
                    count.Key.Kind,
                    new("state", count.Key.State)
                )
            );

    private static string StateOf(KubeObject unready)
    {
        if (unready.IsTerminating)
            return "terminating";
        if (unready.IsCondition("Ready", "False"))
            return "failing";
        return unready.IsConditionTrue("Reconciling") ? "progressing" : "unknown";
    }

    private static Measurement<long> Measure(
        long count,
        ResourceKey source,
        string @namespace,
        string kind,
        KeyValuePair<string, object?> detail
    )
    {
        KeyValuePair<string, object?>[] labels =
        [
            new("namespace", source.Namespace),
            new("source", source.Name),
            new("resource_namespace", @namespace),
            new("kind", kind),
            detail,
        ];
        return new Measurement<long>(count, labels);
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
