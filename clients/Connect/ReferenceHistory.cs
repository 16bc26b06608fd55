namespace GitOpsKafka.Clients.Connect;

/// <summary>
/// Remembers the connectors of one Connect cluster whose failures may quote a resolved reference. Connect keeps
/// reporting a failure for a while after the reference has been removed from the configuration. Thread-safe.
/// </summary>
internal sealed class ReferenceHistory
{
    private ImmutableHashSet<string> _connectors = [];

    public bool Contains(string connector) => Volatile.Read(ref _connectors).Contains(connector);

    /// <summary>Keeps a connector until it is deleted, or has reached its target state without a reference.</summary>
    /// <param name="views">All connectors of the cluster.</param>
    public void Update(ImmutableSortedDictionary<string, ConnectorView> views) =>
        ImmutableInterlocked.Update(ref _connectors, previous =>
            [
                .. views
                    .Where(entry =>
                        ConnectErrorText.HasReferences(entry.Value.Config)
                        || (previous.Contains(entry.Key) && !entry.Value.IsSettled)
                    )
                    .Select(entry => entry.Key),
            ]
        );
}
