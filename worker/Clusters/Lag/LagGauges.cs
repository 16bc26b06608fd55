namespace GitOpsKafka.Worker.Clusters.Lag;

/// <summary>
/// The gauges of consumer lag. Those that https://github.com/danielqsj/kafka_exporter also has use its names and
/// labels, with the namespace and the cluster in addition.
/// </summary>
internal static class LagGauges
{
    private static readonly string[] ClusterLabels = ["namespace", "cluster"];
    private static readonly string[] StateLabels = [.. ClusterLabels, "state"];
    private static readonly string[] GroupLabels = [.. ClusterLabels, "consumergroup"];
    private static readonly string[] TopicLabels = [.. GroupLabels, "topic"];
    private static readonly string[] PartitionLabels = [.. TopicLabels, "partition"];
    private static readonly string[] LogLabels = [.. ClusterLabels, "topic", "partition"];

    public static GaugeFamily Up { get; } =
        new("gitopskafka_lag_up", "1 if the last poll listed the groups of all brokers, otherwise 0", ClusterLabels);

    public static GaugeFamily ObservedAt { get; } =
        new("gitopskafka_lag_timestamp_seconds", "Unix time of the last poll that reached Kafka", ClusterLabels);

    public static GaugeFamily Groups { get; } =
        new(
            "gitopskafka_lag_groups",
            "Consumer groups by state: all, those whose lag is unknown, those whose totals were dropped, "
                + "and those to which access is denied",
            StateLabels
        );

    public static GaugeFamily Series { get; } =
        new("gitopskafka_lag_series", "Lag series by state: exported, or dropped because of the limit", StateLabels);

    public static GaugeFamily Members { get; } =
        new("kafka_consumergroup_members", "Members of a consumer group", GroupLabels);

    public static GaugeFamily LagSum { get; } =
        new("kafka_consumergroup_lag_sum", "Unread records of a group in a topic", TopicLabels);

    public static GaugeFamily MaxSeconds { get; } =
        new(
            "kafka_consumergroup_lag_max_seconds",
            "Estimated age of the oldest unread record of a group in a topic",
            TopicLabels
        );

    public static GaugeFamily CommittedSum { get; } =
        new(
            "kafka_consumergroup_current_offset_sum",
            "Sum of the committed offsets of a group in a topic",
            TopicLabels
        );

    public static GaugeFamily RetentionMargin { get; } =
        new(
            "kafka_consumergroup_retention_margin_seconds",
            "Time until the oldest unread record is old enough to be deleted, or 0 if unread records were deleted",
            TopicLabels
        );

    public static GaugeFamily Records { get; } =
        new("kafka_consumergroup_lag", "Unread records of a group in a partition", PartitionLabels);

    public static GaugeFamily Seconds { get; } =
        new(
            "kafka_consumergroup_lag_seconds",
            "Estimated age of the oldest unread record of a group in a partition",
            PartitionLabels
        );

    public static GaugeFamily Committed { get; } =
        new("kafka_consumergroup_current_offset", "Committed offset of a group in a partition", PartitionLabels);

    public static GaugeFamily End { get; } =
        new("kafka_topic_partition_current_offset", "End offset of a partition that a group consumes", LogLabels);

    public static GaugeFamily Start { get; } =
        new("kafka_topic_partition_oldest_offset", "Start offset of a partition that a group consumes", LogLabels);

    /// <summary>The gauges in the order of the metrics reference.</summary>
    public static IReadOnlyList<GaugeFamily> All { get; } =
    [
        Up,
        ObservedAt,
        Groups,
        Series,
        Members,
        LagSum,
        MaxSeconds,
        CommittedSum,
        RetentionMargin,
        Records,
        Seconds,
        Committed,
        End,
        Start,
    ];
}
