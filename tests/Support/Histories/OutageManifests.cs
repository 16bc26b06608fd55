namespace GitOpsKafka.Tests.Support.Histories;

/// <summary>
/// The manifests of an outage history, by path. The changed state creates, updates and deletes resources.
/// </summary>
internal static class OutageManifests
{
    private const string Orders = "clusterRef: {name: orders}";
    private const string Storage = "storage: {volumes: [{id: 0, size: 10Gi}]}";

    /// <summary>A cluster that no outage affects. It is always in Git, so that no revision is empty.</summary>
    public static ImmutableSortedDictionary<string, string> Bystander { get; } =
        Files([
            Manifest(
                "KafkaCluster",
                "audit",
                $"version: 4.2.1, brokers: {{replicas: 1, {Storage}}}, allowDataLoss: true, {OpenCluster.Fields}"
            ),
        ]);

    /// <summary>A topic of the cluster in <see cref="Bystander"/>.</summary>
    public static KeyValuePair<string, string> BystanderTopic { get; } =
        Manifest("KafkaTopic", "logins", "clusterRef: {name: audit}, partitions: 1, replicationFactor: 1");

    public static ImmutableSortedDictionary<string, string> Before() =>
        Files([
            Cluster(retentionMs: 86_400_000),
            Topic("payments", partitions: 1),
            Topic("invoices", partitions: 1),
            User("checkout", requestPercentage: 10),
            User("billing", requestPercentage: 10),
            Manifest("SchemaRegistry", "shop", $"{Orders}, replicas: 1"),
            Schema("payments-value", "first"),
            Schema("invoices-value", "first"),
            Manifest("KafkaConnect", "shop", $"{Orders}, replicas: 1"),
            Connector("payments", "first"),
            Connector("invoices", "first"),
            Manifest("RestProxy", "partners", $"{Orders}, replicas: 1"),
        ]);

    public static ImmutableSortedDictionary<string, string> After(int extraTopics) =>
        Files([
            Cluster(retentionMs: 172_800_000),
            Topic("payments", partitions: 3),
            Topic("returns", partitions: 1),
            User("checkout", requestPercentage: 20),
            User("support", requestPercentage: 10),
            Manifest("SchemaRegistry", "shop", $"{Orders}, replicas: 1, compatibility: FULL"),
            Schema("payments-value", "second"),
            Schema("returns-value", "first"),
            Manifest("KafkaConnect", "shop", $"{Orders}, replicas: 2"),
            Connector("payments", "second"),
            // A source would count as the replacement of the removed one, which needs an approval.
            Manifest(
                "KafkaConnector",
                "returns",
                "connectRef: {name: shop}, class: FileStreamSink, config: {file: /data/first, topics: returns}"
            ),
            Manifest("RestProxy", "partners", $"{Orders}, replicas: 2"),
            .. Enumerable.Range(0, extraTopics).Select(number => Topic($"tenant-{number}", partitions: 1)),
        ]);

    private static KeyValuePair<string, string> Cluster(int retentionMs) =>
        Manifest(
            "KafkaCluster",
            "orders",
            $"version: 4.2.1, brokers: {{replicas: 1, {Storage}}}, rolling: {{deadlinePerNode: 2m}}, "
                + $"config: {{log.retention.ms: {retentionMs}}}, allowDataLoss: true, {OpenCluster.Fields}"
        );

    private static KeyValuePair<string, string> Topic(string name, int partitions) =>
        Manifest("KafkaTopic", name, $"{Orders}, partitions: {partitions}, replicationFactor: 1");

    private static KeyValuePair<string, string> User(string name, int requestPercentage) =>
        Manifest("KafkaUser", name, $"{Orders}, quotas: {{requestPercentage: {requestPercentage}}}");

    private static KeyValuePair<string, string> Schema(string name, string doc) =>
        Manifest(
            "Schema",
            name,
            $$"""schemaRegistryRef: {name: shop}, schema: '{"type": "string", "doc": "{{doc}}"}'"""
        );

    private static KeyValuePair<string, string> Connector(string name, string file) =>
        Manifest(
            "KafkaConnector",
            name,
            $"connectRef: {{name: shop}}, class: FileStreamSource, config: {{file: /data/{file}, topic: {name}}}"
        );

    private static KeyValuePair<string, string> Manifest(string kind, string name, string spec) =>
        new($"{kind}/{name}.yaml", $"{PlatformManifests.Header(kind, name)}  {{{spec}}}\n");

    private static ImmutableSortedDictionary<string, string> Files(IEnumerable<KeyValuePair<string, string>> files) =>
        files.ToImmutableSortedDictionary(StringComparer.Ordinal);
}
