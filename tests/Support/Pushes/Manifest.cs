namespace GitOpsKafka.Tests.Support.Pushes;

/// <summary>A file that declares one topic, user, subject or connector, or all their servers. Immutable.</summary>
/// <param name="Name">The name in the server, which never changes. It is unique across the kinds.</param>
/// <param name="Source">One of <see cref="Snapshot.Sources"/>.</param>
internal sealed record Manifest(string Kind, string Name, string Source)
{
    public const string Servers = "Servers";
    public const string Topic = "KafkaTopic";
    public const string User = "KafkaUser";
    public const string Subject = "Schema";
    public const string Connector = "KafkaConnector";

    /// <summary>
    /// Whether every head has the manifest in the same source. Without any manifest, a source would delete nothing.
    /// </summary>
    public bool IsPinned { get; init; }

    /// <summary>The folder below that of the source, with a trailing slash.</summary>
    public string Folder { get; init; } = "";

    /// <summary>The end of the resource's name.</summary>
    public string Suffix { get; init; } = "";

    public Defect Defect { get; init; }

    public string ResourceName => Name + Suffix;

    public string FileName => $"{Folder}{ResourceName}.yaml";

    /// <param name="servers">The valid content of the file that declares the servers.</param>
    public string ToYaml(string @namespace, string servers)
    {
        var violation = Defect == Defect.RuleViolation ? $", {FindRuleViolation()}" : "";
        var yaml =
            Kind == Servers
                ? servers
                : $$"""
                    apiVersion: gitopskafka.io/v1alpha1
                    kind: {{Kind}}
                    metadata: {name: {{ResourceName}}, namespace: {{@namespace}} }
                    spec: { {{FindSpec()}}{{violation}} }

                    """;
        return Defect switch
        {
            Defect.SyntaxError => yaml + "  - [unclosed\n",
            Defect.SchemaError => yaml + "spce: {}\n",
            _ => yaml,
        };
    }

    public override string ToString() => $"{Source}/{FileName}{(Defect == Defect.None ? "" : $" ({Defect})")}";

    private string FindSpec() =>
        Kind switch
        {
            Topic => $"clusterRef: {{name: orders}}, topicName: {Name}, partitions: 1, replicationFactor: 1",
            User => $"clusterRef: {{name: orders}}, userName: {Name}, authentication: {{type: scram-sha-512}}, "
                + "acls: [{resource: {type: topic, name: carts}, operations: [Write]}]",
            Subject => $"schemaRegistryRef: {{kind: ExternalSchemaRegistry, name: legacy}}, subject: {Name}, "
                + """schema: '{"type":"string"}'""",
            _ => $"connectRef: {{kind: ExternalKafkaConnect, name: legacy}}, connectorName: {Name}, class: TableSource",
        };

    private string FindRuleViolation() =>
        Kind switch
        {
            Topic => "config: {retention.ms: soon}",
            User => "quotas: {producerByteRate: -1}",
            Subject => "mode: READONLY",
            _ => "config: {name: other}",
        };
}
