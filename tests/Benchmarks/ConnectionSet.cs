namespace GitOpsKafka.Benchmarks;

/// <summary>A set of connections to one server that are opened and closed together.</summary>
internal sealed class ConnectionSet : IDisposable
{
    private readonly List<ReviewConnection> _all = [];

    private ConnectionSet(AdmissionServer server) => Server = server;

    public AdmissionServer Server { get; }

    public IReadOnlyList<ReviewConnection> All => _all;

    public static ConnectionSet Open(AdmissionServer server, byte[] review, int count)
    {
        var connections = new ConnectionSet(server);
        while (connections._all.Count < count)
            connections._all.Add(server.Connect(review));
        return connections;
    }

    public void Dispose()
    {
        foreach (var connection in _all)
            connection.Dispose();
    }
}
