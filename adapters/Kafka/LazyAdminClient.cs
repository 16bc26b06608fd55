using Confluent.Kafka;

namespace GitOpsKafka.Adapters.Kafka;

/// <summary>
/// Creates Confluent's admin client on first use, and owns it. A failed creation is repeated on the next use.
/// Thread-safe.
/// </summary>
internal sealed class LazyAdminClient(Func<IAdminClient> create) : IDisposable
{
    private readonly Lock _gate = new();
    private IAdminClient? _client;
    private bool _isDisposed;

    public IAdminClient Get()
    {
        lock (_gate)
        {
            ObjectDisposedException.ThrowIf(_isDisposed, this);
            return _client ??= create();
        }
    }

    public void Dispose()
    {
        lock (_gate)
        {
            _isDisposed = true;
            _client?.Dispose();
        }
    }
}
