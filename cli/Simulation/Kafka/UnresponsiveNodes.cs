namespace GitOpsKafka.Cli.Simulation.Kafka;

/// <summary>
/// Tracks the Kafka nodes on failed machines until Kubernetes marks their pods as not ready. Guarded by the cluster's
/// lock.
/// </summary>
internal sealed class UnresponsiveNodes
{
    /// <summary>
    /// How long Kafka considers a broker alive without a heartbeat. Source: broker.session.timeout.ms.
    /// </summary>
    private static readonly TimeSpan SessionTimeout = TimeSpan.FromSeconds(9);

    private readonly SortedDictionary<int, DateTimeOffset> _since = [];

    public void Add(int id, DateTimeOffset now) => _since.TryAdd(id, now);

    public void Remove(int id) => _since.Remove(id);

    public bool Contains(int id) => _since.ContainsKey(id);

    /// <summary>Returns the nodes whose session has expired, sorted by id.</summary>
    public IEnumerable<int> Expired(DateTimeOffset now) =>
        _since.Where(node => now - node.Value >= SessionTimeout).Select(node => node.Key);

    /// <summary>
    /// Reads a value that only the broker itself can report. The result is unknown if the broker is unresponsive.
    /// </summary>
    public Observed<T> Query<T>(int id, Func<T> read) =>
        Contains(id) ? new Observed<T>.Unknown($"broker {id} did not respond") : new Observed<T>.Known(read());
}
