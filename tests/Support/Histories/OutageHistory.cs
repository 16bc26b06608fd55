using GitOpsKafka.Cli.Simulation.Kubernetes;
using GitOpsKafka.Cli.Simulation.Time;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Karapace.Registries;
using GitOpsKafka.Core.Kinds.Sources;
using GitOpsKafka.Core.Kinds.Topics;
using GitOpsKafka.Tests.Support.Time;

namespace GitOpsKafka.Tests.Support.Histories;

/// <summary>
/// Runs a platform with resources of every kind, changes them while one dependency is down for longer than the worker's
/// deadlines, and measures how soon they reach their desired state after the dependency returns.
/// </summary>
internal sealed class OutageHistory
{
    private static readonly TimeSpan RecoveryTimeout = TimeSpan.FromMinutes(10);
    private static readonly TimeSpan CommitInterval = TimeSpan.FromSeconds(20);

    private readonly OutageCase _case;
    private readonly Random _random;
    private readonly SimulationEnvironment _environment;
    private readonly Outage _outage;
    private readonly SimulatedProcesses _processes;
    private readonly ProcessSupervisor _worker;
    private readonly ProcessSupervisor _reconciler;
    private readonly InMemoryRepository _allManifests;
    private ImmutableSortedDictionary<string, string> _gitFiles = OutageManifests.Bystander;
    private ImmutableArray<ObjectKey> _applied = [];
    private int _commitCount;

    private OutageHistory(OutageCase outageCase)
    {
        _case = outageCase;
        _random = new Random(unchecked((int)(outageCase.Seed * 2654435761L)));
        _environment = new SimulationEnvironment(SimulationEnvironment.ForkRandom(_random));
        _outage = new Outage(_environment.Kafka, _environment.Connects) { OnlyWritesFail = outageCase.OnlyWritesFail };
        _processes = new SimulatedProcesses(_environment, SimulationEnvironment.ForkRandom(_random), InjectedBug.None)
        {
            Outage = _outage,
        };
        _worker = new ProcessSupervisor(
            "worker",
            _environment,
            SimulationEnvironment.ForkRandom(_random),
            _processes.RunWorkerAsync
        );
        _reconciler = new ProcessSupervisor(
            "reconciler",
            _environment,
            SimulationEnvironment.ForkRandom(_random),
            _processes.RunReconcilerAsync
        );
        _allManifests = new InMemoryRepository(_environment.Clock);
    }

    private Revision Desired => _allManifests.RevisionOf(_allManifests.Head);

    private KubeObject BrokerPod =>
        _environment
            .Kubernetes.Store.List(ResourceType.Pods, null)
            .Items.Single(pod => pod.Label(MetadataKeys.Cluster) == "orders");

    public static OutageReport Run(OutageCase outageCase)
    {
        var history = new OutageHistory(outageCase);
        var limits = SimulationLimits.Strict with { MaxSteps = 50_000_000 };
        return new SimulationLoop(history._environment.Clock, limits).Run(history.RunAsync);
    }

    private async Task<OutageReport> RunAsync()
    {
        using var shutdown = new CancellationTokenSource();
        await ApplyAsync(OutageManifests.Before());
        Task[] running =
        [
            _environment.Nodes.RunAsync(shutdown.Token),
            _worker.RunAsync(shutdown.Token),
            _reconciler.RunAsync(shutdown.Token),
            CommitUnrelatedAsync(shutdown.Token),
        ];
        if ((await MeasureRecoveryAsync()).Values.Max() >= RecoveryTimeout)
            throw new TimeoutException($"the platform did not start:\n{string.Join('\n', _environment.Trace.Lines)}");

        var report = await RunOutageAsync();
        shutdown.Cancel();
        await Task.WhenAll(running);
        return report;
    }

    private async Task<OutageReport> RunOutageAsync()
    {
        var length = _case.Length + TimeSpan.FromSeconds(_random.NextDouble() * 130);
        var end = _environment.Clock.Elapsed + length;
        var firstEvent = _environment.EventLog.Records.Count;
        BeginOutage();
        await ApplyAsync(OutageManifests.After(_case.ExtraTopics));
        await DelayAsync(TimeSpan.FromSeconds(5));
        var bystanderDelay = await MeasureBystanderAsync();

        await DelayAsync((end - _environment.Clock.Elapsed) * 0.8);
        if (_case.Restart is OutageRestart.ReconcilerDuringOutage or OutageRestart.BothDuringOutage)
            _reconciler.Kill();
        if (_case.Restart is OutageRestart.WorkerDuringOutage or OutageRestart.BothDuringOutage)
            _worker.Kill();
        await DelayAsync(end - _environment.Clock.Elapsed);

        var events = EventsFrom(firstEvent).Count(data => ChangeHistory.IdOf(data) is not null);
        await EndOutageAsync();
        if (_case.Restart == OutageRestart.BothAtReturn)
        {
            _reconciler.Kill();
            _worker.Kill();
        }

        var recovery = await MeasureRecoveryAsync();
        var requestsAtRest = await CountRequestsAtRestAsync();
        var drift = EventsFrom(firstEvent)
            .OfType<PlatformEvent.DriftDetected>()
            .Count(data => data.About.Kind is not (KafkaCluster.KindName or SchemaRegistry.KindName));
        return new OutageReport(recovery, events, requestsAtRest, bystanderDelay, drift, _environment.Trace.Lines);
    }

    private void BeginOutage()
    {
        var name = _case.Kind == KafkaCluster.KindName ? "orders" : "shop";
        _environment.Trace.Add($"outage of {_case.Kind} {name} begins");
        if (_case.LosesBrokerPod)
            _environment.Nodes.FailNode(BrokerPod.Key);
        else
            _outage.Target = ResourceKey.Of(_case.Kind, PlatformManifests.Namespace, name);
    }

    private async Task EndOutageAsync()
    {
        _outage.Target = null;
        if (_case.LosesBrokerPod)
            _environment.Nodes.RestoreNode(BrokerPod.Key);
        while (!BrokerPod.IsConditionTrue("Ready"))
            await DelayAsync(TimeSpan.FromMilliseconds(200));
        _environment.Trace.Add("outage ends");
    }

    /// <summary>Returns, for each kind, the last time at which a resource differed from its desired state.</summary>
    private async Task<IReadOnlyDictionary<string, TimeSpan>> MeasureRecoveryAsync()
    {
        var start = _environment.Clock.Elapsed;
        var recovery = ResourceKinds
            .All.Where(kind => kind.Type != ResourceKinds.Sources)
            .ToDictionary(kind => kind.Type.Kind, _ => TimeSpan.Zero, StringComparer.Ordinal);
        while (_environment.Clock.Elapsed - start < RecoveryTimeout)
        {
            var differing = await OutageConvergence.FindDifferingAsync(_environment, Desired, _case.UsesKubectl);
            if (differing.Count == 0)
                break;
            await DelayAsync(TimeSpan.FromSeconds(1));
            foreach (var key in differing)
                recovery[key.Kind] = _environment.Clock.Elapsed - start;
        }

        return recovery;
    }

    private async Task<TimeSpan> MeasureBystanderAsync()
    {
        var start = _environment.Clock.Elapsed;
        var (path, manifest) = OutageManifests.BystanderTopic;
        _allManifests.Push(new Push("desired", _allManifests.Files.Add(path, manifest), 1));
        Commit(_gitFiles.Add(path, manifest));
        var key = new ObjectKey(ResourceKinds.Topics, PlatformManifests.Namespace, "logins");
        while (
            _environment.Kubernetes.Store.Find(key)?.Object.IsConditionTrue("Ready") != true
            && _environment.Clock.Elapsed - start < _case.Length
        )
        {
            await DelayAsync(TimeSpan.FromSeconds(1));
        }

        return _environment.Clock.Elapsed - start;
    }

    private async Task<int> CountRequestsAtRestAsync()
    {
        await DelayAsync(TimeSpan.FromSeconds(5));
        var firstEvent = _environment.EventLog.Records.Count;
        await DelayAsync(TimeSpan.FromMinutes(1));
        return EventsFrom(firstEvent).OfType<PlatformEvent.ChangeRequested>().Count();
    }

    private async Task ApplyAsync(ImmutableSortedDictionary<string, string> files)
    {
        _allManifests.Push(new Push("desired", files.AddRange(OutageManifests.Bystander), 1));
        if (!Desired.IsValid)
            throw new InvalidOperationException(string.Join('\n', Desired.Errors));
        if (!_case.UsesKubectl)
        {
            Commit(_allManifests.Files);
            return;
        }

        Commit(_gitFiles);
        var manifests = Desired
            .Resources.Values.Where(desired => desired.Key.Name != "audit")
            .Select(desired => desired.Manifest)
            .ToList();
        foreach (var manifest in manifests)
            await _environment.Kubernetes.ApplyAsync(
                manifest,
                new ApplyOptions("kubectl"),
                SimulatedUser.Person,
                default
            );
        foreach (var key in _applied.Except(manifests.Select(manifest => manifest.Key)))
            await _environment.Kubernetes.DeleteAsync(key, null, SimulatedUser.Person, default);
        _applied = [.. manifests.Select(manifest => manifest.Key)];
    }

    private async Task CommitUnrelatedAsync(CancellationToken cancellationToken)
    {
        while (_case.HasUnrelatedCommits && !cancellationToken.IsCancellationRequested)
        {
            Commit(_gitFiles);
            await DelayAsync(CommitInterval);
        }
    }

    private void Commit(ImmutableSortedDictionary<string, string> files)
    {
        _gitFiles = files;
        _environment.Repository.Push(new Push("commit", files, ++_commitCount));
        _processes.Hook?.Signal();
    }

    private IEnumerable<PlatformEvent> EventsFrom(int offset) =>
        _environment.EventLog.Records.Skip(offset).Select(record => record.Event);

    private Task DelayAsync(TimeSpan delay) => Task.Delay(delay, _environment.Clock, CancellationToken.None);
}
