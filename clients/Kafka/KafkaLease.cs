namespace GitOpsKafka.Clients.Kafka;

/// <summary>
/// Counts the calls that use a client, and disposes of the client when it is retired and its last call has ended.
/// Thread-safe.
/// </summary>
internal sealed class KafkaLease(IKafkaAdmin admin)
{
    private readonly Lock _gate = new();
    private int _activeCalls;
    private bool _isRetired;

    public IKafkaAdmin Admin => admin;

    public void Acquire()
    {
        lock (_gate)
            _activeCalls++;
    }

    public void Release()
    {
        lock (_gate)
        {
            _activeCalls--;
            DisposeIfUnused();
        }
    }

    /// <summary>Marks the client as replaced. No call may acquire it afterward.</summary>
    public void Retire()
    {
        lock (_gate)
        {
            _isRetired = true;
            DisposeIfUnused();
        }
    }

    private void DisposeIfUnused()
    {
        if (_isRetired && _activeCalls == 0)
            (admin as IDisposable)?.Dispose();
    }
}
