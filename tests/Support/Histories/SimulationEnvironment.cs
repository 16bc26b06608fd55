using GitOpsKafka.Cli.Simulation.Backups;
using GitOpsKafka.Cli.Simulation.Connect;
using GitOpsKafka.Cli.Simulation.Kafka;
using GitOpsKafka.Cli.Simulation.Kubernetes;
using GitOpsKafka.Cli.Simulation.Nodes;
using GitOpsKafka.Cli.Simulation.Time;
using GitOpsKafka.Tests.Support.Bus;
using GitOpsKafka.Tests.Support.Faults;
using GitOpsKafka.Tests.Support.Time;

namespace GitOpsKafka.Tests.Support.Histories;

/// <summary>
/// Holds everything that outlives a process: the clock, Kubernetes, Kafka, the event bus, the repository and their
/// fault plans.
/// </summary>
internal sealed class SimulationEnvironment
{
    /// <param name="partitionBytes">The size of the smallest partitions, on which the time of a move depends.</param>
    public SimulationEnvironment(
        Random random,
        NodeTiming? timing = null,
        long partitionBytes = 64L << 20,
        SimulatedKubernetesOptions? kubernetesOptions = null
    )
    {
        Trace = new Trace(Clock);
        Kubernetes = new SimulatedKubernetes(Clock, ForkRandom(random), kubernetesOptions);
        Nodes = new SimulatedNodes(Kubernetes, Clock, ForkRandom(random), timing);
        Kafka = new SimulatedKafka(Kubernetes, Clock, trace: Trace, partitionBytes: partitionBytes);
        Connects = new SimulatedConnects(Kubernetes);
        Backups = new SimulatedBackups(Kubernetes, Clock);
        EventLog = new SimulatedBus(Clock, ForkRandom(random), Trace);
        Repository = new InMemoryRepository(Clock);
        Recorder = new HistoryRecorder(Clock, Trace);
        Invariants = new WriteInvariants(Kubernetes, Kafka, Recorder);
        Bus = new ChainedEventBus(EventLog, Kubernetes, Repository, Recorder, Clock);
        (KubernetesFaults, KafkaFaults, BusFaults) = (
            CreateFaultPlan(random),
            CreateFaultPlan(random),
            CreateFaultPlan(random)
        );
    }

    public VirtualClock Clock { get; } = new();

    public Trace Trace { get; }

    public SimulatedKubernetes Kubernetes { get; }

    public SimulatedNodes Nodes { get; }

    public SimulatedKafka Kafka { get; }

    public SimulatedConnects Connects { get; }

    public SimulatedBackups Backups { get; }

    /// <summary>Whether the worker polls backups and restores. Its timer would only slow other histories down.</summary>
    public bool MonitorsBackups { get; init; }

    /// <summary>A kind whose requests the worker does not start, as if a slow worker had them. Usually null.</summary>
    public string? LateKind { get; set; }

    /// <summary>The manifests in each commit of the repository of a GitSource. The first commit has none.</summary>
    public List<string> SourceCommits { get; } = [""];

    /// <summary>Whether a reconciler that starts deletes the resources that Git no longer contains.</summary>
    public bool Prunes { get; set; } = true;

    public SimulatedBus EventLog { get; }

    public ChainedEventBus Bus { get; }

    public InMemoryRepository Repository { get; }

    public HistoryRecorder Recorder { get; }

    public WriteInvariants Invariants { get; }

    /// <summary>
    /// The topics whose resource a user deleted, with the length of the event log at that time. Such a topic stays in
    /// Kafka until its resource is restored.
    /// </summary>
    public Dictionary<(ResourceKey Cluster, string Topic), (ResourceKey Resource, int Offset)> ReleasedTopics { get; } =
    [];

    public FaultPlan KubernetesFaults { get; }

    public FaultPlan KafkaFaults { get; }

    public FaultPlan BusFaults { get; }

    /// <summary>
    /// Creates an independent random generator, so that the numbers that one component draws do not affect the others.
    /// </summary>
    public static Random ForkRandom(Random random) => new(random.Next());

    private FaultPlan CreateFaultPlan(Random random) => new(ForkRandom(random), Clock, Trace);
}
