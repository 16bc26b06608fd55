using GitOpsKafka.Core.BackupProtocol;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Quorums;
using GitOpsKafka.Core.Kinds.Clusters.Rendering;
using GitOpsKafka.Core.Rendering;
using k8s.Models;

namespace GitOpsKafka.Core.Kinds.Backups.Rendering;

/// <summary>Renders the Kubernetes objects of a KafkaBackup or a KafkaRestore. Pure.</summary>
public static class BackupRenderer
{
    internal const string JobFile = "job.json";

    internal static ImmutableArray<(string Name, int Number)> Ports { get; } =
    [("http", BackupJob.Port), ("api", BackupJob.ApiPort)];

    private static readonly JsonSerializerOptions JobOptions = new(ResourceJson.Options)
    {
        WriteIndented = true,
        NewLine = "\n",
    };

    /// <summary>Every type that is rendered.</summary>
    public static ImmutableArray<ResourceType> Types { get; } =
    [ResourceType.ConfigMaps, ResourceType.Services, ResourceType.NetworkPolicies, ResourceType.StatefulSets];

    /// <summary>Returns the label selector for the objects that are rendered from the resource.</summary>
    public static string SelectorOf(ResourceKey resource) =>
        $"{MetadataKeys.Cluster}={BackupIdentity.LabelOf(resource)}";

    /// <summary>Returns the resources that must exist before the resource can be rendered, the cluster first.</summary>
    public static ImmutableArray<ResourceKey> ReferencedBy(Resource resource) =>
        BackupInputs.ReferencedKeys(BackupIdentity.Of(resource));

    /// <summary>Returns the keys in the user's Secrets that the pods mount.</summary>
    /// <returns>Empty while a related resource is missing.</returns>
    public static ImmutableArray<SecretKeyRef> SecretsOf(Resource resource, ObservedState observed) =>
        BackupInputs.Find(BackupIdentity.Of(resource), observed) is { } inputs
            ? [.. BackupFiles.UserProvided(inputs).Select(file => file.Source)]
            : [];

    public static ObjectKey StatefulSetKeyOf(ResourceKey resource) =>
        new(ResourceType.StatefulSets, resource.Namespace, BackupIdentity.NameOf(resource));

    public static ObjectKey PodKeyOf(ResourceKey resource, int shard = 0) =>
        new(ResourceType.Pods, resource.Namespace, $"{BackupIdentity.NameOf(resource)}-{shard}");

    /// <summary>Returns the URL of a pod's API inside the Kubernetes cluster.</summary>
    public static string UrlOf(ResourceKey resource, int shard = 0)
    {
        var host = $"{PodKeyOf(resource, shard).Name}.{BackupIdentity.NameOf(resource)}.{resource.Namespace}.svc";
        return $"https://{host}:{BackupJob.ApiPort}";
    }

    /// <summary>Returns the objects in apply order, with the StatefulSet last.</summary>
    internal static ImmutableArray<KubeObject> Render(BackupIdentity identity, BackupInputs inputs, WorkerImage image)
    {
        var job = JsonSerializer.Serialize(BackupJobs.Of(identity, inputs), JobOptions) + "\n";
        return
        [
            Rendered.ConfigMap(
                identity.Metadata(identity.Name),
                new Dictionary<string, string>(StringComparer.Ordinal) { [JobFile] = job }
            ),
            Rendered.HeadlessService(
                identity.Metadata(identity.Name),
                identity.Selector,
                [.. Ports.Select(port => Rendered.ServicePort(port.Name, port.Number))]
            ),
            PodPolicy(identity),
            .. inputs.Cluster is KafkaCluster cluster ? [BrokerPolicy(identity, cluster)] : Array.Empty<KubeObject>(),
            BackupPodRenderer.StatefulSet(identity, inputs, image, Planner.Hash([job])[..16]),
        ];
    }

    /// <summary>Opens the ports to all sources. One serves the metrics, and the API requires the token.</summary>
    private static KubeObject PodPolicy(BackupIdentity identity)
    {
        var ports = Ports.Select(port => port.Number).Union(NetworkPolicyRenderer.SidecarPorts(identity.Spec.Template));
        return NetworkPolicyRenderer.Render(
            identity.Metadata(identity.Name),
            identity.Selector,
            [NetworkPolicyRenderer.Rule(ports)]
        );
    }

    /// <summary>
    /// Admits the pods to the brokers' internal listener. NetworkPolicies are additive, so the cluster's own policy
    /// stays as it is, and the access ends with this resource.
    /// </summary>
    private static KubeObject BrokerPolicy(BackupIdentity identity, KafkaCluster cluster)
    {
        var kafka = new ClusterIdentity(cluster, "");
        var pods = new V1NetworkPolicyPeer { PodSelector = new V1LabelSelector { MatchLabels = identity.Selector } };
        return NetworkPolicyRenderer.Render(
            identity.Metadata($"{identity.Name}-kafka"),
            kafka.Selector(CombinedNodes.IsLabelOf(cluster) ? CombinedNodes.Label : kafka.Brokers.Label),
            [NetworkPolicyRenderer.Rule([ClusterRenderer.OperatorListener(cluster).Port], pods)]
        );
    }
}
