using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Rendering;
using GitOpsKafka.Core.Kinds.Topics;

namespace GitOpsKafka.Core.EventClusters;

/// <summary>
/// The Kafka cluster that GitOpsKafka runs for its own event topic: a KafkaCluster, a KafkaTopic and two KafkaUsers.
/// See decision 0039. Immutable.
/// </summary>
public sealed class EventCluster : ISystemResources
{
    /// <summary>The name of the cluster, the topic resource, the user of the processes and its Secret.</summary>
    public const string Name = "gitopskafka-events";

    /// <summary>The name of the user that can only read the event topic, and of its Secret.</summary>
    public const string ReaderName = "gitopskafka-events-reader";

    /// <summary>The name of the ConfigMap <see cref="RequestsKey"/>.</summary>
    public const string RequestsName = "gitopskafka-event-requests";

    /// <summary>The prefix of the consumer groups that the ACLs of the processes allow.</summary>
    public const string GroupPrefix = "gitopskafka-";

    internal const string ListenerName = "events";

    internal const int ListenerPort = 9093;

    private readonly string _topic;

    /// <exception cref="System.Text.Json.JsonException">A value does not match the schema of its field.</exception>
    public EventCluster(EventClusterSettings settings)
    {
        Namespace = settings.Namespace;
        _topic = settings.Topic;
        Defaults =
        [
            .. EventClusterManifests.Render(settings).Select(manifest => DesiredResource.FromManifest(manifest)),
        ];
    }

    public string Namespace { get; }

    /// <summary>The resources as they are configured if no source contains them, with the cluster first.</summary>
    public ImmutableArray<DesiredResource> Defaults { get; }

    public ResourceKey TopicKey => ResourceKey.Of(KafkaTopic.KindName, Namespace, Name);

    /// <summary>The ConfigMap through which the reconciler passes the changes of these resources to a worker.</summary>
    public ObjectKey RequestsKey => new(ResourceType.ConfigMaps, Namespace, RequestsName);

    /// <summary>Returns the in-cluster address of the event cluster in a namespace.</summary>
    public static string BootstrapServersIn(string @namespace)
    {
        var cluster = new KafkaCluster
        {
            Metadata = new ResourceMetadata { Name = Name, Namespace = @namespace },
        };
        return $"{new ClusterIdentity(cluster, "").BootstrapHost}:{ListenerPort}";
    }

    public bool Contains(ResourceKey key) => FindDefault(key) is not null;

    public DesiredResource? FindDefault(ResourceKey key) =>
        key.Namespace == Namespace ? Defaults.FirstOrDefault(desired => desired.Key == key) : null;

    public BlockReason? Check(DesiredResource desired) =>
        FindDefault(desired.Key) is { } defaults ? EventClusterGuard.Check(desired, defaults, _topic) : null;
}
