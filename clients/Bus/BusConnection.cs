using GitOpsKafka.Clients.Kubernetes.Watching;
using GitOpsKafka.Core.EventClusters;

namespace GitOpsKafka.Clients.Bus;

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
        await ClientSession.RunAsync(
            token => run(_current!, token),
            token => _changes.WaitAsync(version, token),
            cancellationToken
        );
    }
}

/// <summary>An event topic and the means to reach it. Immutable.</summary>
/// <param name="TopicId">The id that Kafka generated when it created the topic.</param>
internal sealed record BusTarget(BusEndpoint Endpoint, string TopicId);
