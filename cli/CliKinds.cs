using GitOpsKafka.Platform.Kinds.Clusters;
using GitOpsKafka.Platform.Kinds.Sources;

namespace GitOpsKafka.Cli;

/// <summary>
/// Registers the kinds that flags imply when the user gives only a name. A new kind needs no entry here.
/// </summary>
internal static class CliKinds
{
    /// <summary>The kind of <c>--kafka-bootstrap NAMESPACE/NAME=HOST:PORT</c>.</summary>
    public const string Cluster = KafkaCluster.KindName;

    /// <summary>The kind of <c>--source NAME</c>.</summary>
    public const string Source = GitSource.KindName;
}
