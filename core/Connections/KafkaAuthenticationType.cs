using System.Text.Json.Serialization;

namespace GitOpsKafka.Core.Connections;

/// <summary>The mechanism with which GitOpsKafka authenticates to a Kafka cluster that it does not run.</summary>
public enum KafkaAuthenticationType
{
    [JsonStringEnumMemberName("mtls")]
    Mtls,

    [JsonStringEnumMemberName("plain")]
    Plain,

    [JsonStringEnumMemberName("scram-sha-256")]
    ScramSha256,

    [JsonStringEnumMemberName("scram-sha-512")]
    ScramSha512,

    /// <summary>SASL OAUTHBEARER with a token from the client credentials grant.</summary>
    [JsonStringEnumMemberName("oauth")]
    OAuth,

    /// <summary>SASL OAUTHBEARER with a token that is signed with AWS credentials.</summary>
    [JsonStringEnumMemberName("aws-msk-iam")]
    AwsMskIam,
}
