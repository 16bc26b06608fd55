using GitOpsKafka.Core.BackupProtocol;
using GitOpsKafka.Core.Lag;
using GitOpsKafka.Core.Sla;

namespace GitOpsKafka.Core.Kinds.Clusters.Monitoring;

/// <summary>
/// Reads <c>spec.monitoring</c> with its defaults. No method fails on a value that the rules reject. Pure.
/// </summary>
public static class MonitoringExtensions
{
    /// <returns>Null if the canary is disabled.</returns>
    public static CanarySettings? Canary(this IMonitoredCluster cluster)
    {
        if (!cluster.AllowsCanary || cluster.Monitoring?.Canary is not { Enabled: true } canary)
            return null;
        return new CanarySettings(
            MonitoringDuration.CanaryInterval.Read(canary.Interval),
            MonitoringDuration.CanaryTimeout.Read(canary.Timeout)
        );
    }

    /// <returns>Null if the canary is disabled. Without objectives, the result has only the default window.</returns>
    public static Objectives? Objectives(this IMonitoredCluster cluster)
    {
        if (!cluster.AllowsCanary || cluster.Monitoring is not { Canary.Enabled: true } monitoring)
            return null;
        var spec = monitoring.Objectives ?? new ObjectivesSpec();
        return new Objectives(
            (double?)(ParseAvailability(spec.Availability) / 100),
            spec.LatencyP99 is null ? null : MonitoringDuration.Latency.Read(spec.LatencyP99),
            MonitoringDuration.Window.Read(spec.Window),
            spec.PauseChanges
                ? new PausePolicy(spec.PauseBurnRate, MonitoringDuration.PauseWindow.Read(spec.PauseWindow))
                : null
        );
    }

    /// <returns>Null if polling is disabled. It is enabled for a cluster without <c>spec.monitoring</c>.</returns>
    public static LagSettings? ConsumerLag(this IMonitoredCluster cluster)
    {
        var spec = cluster.Monitoring?.ConsumerLag ?? new ConsumerLagSpec();
        if (!spec.Enabled)
            return null;
        return new LagSettings(MonitoringDuration.LagInterval.Read(spec.Interval))
        {
            Groups = spec.Groups ?? new NameSelection(),
            Topics = spec.Topics ?? new NameSelection(),
            MaxSeries = spec.MaxSeries,
        };
    }

    /// <returns>The percentage, or null if the value is absent, not a number, or outside 50 to 99.9999.</returns>
    internal static decimal? ParseAvailability(ConfigValue? value)
    {
        var isNumber = decimal.TryParse(
            value?.Text,
            NumberStyles.AllowDecimalPoint,
            CultureInfo.InvariantCulture,
            out var percent
        );
        return isNumber && percent is >= 50 and <= 99.9999m ? percent : null;
    }
}
