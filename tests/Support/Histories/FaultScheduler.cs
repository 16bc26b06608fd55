using GitOpsKafka.Tests.Support.Bus;
using GitOpsKafka.Tests.Support.Faults;

namespace GitOpsKafka.Tests.Support.Histories;

/// <summary>
/// Injects faults around the processes: a constant rate of small faults on any call, and incidents that last for some
/// time.
/// </summary>
internal sealed class FaultScheduler(
    SimulationEnvironment environment,
    Random random,
    ProcessSupervisor worker,
    ProcessSupervisor reconciler
)
{
    private readonly IncidentRunner _incidents = new(environment, random);
    private readonly NodeIncidents _nodes = new(environment, random);

    public void Start()
    {
        _nodes.Start();
        environment.KubernetesFaults.Rates = RandomRates();
        environment.KafkaFaults.Rates = RandomRates();
        environment.BusFaults.Rates = RandomRates();
        environment.EventLog.Faults = new BusFaults
        {
            Duplicate = RandomUpTo(0.2),
            Delay = RandomUpTo(0.3),
            MaxDelay = TimeSpan.FromSeconds(random.Next(1, 60)),
        };
    }

    public void Stop()
    {
        environment.KubernetesFaults.Rates =
            environment.KafkaFaults.Rates =
            environment.BusFaults.Rates =
                FaultRates.None;
        environment.EventLog.Faults = new BusFaults();
        environment.Trace.Add("fault injection stopped");
    }

    public Task RunRandomIncidentAsync() =>
        random.Next(14) switch
        {
            0 => _incidents.SustainAsync("Kubernetes is unreachable", 180, isActive =>
                environment.KubernetesFaults.IsPartitioned = isActive
            ),
            1 or 2 => _incidents.SustainAsync("Kafka is unreachable", 400, isActive =>
                environment.KafkaFaults.IsPartitioned = isActive
            ),
            3 => _incidents.SustainAsync("the event bus is unreachable", 180, isActive =>
                environment.BusFaults.IsPartitioned = isActive
            ),
            4 => _incidents.SustainAsync("Git is unreachable", 180, isActive =>
                environment.Repository.IsUnreachable = isActive
            ),
            5 => _incidents.TriggerAsync("compaction", environment.Kubernetes.Compact),
            6 => _incidents.TriggerAsync("worker", worker.Kill),
            7 => _incidents.TriggerAsync("reconciler", reconciler.Kill),
            8 => _incidents.TriggerAsync(
                "graceful restart of the worker or the reconciler",
                random.Next(2) == 0 ? worker.Stop : reconciler.Stop
            ),
            9 => _incidents.TriggerAsync("replay", RewindWorker),
            10 => _nodes.CrashLoopPodAsync(),
            11 => _nodes.RecoverSlowlyAsync(),
            _ => _nodes.LoseMachineAsync(),
        };

    /// <summary>
    /// Simulates an administrator who rewinds the worker's consumer offset by some events or to the start of the event
    /// topic.
    /// </summary>
    private void RewindWorker()
    {
        worker.Kill();
        environment.EventLog.Seek(
            SimulatedEventPump.Group,
            random.Next(3) == 0
                ? 0
                : Math.Max(0, environment.EventLog.OffsetOf(SimulatedEventPump.Group) - random.Next(30))
        );
    }

    private FaultRates RandomRates() =>
        random.Next(4) == 0
            ? FaultRates.None
            : new FaultRates
            {
                Unavailable = RandomUpTo(0.05),
                LostResponse = RandomUpTo(0.03),
                Conflict = RandomUpTo(0.03),
                Latency = RandomUpTo(0.2),
                WatchBreak = RandomUpTo(0.02),
                WatchExpired = RandomUpTo(0.02),
                WatchLag = RandomUpTo(0.1),
                Crash = random.Next(2) == 0 ? 0 : RandomUpTo(0.004),
            };

    private double RandomUpTo(double maxProbability) => random.NextDouble() * maxProbability;
}
