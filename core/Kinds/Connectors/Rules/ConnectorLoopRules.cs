using GitOpsKafka.Core.Kinds.Connect.Rules;
using GitOpsKafka.Core.Rules.KafkaSettings;

namespace GitOpsKafka.Core.Kinds.Connectors.Rules;

/// <summary>
/// CT-10: warns about connectors that form a loop. A source and a sink on the same topic are a normal pipeline. They
/// form a loop only if they also use the same external system.
/// </summary>
internal static class ConnectorLoopRules
{
    /// <summary>
    /// The keys that identify the external system in the JDBC, MongoDB, file, Amazon S3 and Google Cloud Storage
    /// connectors.
    /// </summary>
    private static readonly string[] ExternalSystemKeys =
    [
        "connection.url",
        "connection.uri",
        "file",
        "s3.bucket.name",
        "gcs.bucket.name",
    ];

    /// <summary>The keys that name topics in sinks, in sources and in query-based sources.</summary>
    private static readonly string[] TopicKeys = ["topics", "topic", "kafka.topic", "topic.prefix"];

    public static IEnumerable<Rule> All { get; } =
    [
        Rule.State<KafkaConnector>(
            "CT-10",
            Severity.Warn,
            "A source and a sink do not form a loop",
            "If both use the same topic and the same external system, records circulate until the disks are full.",
            CheckNoLoop
        ),
    ];

    private static IEnumerable<Finding> CheckNoLoop(KafkaConnector connector, RuleInput input) =>
        ExternalSystemKeys
            .Where(systemKey => connector.Settings().IsSet(systemKey))
            .SelectMany(systemKey =>
                input
                    .Related.ActiveSiblings(connector)
                    .Select(other => FindLoop(connector, other, systemKey, input.Related))
            )
            .OfType<Finding>();

    private static Finding? FindLoop(
        KafkaConnector connector,
        KafkaConnector other,
        string systemKey,
        IRelatedResources related
    ) =>
        other.Settings().Text(systemKey) == connector.Settings().Text(systemKey)
        && TopicsOf(connector).Intersect(TopicsOf(other), StringComparer.Ordinal).FirstOrDefault() is { } topic
        && ShareCluster(connector, other, related)
        && DescribeSourceAndSink(connector, other, related) is { } pair
            ? Finding.Remark(
                Settings.Path(systemKey),
                $"{pair} both use topic {Print.Value(topic)} and the same {systemKey}, so records would loop"
            )
            : null;

    /// <summary>
    /// Names the two connectors for a message. Returns null unless one is a source and the other is a sink.
    /// </summary>
    private static string? DescribeSourceAndSink(
        KafkaConnector connector,
        KafkaConnector other,
        IRelatedResources related
    ) =>
        connector.IsSource(related) && other.IsSink(related)
            ? $"source {Print.Value(connector.Metadata.Name)} and sink {Print.Value(other.Metadata.Name)}"
        : connector.IsSink(related) && other.IsSource(related)
            ? $"source {Print.Value(other.Metadata.Name)} and sink {Print.Value(connector.Metadata.Name)}"
        : null;

    private static IEnumerable<string> TopicsOf(KafkaConnector connector) =>
        TopicKeys.SelectMany(name => connector.Settings().Items(name) ?? []);

    private static bool ShareCluster(KafkaConnector left, KafkaConnector right, IRelatedResources related) =>
        left.HasSameParentAs(right)
        || (
            related.ConnectOf(left) is { } first
            && related.ConnectOf(right) is { } second
            && ConnectRelatedResources.ShareCluster(first, second)
        );
}
