using GitOpsKafka.Cli.Simulation.Kafka.Replicas;
using GitOpsKafka.Cli.Simulation.Time;
using GitOpsKafka.Core.Balancing;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Rendering;
using GitOpsKafka.Core.Kinds.Clusters.Security;

namespace GitOpsKafka.Cli.Simulation.Kafka;

/// <summary>
/// An in-memory Kafka cluster that stores the canary's records and counts all others.
/// Topics outlive the nodes until the KafkaCluster
/// is deleted. Clients access it through <see cref="SimulatedKafka.For"/>. Thread-safe, because its lock guards all its
/// components.
/// </summary>
public sealed class SimulatedKafkaCluster
{
    private readonly TimeProvider _clock;

    internal SimulatedKafkaCluster(
        ResourceKey key,
        TimeProvider clock,
        TimeSpan catchUpTime,
        long partitionBytes,
        Trace? trace
    )
    {
        (Key, _clock) = (key, clock);
        (Brokers, Quorum) = (new BrokerSet(catchUpTime), new SimulatedQuorum(catchUpTime));
        Users = new SimulatedUsers(Quotas);
        Topics = new SimulatedTopics(Brokers);
        Groups = new SimulatedGroups(Topics, Brokers);
        Placement = new SimulatedPlacement(
            Topics,
            Brokers,
            new SimulatedReplicaTransfer(Settings, partitionBytes),
            clock
        );
        Replication = new SimulatedReplication(key.Name, Topics, Brokers, Features, trace);
    }

    /// <summary>Each occasion on which a partition fell below its <c>min.insync.replicas</c>, oldest first.</summary>
    public IReadOnlyList<UnavailableWrite> UnavailableWrites =>
        Read<IReadOnlyList<UnavailableWrite>>(() => [.. Replication.UnavailableWrites]);

    /// <summary>The response to each <see cref="IKafkaQuery{TResponse}"/>, by its operation.</summary>
    public ConcurrentDictionary<string, object> QueryResponses { get; } = [];

    /// <summary>Guards all components.</summary>
    internal Lock Gate { get; } = new();

    internal ResourceKey Key { get; }

    /// <summary>The cluster id; empty while the KafkaCluster does not exist.</summary>
    internal string Id { get; private set; } = "";

    internal DateTimeOffset Now => _clock.GetUtcNow();

    internal BrokerSet Brokers { get; }

    internal SimulatedQuorum Quorum { get; }

    internal SimulatedMigration Migration { get; } = new();

    internal SimulatedLoggers Loggers { get; } = new();

    internal SimulatedSettings Settings { get; } = new();

    internal SimulatedFeatures Features { get; } = new();

    internal SimulatedQuotas Quotas { get; } = new();

    internal SimulatedUsers Users { get; }

    internal SimulatedTopics Topics { get; }

    internal SimulatedGroups Groups { get; }

    internal SimulatedPlacement Placement { get; }

    internal SimulatedReplication Replication { get; }

    /// <summary>Whether the topics and users outlive the KafkaCluster, as on retained volumes. Default false.</summary>
    public bool RetainsData { get; set; }

    /// <summary>Simulates producers that write to a topic at a constant rate, whenever that topic exists.</summary>
    /// <param name="recordsPerSecond">The rate of the least busy partition.</param>
    /// <param name="since">When the producers started, which may be before the topic was created.</param>
    public void SetTraffic(string topic, double recordsPerSecond, DateTimeOffset since)
    {
        lock (Gate)
            Groups.SetTraffic(topic, recordsPerSecond, since);
    }

    /// <summary>Adds a consumer group, or replaces the group that has the same id.</summary>
    public void SetGroup(SimulatedGroup group)
    {
        lock (Gate)
            Groups.Set(group);
    }

    /// <summary>Starts the brokers of a cluster that runs outside Kubernetes and has an authorizer.</summary>
    internal void StartExternally(string id, string host, int brokers)
    {
        Id = id;
        Users.HasAuthorizer = true;
        for (var broker = 0; broker < brokers; broker++)
            OnNodeChanged(new KafkaNode(broker, "combined", host, Version: null), isReady: true);
    }

    /// <summary>Applies a change of the KafkaCluster.</summary>
    /// <param name="cluster">The resource; null if it was deleted. See <see cref="RetainsData"/>.</param>
    internal void Configure(KubeObject? cluster)
    {
        lock (Gate)
        {
            Topics.DefaultMinimumInSync = NumberOrOne("min.insync.replicas");
            Topics.DefaultRetentionBytes = cluster?.At("spec", "config", "log.retention.bytes")?.ToString();
            Topics.DefaultPartitions = NumberOrOne("num.partitions");
            Topics.DefaultReplicationFactor = NumberOrOne("default.replication.factor");
            var resource = cluster is null ? null : ResourceJson.TryRead<KafkaCluster>(cluster.Json);
            // A resource that does not match its schema is never rolled out, so the nodes keep their configuration.
            if (cluster is not null && resource is null)
                return;
            // A migration keeps the ID.
            if (resource is null || Id.Length == 0)
                Id = resource is null
                    ? ""
                    : ClusterRenderer.ClusterId(resource, cluster!.Uid) ?? $"made-by-kafka-{cluster.Uid}";
            Settings.Configure(resource);
            Users.HasAuthorizer =
                resource is not null
                && (
                    SecurityRecord.Of(resource) is { } record
                        ? record.Phase >= SecurityPhase.AllowingEveryone
                        : resource.Spec.Authorization is not null
                );
            if (cluster is not null)
                return;
            if (!RetainsData)
            {
                Topics.Clear();
                Quotas.Reset();
                Users.Reset();
            }

            Brokers.ResetRegistrations();
            Features.Reset();
            Quorum.Reset();
            Migration.Reset();
        }

        int NumberOrOne(string name) =>
            int.TryParse(cluster?.At("spec", "config", name)?.ToString(), out var number) ? number : 1;
    }

    internal void OnNodeChanged(KafkaNode node, bool isReady)
    {
        lock (Gate)
        {
            Migration.OnNodeChanged(node, isReady, Id);
            if (node.IsZooKeeper)
                return;
            Loggers.OnNodeChanged(node, isReady);

            // Retained volumes have the ID of a migrated cluster.
            if (isReady && node is { Role: "controller", ClusterId: { } formatted } && Id.Length > 0)
                Id = formatted;
            Replication.AdvanceTo(Now);
            // Kubernetes still reports the pod as Ready for a while.
            if (isReady && Brokers.Unresponsive.Contains(node.Id))
                return;
            Brokers.Unresponsive.Remove(node.Id);
            Quorum.OnNodeChanged(node, isReady, Now);
            if (isReady && node.Role is "controller")
                Features.OnControllerStarted(node);
            if (node.Role is "controller")
                return;
            if (!isReady)
            {
                Replication.Stop(node.Id, Now);
            }
            else if (Replication.TryStart(node, Now))
            {
                Settings.Start(node.Id);
                Placement.OnBrokerStarted(node);
                Features.OnBrokerStarted(node);
                if (Features.HasEligibleLeaders)
                    Settings.PinMinimumInSync();
            }
        }
    }

    /// <summary>Serves a client request, or fails if no broker is responsive.</summary>
    /// <param name="isWrite">Whether the request needs an active controller.</param>
    internal Task<T> RespondAsync<T>(bool isWrite, Func<T> call, CancellationToken cancellationToken)
    {
        lock (Gate)
            return SimulatedCalls.Execute(Respond, cancellationToken);

        T Respond()
        {
            Replication.AdvanceTo(Now);
            if (Brokers.Live.All(broker => Brokers.Unresponsive.Contains(broker.Id)))
                throw new ServerApiException(isRejection: false, $"no broker of {Key} is reachable");
            if (isWrite && Quorum.IsLost)
                throw new ServerApiException(
                    isRejection: false,
                    $"{Key} has no active controller: the request timed out"
                );
            return call();
        }
    }

    /// <summary>Serves a request that goes directly to ZooKeeper or to a controller.</summary>
    internal Task<T> RespondWithoutBrokerAsync<T>(Func<bool> isAvailable, Func<T> call)
    {
        lock (Gate)
        {
            return isAvailable()
                ? Task.FromResult(call())
                : Task.FromException<T>(new ServerApiException(isRejection: false, $"no server of {Key} responded"));
        }
    }

    internal T Read<T>(Func<T> read)
    {
        lock (Gate)
            return read();
    }
}
