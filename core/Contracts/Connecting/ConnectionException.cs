namespace GitOpsKafka.Core.Contracts.Connecting;

/// <summary>
/// Thrown when a connection to Kafka cannot be resolved or opened. The message contains no credentials.
/// </summary>
public sealed class ConnectionException(ConnectionFailure failure, string message, Exception? inner = null)
    : Exception(message, inner)
{
    public ConnectionFailure Failure => failure;

    /// <summary>Returns the failure of the exception or of its nearest cause that has one, or null.</summary>
    public static ConnectionFailure? FailureOf(Exception? exception) =>
        exception switch
        {
            null => null,
            ConnectionException connection => connection.Failure,
            _ => FailureOf(exception.InnerException),
        };
}
