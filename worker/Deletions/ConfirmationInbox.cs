using GitOpsKafka.Clients.Bus.Delivering;

namespace GitOpsKafka.Worker.Deletions;

/// <summary>
/// Passes the confirmations that arrive as events to the runs that wait for them, and drops all others. Thread-safe.
/// </summary>
/// <param name="assignment">Makes the pump keep reading while a run waits.</param>
internal sealed class ConfirmationInbox(WorkerAssignment assignment)
{
    private readonly ConcurrentDictionary<string, bool> _awaited = new(StringComparer.Ordinal);

    public void Await(string token)
    {
        if (_awaited.TryAdd(token, value: false) && UpdateConfirmation.NeedsEvent(token))
            assignment.BeginEventWait();
    }

    public void Receive(string token) => _awaited.TryUpdate(token, newValue: true, comparisonValue: false);

    public bool HasReceived(string token) => _awaited.GetValueOrDefault(token);

    public void Forget(string token)
    {
        if (_awaited.TryRemove(token, out _) && UpdateConfirmation.NeedsEvent(token))
            assignment.EndEventWait();
    }
}
