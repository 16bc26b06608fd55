namespace GitOpsKafka.Core.Contracts;

/// <summary>A failed request to a server, as planning and statuses see it. Immutable.</summary>
public interface IRequestFailure
{
    /// <summary>The operation and its error, without credentials.</summary>
    string Message { get; }

    /// <summary>Whether the server rejected the request, so that repeating it would not help.</summary>
    bool IsRejection { get; }

    /// <summary>The CamelCase reason for a status, or null if the failure has no specific one.</summary>
    string? Reason { get; }

    /// <summary>Why no connection could be used, or null if the server responded.</summary>
    ConnectionFailure? ConnectionFailure { get; }

    /// <summary>A one-word name for the type of server, such as <c>Kafka</c>.</summary>
    string Server { get; }
}
