using System.Security.Cryptography;
using GitOpsKafka.Cli.Simulation.Kubernetes;
using GitOpsKafka.Cli.Simulation.Nodes;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Certificates;

namespace GitOpsKafka.Cli.Simulation.Kafka;

/// <summary>
/// Simulates the TLS listeners of the Kafka nodes. A node presents the certificates that its Secret had when the node
/// started or last reloaded them. The controller listener cannot reload. Thread-safe.
/// </summary>
internal sealed class ServedCertificates : ITlsProbe
{
    private const int ControllerPort = 9090;

    private readonly SimulatedKubernetes _api;
    private readonly ConcurrentDictionary<ObjectKey, KubeObject> _secrets = [];
    private readonly ConcurrentDictionary<ObjectKey, Node> _nodes = [];

    public ServedCertificates(SimulatedKubernetes api)
    {
        _api = api;
        api.Store.Subscribe(OnChanged);
    }

    public void Reload(ResourceKey cluster, int broker)
    {
        foreach (var node in _nodes.Values.Where(node => node.Cluster == cluster && node.Id == broker))
            node.Loaded = _secrets.GetValueOrDefault(node.Secret);
    }

    public Task<string?> ThumbprintAsync(string host, int port, CancellationToken cancellationToken) =>
        Task.FromResult(FindThumbprint(host.Split('.'), port));

    /// <param name="host">The parts of <c>POD.SERVICE.NAMESPACE.svc</c>.</param>
    private string? FindThumbprint(string[] host, int port)
    {
        if (!_nodes.TryGetValue(new ObjectKey(ResourceType.Pods, host[2], host[0]), out var node))
            return null;
        var live = _api.Store.Find(ResourceKinds.ObjectOf(node.Cluster))?.Object;
        var listener = live is null
            ? null
            : ClusterCertificates
                .TlsNodes(ResourceJson.Read<KafkaCluster>(live.Json))
                .SelectMany(other => other.Listeners)
                .FirstOrDefault(other => other.Port == port);
        var file = listener is { HasOwnCertificate: true }
            ? CertificateSecrets.ListenerFile(listener.Name)
            : CertificateSecrets.ChainFile(host[0]);
        var secret = port == ControllerPort ? node.AtStart : node.Loaded;
        if (secret?.At("data", file) is not { } content)
            return null;
        var pem = Encoding.UTF8.GetString(content.GetBytesFromBase64());
        pem = pem[pem.IndexOf("-----BEGIN CERTIFICATE", StringComparison.Ordinal)..];
        return Convert.ToHexString(SHA256.HashData(Convert.FromBase64String(pem[PemEncoding.Find(pem).Base64Data])));
    }

    private void OnChanged(ObjectChange change)
    {
        var (live, key) = (change.Object, change.Object.Key);
        if (key.Type == ResourceType.Secrets)
            _secrets[key] = live;
        if (key.Type != ResourceType.Pods || live.Label(MetadataKeys.Cluster) is not { } cluster)
            return;
        if (change.Type == WatchEventType.Deleted || !Pods.IsReady(live))
        {
            _nodes.TryRemove(key, out _);
        }
        else if (!_nodes.ContainsKey(key))
        {
            var name = CertificateSecrets.LeafSecretName(key.Name[..key.Name.LastIndexOf('-')]);
            var secret = new ObjectKey(ResourceType.Secrets, key.Namespace, name);
            var owner = ResourceKey.Of(KafkaCluster.KindName, key.Namespace, cluster);
            _nodes[key] = new Node(owner, SimulatedKafka.NodeOf(live).Id, secret, _secrets.GetValueOrDefault(secret));
        }
    }

    private sealed record Node(ResourceKey Cluster, int Id, ObjectKey Secret, KubeObject? AtStart)
    {
        public KubeObject? Loaded { get; set; } = AtStart;
    }
}
