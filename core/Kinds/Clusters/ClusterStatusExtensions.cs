using GitOpsKafka.Core.Kinds.Clusters.Replication;

namespace GitOpsKafka.Core.Kinds.Clusters;

/// <summary>Reads single fields of a live <see cref="KafkaClusterStatus"/>.</summary>
public static class ClusterStatusExtensions
{
    extension(LiveStatus status)
    {
        public string? ClusterId => status.Text("clusterId");

        public string? MetadataVersion => status.Text("metadataVersion");

        public int? QuorumVersion => status.Number("quorumVersion");

        public int[]? Voters => status.Read<int[]>("voters");

        public List<InternalTopicStatus> InternalTopics =>
            status.Read<List<InternalTopicStatus>>("internalTopics") ?? [];
    }
}
