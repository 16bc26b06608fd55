using GitOpsKafka.Core.Kinds.Connectors;

namespace GitOpsKafka.Core.Kinds.Mirrors;

/// <summary>
/// Describes the two connectors of a mirror as KafkaConnector values, so that the code for connectors plans, writes
/// and restarts them. These values have the key of the mirror, and are never stored. Pure.
/// </summary>
public static class MirrorConnectors
{
    /// <summary>Returns the name of the connector that copies records.</summary>
    public static string SourceNameOf(string mirror) => $"{mirror}.mirror-source";

    /// <summary>Returns the names of both connectors in Kafka Connect.</summary>
    public static ImmutableArray<string> NamesOf(string mirror) => [SourceNameOf(mirror), CheckpointNameOf(mirror)];

    /// <summary>Returns the source connector and the checkpoint connector, in that order.</summary>
    public static ImmutableArray<KafkaConnector> Of(KafkaMirror mirror, MirrorConnection connection)
    {
        var template = Unconfigured(mirror);
        var source = template.Spec with
        {
            ConnectorName = SourceNameOf(mirror.Metadata.Name),
            Class = "org.apache.kafka.connect.mirror.MirrorSourceConnector",
            TasksMax = mirror.Spec.TasksMax,
            Config = MirrorSettings.ForSource(mirror, connection),
        };
        var checkpoints = template.Spec with
        {
            ConnectorName = CheckpointNameOf(mirror.Metadata.Name),
            Class = "org.apache.kafka.connect.mirror.MirrorCheckpointConnector",
            Config = MirrorSettings.ForCheckpoints(mirror, connection),
        };
        return [template with { Spec = source }, template with { Spec = checkpoints }];
    }

    /// <summary>Returns whether Kafka Connect has the desired configuration and state of each connector.</summary>
    public static bool AreApplied(
        ImmutableArray<KafkaConnector> connectors,
        ImmutableSortedDictionary<string, ConnectorView> views
    ) =>
        connectors.All(connector =>
            views.TryGetValue(connector.ConnectorName, out var view) && ConnectorConfig.IsApplied(connector, view)
        );

    /// <summary>Returns the fields that both connectors share.</summary>
    internal static KafkaConnector Unconfigured(KafkaMirror mirror) =>
        new()
        {
            Kind = KafkaMirror.KindName,
            Metadata = mirror.Metadata,
            Spec = new KafkaConnectorSpec
            {
                ConnectRef = new ConnectRef { Name = mirror.Spec.ConnectRef.Name },
                State = mirror.Spec.State,
                AutoRestart = new AutoRestart(),
            },
            Status = new KafkaConnectorStatus { Restarts = mirror.Status?.Restarts ?? 0 },
        };

    private static string CheckpointNameOf(string mirror) => $"{mirror}.mirror-checkpoint";
}
