using System.Text.Json.Serialization;

namespace GitOpsKafka.Core.Observation.Connectors;

public enum ConnectorState
{
    [JsonStringEnumMemberName("running")]
    Running,

    [JsonStringEnumMemberName("paused")]
    Paused,

    [JsonStringEnumMemberName("stopped")]
    Stopped,
}
