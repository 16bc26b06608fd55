using System.Collections.Frozen;
using Confluent.Kafka;
using GitOpsKafka.Clients.Kafka.Protocol;

namespace GitOpsKafka.Clients.Kafka.Calls;

/// <summary>
/// Classifies Kafka's error codes and converts them to exceptions. Thread-safe. Source:
/// https://kafka.apache.org/protocol#protocol_error_codes. Negative codes belong to librdkafka (rdkafka.h).
/// </summary>
internal static class KafkaErrors
{
    /// <summary>The broker does not exist.</summary>
    public const ErrorCode BrokerIdNotRegistered = (ErrorCode)102;

    public const ErrorCode DuplicateVoter = (ErrorCode)126;
    public const ErrorCode VoterNotFound = (ErrorCode)127;

    private const ErrorCode InconsistentClusterId = (ErrorCode)104;

    /// <summary>The names of the error codes that Confluent's client does not define.</summary>
    private static readonly FrozenDictionary<ErrorCode, string> ExtraErrorNames = new Dictionary<ErrorCode, string>
    {
        [BrokerIdNotRegistered] = nameof(BrokerIdNotRegistered),
        [InconsistentClusterId] = nameof(InconsistentClusterId),
        [(ErrorCode)125] = "InvalidVoterKey",
        [DuplicateVoter] = nameof(DuplicateVoter),
        [VoterNotFound] = nameof(VoterNotFound),
    }.ToFrozenDictionary();

    /// <summary>
    /// The errors after which the same request can never succeed. Every other error is retried. These errors are
    /// omitted on purpose, because the cluster may change: InvalidReplicationFactor (more brokers may join),
    /// TopicAlreadyExists and UnknownTopicOrPart (another client was faster, so the state must be observed again),
    /// InvalidUpdateVersion (nodes may still be upgraded) and authentication failures (credentials may be in rotation).
    /// </summary>
    private static readonly FrozenSet<ErrorCode> Rejections = new[]
    {
        ErrorCode.TopicException,
        ErrorCode.InvalidPartitions,
        ErrorCode.InvalidReplicaAssignment,
        ErrorCode.InvalidConfig,
        ErrorCode.InvalidRequest,
        ErrorCode.PolicyViolation,
        ErrorCode.UnacceptableCredential,
        ErrorCode.UnsupportedVersion,
        InconsistentClusterId,
        ErrorCode.TopicDeletionDisabled,
        ErrorCode.TopicAuthorizationFailed,
        ErrorCode.ClusterAuthorizationFailed,
        ErrorCode.Local_InvalidArg,
        ErrorCode.Local_UnsupportedFeature,
        ErrorCode.Local_NotImplemented,
    }.ToFrozenSet();

    public static bool IsRejection(ErrorCode code) => Rejections.Contains(code);

    /// <summary>
    /// Returns whether the broker reported that the topic does not exist. Local_UnknownTopic does not count, because
    /// librdkafka infers it from its cache.
    /// </summary>
    public static bool IsNoSuchTopic(Error error) => error.Code == ErrorCode.UnknownTopicOrPart;

    /// <summary>Converts a Kafka error to an exception.</summary>
    /// <param name="operation">The operation that failed, such as <c>create topic orders</c>.</param>
    public static ServerApiException ToException(string operation, Error error) =>
        new(IsRejection(error.Code), Describe(operation, error.Code, error.Reason))
        {
            Code = (int)error.Code,
            Operation = operation,
        };

    /// <summary>Throws if an error code in a response is not 0.</summary>
    /// <param name="code">The error code from the response.</param>
    /// <param name="message">
    /// The broker's message. If it is missing, the standard description of the code is used.
    /// </param>
    /// <exception cref="ServerApiException">The code is an error.</exception>
    /// <exception cref="NotControllerException">The request must be sent to another broker.</exception>
    public static void ThrowIfError(string operation, short code, string? message = null)
    {
        if ((ErrorCode)code == ErrorCode.NotController)
            throw new NotControllerException();
        if (code != 0)
            throw ToException(operation, new Error((ErrorCode)code, message ?? ""));
    }

    /// <summary>Formats an error as a single line for users.</summary>
    /// <inheritdoc cref="ThrowIfError"/>
    public static string Describe(string operation, ErrorCode code, string? message) =>
        $"{operation}: {ExtraErrorNames.GetValueOrDefault(code) ?? code.ToString()}: "
        + $"{(string.IsNullOrEmpty(message) ? new Error(code).Reason : message)}";
}
