using System.Text.Json.Serialization;

namespace GitOpsKafka.Core.Kinds.Connect;

public enum RestApiProtection
{
    [JsonStringEnumMemberName("networkPolicy")]
    NetworkPolicy,

    [JsonStringEnumMemberName("none")]
    None,
}
