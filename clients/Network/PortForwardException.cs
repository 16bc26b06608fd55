namespace GitOpsKafka.Clients.Network;

/// <summary>
/// Thrown when a connection through the API server fails. It is an I/O error, so clients handle it like the failure of
/// a direct connection.
/// </summary>
public sealed class PortForwardException(string message, Exception? inner = null) : IOException(message, inner)
{
    /// <summary>Whether the user lacks an RBAC permission. The message then includes the remedy.</summary>
    public bool IsForbidden { get; init; }
}
