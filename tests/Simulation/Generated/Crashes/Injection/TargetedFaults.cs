using GitOpsKafka.Tests.Support.Faults;
using GitOpsKafka.Tests.Support.Histories;

namespace GitOpsKafka.Tests.Simulation.Generated.Crashes.Injection;

/// <summary>Records the writes of both processes in one run, and starts a fault when its write occurs.</summary>
internal sealed class TargetedFaults
{
    private readonly SimulationEnvironment _environment;
    private readonly Dictionary<ProcessWrite, int> _occurrences = [];
    private readonly List<RecordedWrite> _writes = [];
    private Fault? _fault;

    public TargetedFaults(SimulationEnvironment environment)
    {
        _environment = environment;
        Worker = new ControlledProcess(ControlledProcess.Worker, environment.Clock);
        Reconciler = new ControlledProcess(ControlledProcess.Reconciler, environment.Clock);
        Broker = new LaggingBroker(environment.Clock);
        environment.Kubernetes.Store.Subscribe(change => StoreVersion = change.Version);
    }

    /// <summary>Raised after each write, before its process continues.</summary>
    public event Action? Written;

    public ControlledProcess Worker { get; }

    public ControlledProcess Reconciler { get; }

    public LaggingBroker Broker { get; }

    public TimeSpan Now => _environment.Clock.Elapsed;

    public long StoreVersion { get; private set; }

    /// <summary>The writes since <see cref="Arm"/>, oldest first.</summary>
    public IReadOnlyList<RecordedWrite> Writes => _writes;

    /// <summary>The version of the store just before the write of the fault; null until that write occurs.</summary>
    public long? VersionAtTrigger { get; private set; }

    /// <summary>The time at which the faults that have started so far end.</summary>
    public TimeSpan DisturbedUntil =>
        new[] { Worker, Reconciler }
            .SelectMany(process => new[] { process.FrozenUntil, process.Pause?.Until, process.Replay?.Until })
            .Append(Broker.Until)
            .Max()
        ?? TimeSpan.Zero;

    public ControlledProcess ProcessNamed(string name) => name == ControlledProcess.Worker ? Worker : Reconciler;

    public ProcessPorts Decorate(string name, ProcessIncarnation incarnation, ProcessPorts ports)
    {
        var process = ProcessNamed(name);
        process.Incarnation = incarnation;
        var calls = new CallInterceptor(this, process, incarnation);
        return ports with
        {
            Kubernetes = new InterceptedKubernetes(ports.Kubernetes, calls, process.Replay),
            Kafka = new InterceptedKafka(ports.Kafka, calls, Broker),
            Connect = new InterceptedConnect(ports.Connect, calls),
            Backups = new InterceptedBackups(ports.Backups, calls),
            Events = new InterceptedPublisher(ports.Events, calls),
        };
    }

    /// <summary>Starts counting writes, and waits for the write of a fault if there is one.</summary>
    public void Arm(Fault? fault)
    {
        _fault = fault;
        _occurrences.Clear();
        _writes.Clear();
    }

    /// <summary>Replaces a process with one whose caches start just before the write of the fault.</summary>
    public void RestartWithOldCaches(ControlledProcess process)
    {
        process.Replay = new CacheReplay(_environment.Kubernetes.Store, VersionAtTrigger!.Value, StoreVersion, Now);
        process.Crash();
    }

    public void EraseConditions()
    {
        var api = _environment.Kubernetes;
        foreach (var live in ResourceKinds.All.SelectMany(kind => api.Store.List(kind.Type, null).Items))
        {
            // A simulated request is complete when it returns.
            if (live.At("status", "conditions") is not null)
                Assert.True(api.ClearConditionsAsync(live.Key, default).IsCompletedSuccessfully);
        }
    }

    public ProcessWrite Identify(string process, WriteChannel channel, string operation, string target)
    {
        var write = new ProcessWrite(process, channel, operation, target, 0);
        return write with { Occurrence = _occurrences[write] = _occurrences.GetValueOrDefault(write) + 1 };
    }

    public Task BeforeWriteAsync(ProcessWrite write)
    {
        if (write != _fault?.Write)
            return Task.CompletedTask;
        _environment.Trace.Add($"fault: {_fault}");
        VersionAtTrigger = StoreVersion;
        return _fault.BeforeWriteAsync(this);
    }

    public void AfterWrite(ProcessWrite write, bool hadEffect)
    {
        var log = _environment.EventLog;
        var offsets = log.OffsetOf(SimulatedEventPump.Group) + log.OffsetOf(SimulatedEventPump.BlockGroup);
        _writes.Add(new RecordedWrite(write, Now, offsets, hadEffect));
        if (write == _fault?.Write)
            _fault.AfterWrite(this);
        Written?.Invoke();
    }
}
