using GitOpsKafka.Core.Balancing;

namespace GitOpsKafka.Core.Kinds.Clusters.Volumes;

/// <summary>What one broker must still move off its retiring volumes. Immutable.</summary>
public sealed record VolumeDrain(int Broker, string Pod)
{
    /// <summary>Null if the broker has not reported its log directories.</summary>
    public LogDirPlan? Plan { get; init; }

    /// <summary>Whether the broker may have a log directory on one of the volumes, even an empty one.</summary>
    public bool IsInUse { get; init; } = true;

    /// <summary>A directory whose contents are unknown because it has failed; null if there is none.</summary>
    public string? OfflineDirectory { get; init; }

    public string DescribeShortage() =>
        $"{ByteSize.Format(Plan!.BytesWithoutRoom)} of the replicas of {Pod}, because a tenth of each volume must stay "
        + "free; commit a larger size or another volume";
}
