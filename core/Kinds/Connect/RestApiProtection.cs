using System.Text.Json.Serialization;

namespace GitOpsKafka.Platform.Kinds.Connect;

public enum RestApiProtection
{
    [JsonStringEnumMemberName("networkPolicy")]
    NetworkPolicy,

    [JsonStringEnumMemberName("none")]
    None,
}
