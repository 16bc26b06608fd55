using System.Text.Json.Serialization;

namespace GitOpsKafka.Platform.Observation;

public enum ConnectorState
{
    [JsonStringEnumMemberName("running")]
    Running,

    [JsonStringEnumMemberName("paused")]
    Paused,

    [JsonStringEnumMemberName("stopped")]
    Stopped,
}
