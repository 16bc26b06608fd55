namespace GitOpsKafka.Clients.Network;

/// <summary>Connects to pods from outside their Kubernetes cluster. Thread-safe.</summary>
public interface IPortForwarder
{
    /// <summary>Opens a connection through the API server, if the host needs one.</summary>
    /// <returns>Null if the caller must connect directly.</returns>
    /// <exception cref="PortForwardException">The connection failed.</exception>
    Task<Stream?> TryConnectAsync(string host, int port, CancellationToken cancellationToken);

    /// <summary>Opens a direct or forwarded connection, as <see cref="SocketsHttpHandler.ConnectCallback"/>.</summary>
    ValueTask<Stream> ConnectHttpAsync(SocketsHttpConnectionContext context, CancellationToken cancellationToken);
}
