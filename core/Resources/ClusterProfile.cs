using System.Text.Json.Serialization;

namespace GitOpsKafka.Core.Resources;

/// <summary>
/// The purpose of a cluster, which determines the warnings about the cluster and its topics that become errors.
/// </summary>
public enum ClusterProfile
{
    [JsonStringEnumMemberName("development")]
    Development,

    [JsonStringEnumMemberName("production")]
    Production,
}
