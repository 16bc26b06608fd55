using GitOpsKafka.Core.Kinds.Clusters.Rendering;

namespace GitOpsKafka.Core.Kinds.Clusters.Status.Checks;

/// <summary>
/// Checks that the log directories of the brokers are online and have enough free space. It ignores brokers that are
/// down, because other conditions report them. Pure.
/// </summary>
internal static class DiskCheck
{
    public const string Type = "DiskHealthy";

    public static CheckResult Evaluate(
        ClusterIdentity identity,
        ImmutableSortedDictionary<int, Observed<ImmutableArray<LogDirView>>> logDirs,
        HealthThresholds thresholds
    )
    {
        var directories = (
            from broker in logDirs
            where broker.Value is Observed<ImmutableArray<LogDirView>>.Known
            from directory in ((Observed<ImmutableArray<LogDirView>>.Known)broker.Value).Value
            select (Pod: identity.PodOf(broker.Key), Directory: directory)
        ).ToList();
        if (directories.Where(entry => entry.Directory.IsOffline).ToList() is { Count: > 0 } offline)
            return CheckResult.Unhealthy(
                Type,
                "LogDirOffline",
                "log directories are offline: "
                    + $"{string.Join(", ", offline.Select(entry => $"{entry.Pod} {entry.Directory.Path}"))}"
            );
        if (
            directories.Where(entry => entry.Directory.UsedRatio >= thresholds.MaxDiskUsage).ToList() is
            { Count: > 0 } nearlyFull
        )
            return CheckResult.Unhealthy(
                Type,
                "DiskNearlyFull",
                $"disk usage is {thresholds.MaxDiskUsage:P0} or more: "
                    + $"{string.Join(", ", nearlyFull.Select(entry => $"{entry.Pod} {entry.Directory.Path} {entry.Directory.UsedRatio:P0}"))}"
            );
        var unresponsive = logDirs
            .Where(broker => broker.Value is Observed<ImmutableArray<LogDirView>>.Unknown)
            .Select(broker => identity.PodOf(broker.Key))
            .ToList();
        return unresponsive.Count > 0
            ? CheckResult.Unknown(
                Type,
                "LogDirsUnknown",
                $"brokers did not report their log directories: {string.Join(", ", unresponsive)}"
            )
            : CheckResult.Healthy(
                Type,
                "DiskSpaceLeft",
                $"disk usage is below {thresholds.MaxDiskUsage:P0} on all brokers"
            );
    }
}
