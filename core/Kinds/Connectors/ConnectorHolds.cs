using GitOpsKafka.Core.Kinds.Connect;
using GitOpsKafka.Core.Kinds.Connectors.Rules;

namespace GitOpsKafka.Core.Kinds.Connectors;

/// <summary>Finds what the changes of a connector must wait for. Pure.</summary>
internal static class ConnectorHolds
{
    public static Hold? Find(KafkaConnector connector, Holds holds)
    {
        if (ConnectorKind.Instance.ParentOf(connector) is not { } key || holds.Find(key) is not KafkaConnect connect)
            return null;
        if (holds.OnResource(connect) is { } holdOnWorkers)
            return holdOnWorkers;
        // Stopping a sink is how a user frees its consumer group for the restore.
        if (connector.Spec.State != ConnectorState.Running || ConnectKind.Instance.ParentOf(connect) is not { } cluster)
            return null;
        // Only a sink lists its topics. A pattern or a source connector may use any topic.
        if (!connector.Spec.Config.ContainsKey(SinkTopicRules.TopicsKey))
            return holds.OnAnyTopic(cluster);
        return TopicsOfSink(connector).Select(topic => holds.OnTopic(cluster, topic)).FirstOrDefault(IsHold)
            ?? ConnectKind.Instance.FindHoldOnTopics(connect, holds);
    }

    private static bool IsHold(Hold? hold) => hold is not null;

    private static IEnumerable<string> TopicsOfSink(KafkaConnector connector) =>
        connector
            .Spec.Config.Where(setting => setting.Key is SinkTopicRules.TopicsKey or SinkTopicRules.DeadLetterTopicKey)
            .SelectMany(setting =>
                setting.Value.Text.Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries)
            );
}
