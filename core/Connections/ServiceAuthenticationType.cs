using System.Text.Json.Serialization;

namespace GitOpsKafka.Core.Connections;

/// <summary>The scheme with which GitOpsKafka authenticates to a REST API that it does not run.</summary>
public enum ServiceAuthenticationType
{
    [JsonStringEnumMemberName("basic")]
    Basic,

    /// <summary>A bearer token from a Secret.</summary>
    [JsonStringEnumMemberName("bearer")]
    Bearer,

    /// <summary>A bearer token from the client credentials grant.</summary>
    [JsonStringEnumMemberName("oauth")]
    OAuth,
}
