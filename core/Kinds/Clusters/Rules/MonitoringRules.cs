using GitOpsKafka.Core.BackupProtocol;
using GitOpsKafka.Core.Kinds.Clusters.Monitoring;

namespace GitOpsKafka.Core.Kinds.Clusters.Rules;

/// <summary>KC-150 to KC-154: the canary, the objectives and consumer lag, for every kind of cluster.</summary>
internal static class MonitoringRules
{
    private static readonly FieldPath CanaryPath = FieldPath.Spec.Field("monitoring").Field("canary");
    private static readonly FieldPath ObjectivesPath = FieldPath.Spec.Field("monitoring").Field("objectives");
    private static readonly FieldPath LagPath = FieldPath.Spec.Field("monitoring").Field("consumerLag");

    public static IEnumerable<Rule> All =>
        [
            CreateRule(
                "KC-150",
                Severity.Deny,
                "Monitoring durations are within their ranges",
                "Shorter intervals overload the worker and the brokers, and longer ones measure too little. "
                    + "The history covers 90 days.",
                CheckDurations
            ),
            CreateRule(
                "KC-151",
                Severity.Deny,
                "Objectives require the canary",
                "Only the canary measures availability and latency. Without it, no alert fires and no change pauses.",
                CheckCanary
            ),
            CreateRule(
                "KC-152",
                Severity.Deny,
                "Objectives can be measured",
                "An availability of 100% leaves no error budget, a probe that exceeds the timeout has no latency, "
                    + "and a pause window must contain probes.",
                CheckObjectives
            ),
            CreateRule(
                "KC-153",
                Severity.Warn,
                "Consumer lag patterns are not regular expressions",
                "Patterns that are copied from kafka_exporter match nothing, so the lag of those groups is not reported.",
                CheckPatterns
            ),
            Rule.State<Resource>(
                    "KC-154",
                    Severity.Deny,
                    "Clusters of different kinds have different names",
                    "Metrics, alerts and the console identify a cluster by its namespace and its name.",
                    CheckName
                )
                .For(MonitoredClusters.Includes),
        ];

    private static Rule CreateRule(
        string id,
        Severity severity,
        string title,
        string why,
        Func<IMonitoredCluster, IEnumerable<Finding>> check
    ) =>
        Rule.State<Resource>(id, severity, title, why, (cluster, _) => check((IMonitoredCluster)cluster))
            .For(MonitoredClusters.Includes);

    private static IEnumerable<Finding> CheckName(Resource cluster, RuleInput input) =>
        from kind in MonitoredClusters.Kinds
        where kind.Name != cluster.Kind
        let other = ResourceKey.TryOf(kind.Name, cluster.Metadata.Namespace, cluster.Metadata.Name)
        where other is { } key && input.Related.Find(key) is not null
        select Finding.Invalid(
            FieldPath.Name,
            Print.Value(cluster.Metadata.Name),
            $"is also the name of the {kind.Name} in this namespace; choose another name"
        );

    private static IEnumerable<Finding> CheckDurations(IMonitoredCluster cluster)
    {
        if (cluster.Monitoring is not { } spec)
            yield break;
        (FieldPath Path, string? Text, MonitoringDuration Range)[] fields =
        [
            (CanaryPath.Field("interval"), spec.Canary?.Interval, MonitoringDuration.CanaryInterval),
            (CanaryPath.Field("timeout"), spec.Canary?.Timeout, MonitoringDuration.CanaryTimeout),
            (ObjectivesPath.Field("latencyP99"), spec.Objectives?.LatencyP99, MonitoringDuration.Latency),
            (ObjectivesPath.Field("window"), spec.Objectives?.Window, MonitoringDuration.Window),
            (ObjectivesPath.Field("pauseWindow"), spec.Objectives?.PauseWindow, MonitoringDuration.PauseWindow),
            (LagPath.Field("interval"), spec.ConsumerLag?.Interval, MonitoringDuration.LagInterval),
        ];
        foreach (var (path, text, range) in fields)
        {
            if (DurationText.TryParse(text) is { } value && !range.Contains(value))
                yield return Finding.Invalid(path, Print.Value(text!), $"must be from {range.Min} to {range.Max}");
        }
    }

    private static IEnumerable<Finding> CheckCanary(IMonitoredCluster cluster)
    {
        if (cluster.Monitoring is { Objectives: not null, Canary: null or { Enabled: false } })
            yield return Finding.Forbidden(
                ObjectivesPath,
                "requires the canary; set spec.monitoring.canary.enabled to true, or remove the objectives"
            );
    }

    private static IEnumerable<Finding> CheckObjectives(IMonitoredCluster cluster)
    {
        if (cluster.Monitoring is not { Objectives: { } objectives } monitoring)
            yield break;
        if (objectives is { Availability: null, LatencyP99: null })
            yield return Finding.Required(ObjectivesPath.Field("availability"), "set availability, latencyP99 or both");
        if (objectives.Availability is { } value && MonitoringExtensions.ParseAvailability(value) is null)
            yield return Finding.Invalid(
                ObjectivesPath.Field("availability"),
                Print.Value(value.Text),
                "must be a percentage from 50 to 99.9999 without a percent sign, such as 99.9"
            );

        var canary = monitoring.Canary ?? new CanarySpec();
        if (DurationText.TryParse(objectives.LatencyP99) >= DurationText.TryParse(canary.Timeout))
            yield return Finding.Invalid(
                ObjectivesPath.Field("latencyP99"),
                Print.Value(objectives.LatencyP99!),
                $"must be less than spec.monitoring.canary.timeout ({canary.Timeout}), because slower probes fail"
            );
        var pauseWindow = DurationText.TryParse(objectives.PauseWindow);
        if (objectives.PauseChanges && pauseWindow < 2 * DurationText.TryParse(canary.Interval))
            yield return Finding.Invalid(
                ObjectivesPath.Field("pauseWindow"),
                Print.Value(objectives.PauseWindow),
                $"must be at least twice spec.monitoring.canary.interval ({canary.Interval})"
            );
    }

    private static IEnumerable<Finding> CheckPatterns(IMonitoredCluster cluster)
    {
        var lag = cluster.Monitoring?.ConsumerLag;
        return
        [
            .. CheckSelection(LagPath.Field("groups"), lag?.Groups),
            .. CheckSelection(LagPath.Field("topics"), lag?.Topics),
        ];
    }

    private static IEnumerable<Finding> CheckSelection(FieldPath path, NameSelection? selection) =>
        [
            .. CheckList(path.Field("include"), selection?.Include),
            .. CheckList(path.Field("exclude"), selection?.Exclude),
        ];

    /// <summary>Before schema validation, the items may be null.</summary>
    private static IEnumerable<Finding> CheckList(FieldPath path, IReadOnlyList<string>? patterns) =>
        from pattern in (patterns ?? []).Index()
        where pattern.Item == ".*" || pattern.Item.AsSpan().ContainsAny("^$[|\\")
        select Finding.FieldRemark(
            path.Index(pattern.Index),
            "is matched literally; * is the only wildcard, and regular expressions are not supported"
        );
}
