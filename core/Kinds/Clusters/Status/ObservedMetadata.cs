using GitOpsKafka.Core.Kinds.Clusters.Replication;

namespace GitOpsKafka.Core.Kinds.Clusters.Status;

/// <summary>The metadata state that a cluster reports, for use in its status. Null means unknown. Immutable.</summary>
/// <param name="Version">The metadata version, such as <c>4.2-IV1</c>.</param>
/// <param name="QuorumVersion">
/// The level of the feature <c>kraft.version</c>. Voters can change at level 1 and above.
/// </param>
/// <param name="Voters">The node ids of the voters, sorted.</param>
public sealed record ObservedMetadata(string? Version, int? QuorumVersion, ImmutableArray<int>? Voters)
{
    /// <summary>What the brokers reported about the images that they run.</summary>
    public ImmutableArray<ObservedRelease>? Releases { get; init; }

    public ImmutableArray<InternalTopicStatus>? InternalTopics { get; init; }

    /// <summary>The cluster ID, if Kafka generates it. It is queried only while the status has none.</summary>
    public string? ClusterId { get; init; }

    /// <summary>Returns whether the status already reports every known value.</summary>
    public bool IsReportedIn(KafkaClusterStatus? status) =>
        status is not null
        && (ClusterId is null || !string.IsNullOrEmpty(status.ClusterId))
        && (Version is null || Version == status.MetadataVersion)
        && (Releases ?? []).All(release => status.Releases?.Contains(release) == true)
        && (InternalTopics is not { } topics || topics.SequenceEqual(status.InternalTopics ?? []))
        && (QuorumVersion is null || QuorumVersion == status.QuorumVersion)
        && (Voters is not { } voters || (status.Voters is { } reported && voters.SequenceEqual(reported)));
}
