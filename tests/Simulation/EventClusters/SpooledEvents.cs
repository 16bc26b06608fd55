using GitOpsKafka.Clients.Bus;
using GitOpsKafka.Core.EventClusters;
using GitOpsKafka.Tests.Support.Histories;

namespace GitOpsKafka.Tests.Simulation.EventClusters;

/// <summary>
/// Simulates the spools of all processes. An event reaches the simulated event topic, and with it the workers, only
/// while the event cluster runs and has its topic and the credentials of the processes.
/// </summary>
internal sealed class SpooledEvents(SimulationEnvironment environment, EventCluster cluster)
{
    private readonly Dictionary<string, ChainHead> _heads = new(StringComparer.Ordinal);
    private readonly List<SealedEvent> _pending = [];
    private readonly List<AuditLogRecord> _topic = [];

    /// <summary>Whether the spools accept only the events for which they have a reserve.</summary>
    public bool IsFull { get; set; }

    /// <summary>All events, including those that are still in a spool.</summary>
    public List<PlatformEvent> Published { get; } = [];

    public IEventPublisher For(string producer) => new Publisher(this, producer);

    /// <summary>Verifies that the event topic has every event that was published.</summary>
    public AuditLogReport Verify() => AuditLogVerifier.Verify(_topic, [.. _heads.Values]);

    public async Task RunAsync(CancellationToken cancellationToken)
    {
        while (!cancellationToken.IsCancellationRequested)
        {
            if (_pending.Count > 0 && await IsAvailableAsync())
                await DrainAsync();
            await Task.Delay(TimeSpan.FromSeconds(1), environment.Clock, CancellationToken.None);
        }
    }

    private async Task<bool> IsAvailableAsync()
    {
        if (await EventClusterAccess.FindWriterAsync(environment.Kubernetes, cluster.Namespace, default) is null)
            return false;
        var pods = environment.Kubernetes.Store.List(ResourceType.Pods, cluster.Namespace).Items;
        if (pods.Count(pod => pod.IsConditionTrue("Ready") && !pod.IsTerminating) < 2)
            return false;
        try
        {
            var admin = environment.Kafka.For(cluster.Defaults[0].Key);
            return !(await admin.DescribeTopicsAsync([new BusOptions().Topic], default)).IsEmpty;
        }
        catch (ServerApiException)
        {
            return false;
        }
    }

    private Task DrainAsync()
    {
        var events = _pending.ConvertAll(link => link.Envelope.Data);
        foreach (var link in _pending)
            _topic.Add(
                new AuditLogRecord(0, _topic.Count, link.Envelope.Subject.ToString(), link.Bytes, link.Envelope.Time)
            );
        _pending.Clear();
        IsFull = false;
        return environment.EventLog.PublishAsync(events, CancellationToken.None);
    }

    private void Append(string producer, IReadOnlyList<PlatformEvent> events)
    {
        if (IsFull && !events.All(data => cluster.Contains(data.About)))
            throw new SpoolException("the spool is full") { IsFull = true };
        foreach (var data in events)
        {
            var head = _heads.GetValueOrDefault(producer) ?? ChainHead.Start(producer);
            var link = EventChain.Seal(data, environment.Clock.GetUtcNow(), $"/{producer}", head, null);
            _heads[producer] = link.Head;
            _pending.Add(link);
            Published.Add(data);
        }
    }

    private sealed class Publisher(SpooledEvents spools, string producer) : IEventPublisher
    {
        public Task PublishAsync(IReadOnlyList<PlatformEvent> events, CancellationToken cancellationToken)
        {
            spools.Append(producer, events);
            return Task.CompletedTask;
        }
    }
}
