using GitOpsKafka.Cli.Simulation.Kafka;
using GitOpsKafka.Cli.Simulation.Kafka.Replicas;
using GitOpsKafka.Cli.Simulation.Kubernetes;
using GitOpsKafka.Cli.Simulation.Nodes;
using GitOpsKafka.Core.Kinds.Clusters.Security;
using GitOpsKafka.Tests.Support.Generated.Platform;

namespace GitOpsKafka.Tests.Simulation.Security;

/// <summary>
/// Models from the files of the running nodes whether they can connect to each other, and whether their authorizer
/// admits the user <c>checkout</c>. It knows nothing about phases.
/// </summary>
internal sealed class SecurityMonitor
{
    private readonly SimulatedPlatform _platform;
    private readonly Dictionary<string, KafkaNode> _nodes = [];

    public SecurityMonitor(SimulatedPlatform platform)
    {
        _platform = platform;
        platform.Environment.Kubernetes.Store.Subscribe(OnChanged);
    }

    public static ResourceKey Cluster { get; } = ResourceKey.Of("KafkaCluster", "streaming", "orders");

    public HashSet<string> Faults { get; } = [];

    public int Starts { get; private set; }

    public KubeObject Live => _platform.Environment.Kubernetes.Store.Find(ResourceKinds.ObjectOf(Cluster))!.Object;

    public SecurityPhase? Phase =>
        SecurityRecord.Of(ResourceJson.Read<Core.Kinds.Clusters.KafkaCluster>(Live.Json))?.Phase;

    public List<string> UsersWithAcls =>
        [
            .. _platform
                .Environment.Kafka.Cluster(Cluster)
                .Users.View(null)
                .Where(user => !user.Value.Acls.IsEmpty)
                .Select(user => user.Key),
        ];

    /// <summary>The file of each running node.</summary>
    public Dictionary<string, string?> Files => _nodes.ToDictionary(node => node.Key, node => node.Value.Properties);

    /// <summary>Returns whether all running nodes admit a client.</summary>
    public bool Admits(string user) =>
        UsersWithAcls.Intersect(["*", user]).Any()
        || _nodes.Values.All(node =>
            node.FindSetting("authorizer.class.name") is null
            || (node.FindSetting("allow.everyone.if.no.acl.found") == "true" && UsersWithAcls.Count == 0)
        );

    /// <summary>Checks the ACLs, whose changes cause no event in Kubernetes.</summary>
    public void CheckAccess()
    {
        if (!Admits("checkout") || (Phase < SecurityPhase.Permissive && !Admits("stranger")))
            Faults.Add($"a client was denied in the phase {Phase}");
    }

    private static string? ProtocolOf(KafkaNode node, string listener) =>
        Array.Find(node.FindSetting("listener.security.protocol.map")!.Split(','), entry =>
            entry.StartsWith($"{listener}:", StringComparison.Ordinal)
        );

    private static string? PortOf(KafkaNode node, string listener) =>
        Array
            .Find(node.FindSetting("listeners")!.Split(','), entry =>
                entry.StartsWith($"{listener}:", StringComparison.Ordinal)
            )
            ?.Split(':')[^1];

    private static bool CanConnect(KafkaNode from, KafkaNode to)
    {
        var controller = from.FindSetting("controller.listener.names")!.Split(',')[0];
        var port = from.FindSetting("controller.quorum.bootstrap.servers")!.Split(':')[^1];
        var replication = from.FindSetting("inter.broker.listener.name");
        return (to.Role == "broker" || (Matches(controller) && PortOf(to, controller) == port))
            && (to.Role == "controller" || replication is null || Matches(replication));

        // An authorizer denies a node that has presented no certificate.
        bool Matches(string listener) =>
            PortOf(to, listener) is not null
            && ProtocolOf(from, listener) == ProtocolOf(to, listener)
            && (
                to.FindSetting("authorizer.class.name") is null
                || ProtocolOf(to, listener)!.EndsWith(":SSL", StringComparison.Ordinal)
            );
    }

    private void OnChanged(ObjectChange change)
    {
        var pod = change.Object;
        if (pod.Key.Type != ResourceType.Pods || pod.Label(MetadataKeys.Cluster) != Cluster.Name)
            return;
        if (change.Type == WatchEventType.Deleted || !Pods.IsReady(pod))
        {
            _nodes.Remove(pod.Key.Name);
            return;
        }

        var properties = MountedVolume.PropertiesOf(pod, _platform.Environment.Kubernetes.Store);
        var node = SimulatedKafka.NodeOf(pod) with { Properties = properties };
        if (!_nodes.TryAdd(pod.Key.Name, node))
            return;
        Starts++;
        foreach (
            var (name, _) in _nodes.Where(other => !CanConnect(node, other.Value) || !CanConnect(other.Value, node))
        )
            Faults.Add($"{pod.Key.Name} and {name} could not connect");
    }
}
