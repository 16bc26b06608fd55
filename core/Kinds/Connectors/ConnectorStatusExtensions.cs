namespace GitOpsKafka.Core.Kinds.Connectors;

/// <summary>Reads single fields of a live <see cref="KafkaConnectorStatus"/>.</summary>
public static class ConnectorStatusExtensions
{
    extension(LiveStatus status)
    {
        public string? ConnectorState => status.Text("state");
    }
}
