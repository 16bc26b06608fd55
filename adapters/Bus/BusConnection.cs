using GitOpsKafka.Adapters.Kubernetes;
using GitOpsKafka.Platform.EventClusters;

namespace GitOpsKafka.Adapters.Bus;

/// <summary>
/// The current credentials for the managed event cluster, and the id of its topic. Neither exists when a new
/// installation starts, and both can change while the process runs. Thread-safe.
/// </summary>
public sealed class BusConnection(EventCluster cluster)
{
    private readonly ChangeSignal _changes = new();
    private volatile BusTarget? _current;

    public EventCluster Cluster => cluster;

    /// <summary>Null until the event topic has been reached once.</summary>
    internal BusTarget? Current => _current;

    /// <summary>Replaces the target. Clients of the previous target are stopped.</summary>
    internal void Update(BusTarget target)
    {
        _current = target;
        _changes.Raise();
    }

    /// <summary>Waits for a target, and runs a client until the client ends or the target changes.</summary>
    /// <param name="run">Runs the client. Its token is also canceled when the target changes.</param>
    internal async Task RunAsync(Func<BusTarget, CancellationToken, Task> run, CancellationToken cancellationToken)
    {
        var version = await _changes.WaitAsync(0, cancellationToken);
        using var session = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        var watching = CancelOnChangeAsync(version, session);
        try
        {
            await run(_current!, session.Token);
        }
        catch (OperationCanceledException) when (session.IsCancellationRequested)
        {
            // Only a stopping process is reported. After a change of the target, the caller connects again.
            cancellationToken.ThrowIfCancellationRequested();
        }
        finally
        {
            await session.CancelAsync();
            await watching.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    private async Task CancelOnChangeAsync(long version, CancellationTokenSource session)
    {
        await _changes.WaitAsync(version, session.Token);
        await session.CancelAsync();
    }
}

/// <summary>An event topic and the means to reach it. Immutable.</summary>
/// <param name="TopicId">The id that Kafka generated when it created the topic.</param>
internal sealed record BusTarget(BusEndpoint Endpoint, string TopicId);
