using System.Text.Json.Serialization;

namespace GitOpsKafka.Core.Kinds.Clusters;

public enum AuthorizationType
{
    [JsonStringEnumMemberName("simple")]
    Simple,

    [JsonStringEnumMemberName("custom")]
    Custom,

    [JsonStringEnumMemberName("none")]
    None,
}
