using System.Text.Json.Serialization;

namespace GitOpsKafka.Core.Resources;

/// <summary>The mechanism with which clients authenticate.</summary>
public enum ListenerAuthenticationType
{
    /// <summary>A client certificate that the clients CA issued. Its common name is the principal.</summary>
    [JsonStringEnumMemberName("mtls")]
    Mtls,

    /// <summary>A user name and password. Only a salted hash of the password is stored and sent (RFC 5802).</summary>
    [JsonStringEnumMemberName("scram-sha-512")]
    ScramSha512,

    /// <summary>A signed access token from an identity provider (RFC 7628). GitOpsKafka issues no tokens.</summary>
    [JsonStringEnumMemberName("oauth")]
    OAuth,

    /// <summary>Any mechanism that the listener's own settings configure. GitOpsKafka issues no credentials.</summary>
    [JsonStringEnumMemberName("custom")]
    Custom,

    /// <summary>Clients are anonymous. Only a listener can have this type.</summary>
    [JsonStringEnumMemberName("none")]
    None,
}
