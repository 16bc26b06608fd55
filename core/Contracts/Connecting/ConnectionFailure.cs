namespace GitOpsKafka.Core.Contracts.Connecting;

/// <summary>Why a connection to Kafka failed. The names are suitable as the reasons of conditions.</summary>
public enum ConnectionFailure
{
    /// <summary>The host name does not resolve, the connection was refused, or the broker did not respond.</summary>
    BrokerUnreachable,

    /// <summary>The broker's certificate is expired, has another host name, or has an untrusted issuer.</summary>
    CertificateUntrusted,

    /// <summary>The broker rejected the password, the token or the client certificate.</summary>
    AuthenticationFailed,

    /// <summary>The listener and the client disagree about TLS, about SASL or about the SASL mechanism.</summary>
    ProtocolMismatch,

    /// <summary>A Secret, one of its keys or a file does not exist or cannot be read.</summary>
    SecretNotFound,

    /// <summary>A setting, certificate or key is malformed.</summary>
    InvalidConnection,

    /// <summary>The token endpoint or the source of AWS credentials did not provide a token.</summary>
    TokenRequestFailed,

    /// <summary>The resource asks for the pod's cloud identity, and the administrator has not allowed that.</summary>
    AmbientIdentityNotAllowed,
}
