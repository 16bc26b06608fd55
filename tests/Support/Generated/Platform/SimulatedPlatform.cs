using GitOpsKafka.Cli.Simulation.Kubernetes;
using GitOpsKafka.Cli.Simulation.Nodes;
using GitOpsKafka.Cli.Simulation.Time;
using GitOpsKafka.Tests.Support.Faults;
using GitOpsKafka.Tests.Support.Generated.Model;
using GitOpsKafka.Tests.Support.Histories;
using GitOpsKafka.Tests.Support.Time;

namespace GitOpsKafka.Tests.Support.Generated.Platform;

/// <summary>
/// An installation with all loops of the reconciler and the worker, and with the webhook, on simulated servers and in
/// simulated time. The same seed and the same calls give the same run.
/// </summary>
internal sealed class SimulatedPlatform : IGeneratedPlatform
{
    /// <summary>Shorter than in reality, because the worker polls while it waits for a pod.</summary>
    private static readonly NodeTiming Timing = new(
        TimeSpan.FromSeconds(6),
        TimeSpan.FromSeconds(2),
        TimeSpan.FromSeconds(1)
    );

    private static readonly SimulationLimits Limits = SimulationLimits.Strict with { MaxSteps = 20_000_000 };
    private static readonly TimeSpan Tick = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan RestartDelay = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan SettleTimeout = TimeSpan.FromHours(1);

    /// <summary>The longest delay of an automatic action in a generated manifest. It extends the timeout.</summary>
    private static readonly TimeSpan LongestActionDelay = TimeSpan.FromHours(1);

    /// <summary>Exceeds the intervals at which the product checks Git, the servers and the certificates.</summary>
    private static readonly TimeSpan QuietWhenHealthy = TimeSpan.FromSeconds(65);

    /// <summary>Exceeds the wait for a dependency, and the time before an outage is reported.</summary>
    private static readonly TimeSpan QuietWithProblems = TimeSpan.FromMinutes(2.5);

    /// <summary>Exceeds the time for which a change waits for a pod, and after which it is requested again.</summary>
    private static readonly TimeSpan QuietWhileReconciling = TimeSpan.FromMinutes(11);

    /// <summary>Exceeds the time between a new certificate and the restart of a node that cannot reload it.</summary>
    private static readonly TimeSpan CertificateDelay = TimeSpan.FromMinutes(4.5);

    /// <summary>The product does not watch namespaces, so it notices a new one only with its next attempt.</summary>
    private static readonly TimeSpan LongestRetryDelay = TimeSpan.FromMinutes(5.5);

    private readonly SimulatedServers _servers;
    private readonly WriteJournal _journal;
    private readonly SimulatedInfrastructure _infrastructure;
    private readonly SimulatedIncidents _incidents;
    private readonly ActivityMonitor _activity;
    private readonly SimulatedInstallation _installation;
    private readonly SimulatedProcesses _processes;
    private readonly SortedDictionary<string, ProcessSupervisor> _supervisors = new(StringComparer.Ordinal);
    private readonly List<Task> _running = [];
    private readonly CancellationToken _stopping;
    private int _commits;
    private TimeSpan _retriesDueAt;

    private SimulatedPlatform(int seed, int externalBrokers, CancellationToken stopping)
    {
        var random = new Random(seed);
        _stopping = stopping;
        Environment = new SimulationEnvironment(
            SimulationEnvironment.ForkRandom(random),
            Timing,
            partitionBytes: 1 << 20,
            // Without bookmarks, the product would consider an idle cache stale after 15 minutes.
            new SimulatedKubernetesOptions { BookmarkInterval = TimeSpan.FromMinutes(5) }
        );
        Environment.Bus.ChecksRequests = false;
        _servers = new SimulatedServers(Environment, externalBrokers);
        _journal = new WriteJournal(Environment.Clock, Environment.Trace);
        _infrastructure = new SimulatedInfrastructure(Environment.Kubernetes);
        _incidents = new SimulatedIncidents(Environment, _infrastructure, _servers);
        _activity = new ActivityMonitor(Environment, _servers, _journal);
        _installation = new SimulatedInstallation(Environment, _servers, _journal);
        _processes = new SimulatedProcesses(Environment, random, InjectedBug.None) { Installation = _installation };
        SimulatedAdmission.Register(Environment.Kubernetes, Environment.Clock);
        Supervise("worker", _processes.RunWorkerAsync);
        Supervise("reconciler", _processes.RunReconcilerAsync);

        void Supervise(string name, Func<ProcessIncarnation, CancellationToken, Task> run) =>
            _supervisors[name] = new ProcessSupervisor(name, Environment, random, run) { RestartDelay = RestartDelay };
    }

    public SimulationEnvironment Environment { get; }

    /// <inheritdoc cref="SimulatedProcesses.DecoratePorts"/>
    /// <remarks>The processes start with the first push.</remarks>
    public Func<string, ProcessIncarnation, ProcessPorts, ProcessPorts> DecoratePorts
    {
        get => _processes.DecoratePorts;
        set => _processes.DecoratePorts = value;
    }

    /// <summary>Returns whether an injected fault is still active, so that the platform is not at rest.</summary>
    public Func<bool> IsDisturbed { get; set; } = () => false;

    /// <summary>Whether the <see cref="SimulatedApprover"/> acts while the platform settles.</summary>
    public bool HasApprover { get; set; } = true;

    public TimeSpan Elapsed => Environment.Clock.Elapsed;

    public IReadOnlyList<PlatformEvent> Events => [.. Environment.EventLog.Records.Select(record => record.Event)];

    public IReadOnlyList<PlatformWrite> Writes => _journal.Writes;

    public IReadOnlyList<string> Violations => Environment.Recorder.Violations;

    /// <summary>Runs a scenario on a new platform, on the calling thread.</summary>
    public static T Run<T>(
        int seed,
        Func<SimulatedPlatform, Task<T>> scenario,
        int externalBrokers = ExternalHosts.Brokers
    )
    {
        using var shutdown = new CancellationTokenSource();
        var platform = new SimulatedPlatform(seed, externalBrokers, shutdown.Token);
        return new SimulationLoop(platform.Environment.Clock, Limits).Run(async () =>
        {
            await platform._servers.FillAsync();
            platform._running.Add(platform.Environment.Nodes.RunAsync(shutdown.Token));
            platform._running.Add(platform.RunSurroundingsAsync());
            try
            {
                return await scenario(platform);
            }
            finally
            {
                shutdown.Cancel();
                await Task.WhenAll(platform._running)
                    .ConfigureAwait(
                        ConfigureAwaitOptions.SuppressThrowing | ConfigureAwaitOptions.ContinueOnCapturedContext
                    );
            }
        });
    }

    /// <summary>Kills the process <c>worker</c> or <c>reconciler</c>. It restarts after two seconds.</summary>
    public void Kill(string process) => _supervisors[process].Kill();

    public Task CreateAsync(string prerequisites)
    {
        _infrastructure.CreatePrerequisites(prerequisites);
        return Task.CompletedTask;
    }

    public Task<PlanPreview> PlanAsync(ImmutableSortedDictionary<string, string> files)
    {
        var ports = _installation.Connect("cli");
        return CliReports.PlanAsync(
            files,
            () => ports.Kubernetes,
            () => ports.Kafka,
            () => ports.Connect,
            Environment.Clock
        );
    }

    public Task<string> PushAsync(HistoryStep step) => PushAsync(step, isForced: false);

    public Task<string> PushAsync(HistoryStep step, bool isForced)
    {
        Environment.Trace.Add($"push {step.Description}");
        _infrastructure.CreateNamespacesOf(step.Files.Values);
        Environment.Repository.Push(new Push(step.Description, step.Files, ++_commits) { IsForced = isForced });
        if (_commits == 1)
            Start();
        else
            _processes.Hook?.Signal();
        return Task.FromResult(Environment.Repository.Head);
    }

    /// <summary>Fills the repository with commits, given by their files. Call <see cref="Start"/> afterward.</summary>
    public void RestoreCommits(IEnumerable<ImmutableSortedDictionary<string, string>> commits)
    {
        foreach (var files in commits)
            Environment.Repository.Push(new Push("An earlier commit", files, ++_commits));
    }

    public void Start() => _running.AddRange(_supervisors.Values.Select(supervisor => supervisor.RunAsync(_stopping)));

    public Task CauseAsync(Incident incident)
    {
        if (incident is Incident.NamespaceCreated)
            _retriesDueAt = Elapsed + LongestRetryDelay;
        return _incidents.CauseAsync(incident);
    }

    public async Task<bool> SettleAsync()
    {
        _activity.Reset();
        var wasBusy = false;
        var deadline = Elapsed + SettleTimeout;
        var latestDeadline = deadline + LongestActionDelay;
        while (Elapsed < deadline)
        {
            await WaitAsync(Tick);
            if (HasApprover)
                SimulatedApprover.Reconcile(Environment.Kubernetes);
            if (deadline < latestDeadline && IsAutomaticActionPending())
                deadline += Tick;
            if (IsDisturbed() || (_commits > 0 && !_supervisors.Values.All(supervisor => supervisor.IsRunning)))
                _activity.Reset();
            // A status loop reports the end of a change only with its next poll.
            var isBusy = Environment.Recorder.Pump?.InProgress.Any() == true;
            var hasJustEnded = wasBusy && !isBusy;
            wasBusy = isBusy;
            if (!hasJustEnded && await IsAtRestAsync(_activity.MeasureQuietTime()))
                return true;
        }

        return false;
    }

    public async Task WaitAsync(TimeSpan duration)
    {
        await Task.Delay(duration, Environment.Clock);
        // A simulated component has failed if its task has ended.
        foreach (var ended in _running.Where(task => task.IsCompleted))
            await ended;
    }

    public Task UseTopicsAsync()
    {
        _servers.UseTopics();
        return Task.CompletedTask;
    }

    public Task<PlatformSnapshot> SnapshotAsync() => Task.FromResult(TakeSnapshot());

    public ImmutableArray<Failure> FindHiddenContradictions() =>
        [.. new HiddenValues(_servers, TakeSnapshot()).FindContradictions()];

    public Task<ImmutableArray<string>> FindProblemsAsync() =>
        CliReports.FindProblemsAsync(Environment.Kubernetes, Environment.Clock);

    /// <summary>Runs <c>reconcile --wait</c> until it exits or is canceled.</summary>
    public Task<ReconcileRun> ReconcileAsync(CancellationToken cancellationToken) =>
        ReconcileRun.RunAsync(this, Environment.Kubernetes, Environment.Clock, cancellationToken);

    /// <summary>Kubernetes deletes Events after an hour, and the product writes no cluster-scoped object.</summary>
    private static bool IsInSnapshot(KubeObject live) =>
        live.Key.Type != ResourceType.Events && live.Key.Namespace.Length > 0;

    private static bool AwaitsAutomaticAction(KubeObject live) =>
        live.At("status", "automation", "actions").Items().Any(action => action.Text("state") == "Pending");

    private bool IsAutomaticActionPending() => !Environment.Kubernetes.Store.FindAll(AwaitsAutomaticAction).IsEmpty;

    private PlatformSnapshot TakeSnapshot()
    {
        var objects = ImmutableSortedDictionary.CreateBuilder<string, JsonElement>(StringComparer.Ordinal);
        foreach (var live in Environment.Kubernetes.Store.FindAll(IsInSnapshot))
            objects[ServerObjects.NameOf(live.Key)] = live.Json;
        objects.AddRange(_servers.Clusters.SelectMany(cluster => ServerObjects.Of(cluster.Name, cluster.Server)));
        objects.AddRange(_servers.Connects.SelectMany(connect => ServerObjects.Of(connect.Name, connect.Server)));
        objects.AddRange(_servers.Registries.SelectMany(registry => ServerObjects.Of(registry.Name, registry.Server)));
        return new PlatformSnapshot(objects.ToImmutable());
    }

    private async Task<bool> IsAtRestAsync(TimeSpan quietTime)
    {
        if (quietTime < QuietWhenHealthy || Elapsed - _activity.CertificatesChangedAt < CertificateDelay)
            return false;
        if (IsAutomaticActionPending())
            return false;
        var running = Environment.Recorder.Pump?.InProgress.ToList() ?? [];
        if (running.Count == 0 && (await FindProblemsAsync()).IsEmpty)
            return true;
        // A topic or a user that waits for its server is retried for as long as that takes.
        var mayTimeOut =
            running.Count == 0
                ? !Environment
                    .Kubernetes.Store.FindAll(live =>
                        live.IsConditionTrue("Reconciling") && !live.IsConditionTrue("RetryPending")
                    )
                    .IsEmpty
                : running.Exists(request => !Dependencies.IsAppliedInParent(request.Resource.Kind));
        return Elapsed >= _retriesDueAt && quietTime >= (mayTimeOut ? QuietWhileReconciling : QuietWithProblems);
    }

    private async Task RunSurroundingsAsync()
    {
        var jobs = new SimulatedJobs(Environment);
        var mirrors = new SimulatedMirrorMaker(Environment, _servers);
        while (true)
        {
            await Task.Delay(Tick, Environment.Clock, _stopping);
            _infrastructure.Reconcile();
            jobs.Run();
            mirrors.Run();
        }
    }
}
