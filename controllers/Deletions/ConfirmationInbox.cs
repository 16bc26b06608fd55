using System.Collections.Concurrent;

namespace GitOpsKafka.Controllers.Deletions;

/// <summary>
/// Passes the confirmations that arrive as events to the runs that wait for them, and drops all others. Thread-safe.
/// </summary>
internal sealed class ConfirmationInbox
{
    private readonly ConcurrentDictionary<string, bool> _awaited = new(StringComparer.Ordinal);

    public void Await(string token) => _awaited[token] = false;

    public void Receive(string token) => _awaited.TryUpdate(token, newValue: true, comparisonValue: false);

    public bool HasReceived(string token) => _awaited.GetValueOrDefault(token);

    public void Forget(string token) => _awaited.TryRemove(token, out _);
}
