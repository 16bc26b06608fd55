using GitOpsKafka.Queries.Audit;
using GitOpsKafka.Tests.Simulation.ExternalServices;

namespace GitOpsKafka.Tests.Simulation.Audit;

/// <summary>The base of the tests that read what the audit log says about a simulated platform.</summary>
public abstract class AuditScenario : ServiceScenario
{
    private protected static ResourceKey Cluster { get; } = ResourceKey.Parse("KafkaCluster/streaming/orders");

    private protected static ResourceKey Topic { get; } = ResourceKey.Parse("KafkaTopic/streaming/orders.v1");

    protected static string TopicYaml(ResourceKey key, int retention = 60_000, string spec = "") =>
        Manifest(key, $"clusterRef: {{name: orders}}, partitions: 1, config: {{retention.ms: {retention}}}, {spec}");

    protected static string ConnectorYaml(ResourceKey key, string table, string spec = "") =>
        Manifest(
            key,
            "connectRef: {kind: ExternalKafkaConnect, name: legacy}, class: TableSource, "
                + $"config: {{table: {table}}}, {spec}"
        );

    /// <summary>Commits a file, or its removal if the content is null, and waits for 30 seconds.</summary>
    /// <returns>The SHA of the commit.</returns>
    protected async Task<string> CommitAsAsync(string author, string file, string? content)
    {
        var sha = Platform.PushAs(author, file, content);
        Platform.TriggerReconcile();
        await Platform.WaitAsync(seconds: 30);
        return sha;
    }

    protected Task PatchAsync(ResourceKey key, string patch) =>
        Platform.Environment.Kubernetes.PatchAsync(
            ResourceKinds.ObjectOf(key),
            JsonNode.Parse(patch)!.AsObject(),
            "kubectl-edit",
            default
        );

    /// <summary>Returns the changes of a resource as <c>audit list</c> shows them, oldest first.</summary>
    protected List<ChangeSummary> ChangesOf(ResourceKey key)
    {
        var events = Platform.Environment.Bus.Records.Select(record =>
            ((DecodedEvent.Known)EventCodec.Decode(record.Bytes)).Envelope
        );
        return
        [
            .. AuditLogProjection
                .Of(events.Where(envelope => envelope.Subject == key))
                .Changes.Values.Select(history => new ChangeSummary(history))
                .OrderBy(change => change.Time),
        ];
    }
}
