using GitOpsKafka.Cli.Simulation.Kubernetes;
using GitOpsKafka.Cli.Simulation.Kubernetes.Kinds;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Certificates;
using GitOpsKafka.Core.Kinds.Users;
using GitOpsKafka.Core.Kinds.Users.Rendering;

namespace GitOpsKafka.Cli.Demo.Prerequisites;

/// <summary>
/// Creates in a simulated cluster what manifests expect an administrator to provide: namespaces, Secrets,
/// StorageClasses and Nodes with rack labels. It never replaces an existing value. Thread-safe.
/// </summary>
internal sealed class PrerequisiteSupplier(SimulatedKubernetes kubernetes, TimeProvider time)
{
    private static readonly WriteRequest Request = new("demo", "", SimulatedUser.Controllers);

    /// <summary>The zones of the three machines on which the simulation schedules pods.</summary>
    private static readonly string[] Zones = ["zone-a", "zone-b", "zone-c"];

    private readonly Lock _lock = new();
    private readonly PlaceholderSecrets _secrets = new(time);
    private readonly HashSet<ObjectKey> _generatedSecrets = [];
    private readonly Dictionary<ObjectKey, string> _suppliedUids = [];

    /// <param name="resources">Valid resources. Pass a whole revision, because one may generate another's Secret.</param>
    /// <returns>The objects that were created, except the Nodes.</returns>
    public List<ObjectKey> Supply(IReadOnlyCollection<Resource> resources)
    {
        lock (_lock)
        {
            var created = new List<ObjectKey>();
            foreach (var key in resources.SelectMany(GeneratedSecretsOf))
            {
                // The worker would not replace a placeholder from an earlier call.
                if (_generatedSecrets.Add(key) && _suppliedUids.Remove(key, out var uid))
                    kubernetes.Writer.Remove(key, uid);
            }

            foreach (var resource in resources)
            {
                if (SupplyNamespace(resource.Metadata.Namespace))
                    created.Add(new ObjectKey(ResourceType.Namespaces, "", resource.Metadata.Namespace));
                SupplySecrets(resource, created);
                if (resource is KafkaCluster cluster)
                    SupplyInfrastructure(cluster, created);
            }

            return created;
        }
    }

    /// <returns>Whether the namespace was created.</returns>
    public bool SupplyNamespace(string name)
    {
        lock (_lock)
        {
            var key = new ObjectKey(ResourceType.Namespaces, "", name);
            return TryCreate(key, new JsonObject { ["status"] = new JsonObject { ["phase"] = "Active" } });
        }
    }

    private static IEnumerable<ObjectKey> GeneratedSecretsOf(Resource resource)
    {
        if (resource is KafkaUser user)
            yield return UserSecrets.KeyOf(user);
        if (resource is not KafkaCluster)
            yield break;
        foreach (var kind in Enum.GetValues<CaKind>())
            yield return SecretKey(resource, CertificateSecrets.TrustSecretName(resource.Metadata.Name, kind));
    }

    private static ObjectKey SecretKey(Resource resource, string name) =>
        new(ResourceType.Secrets, resource.Metadata.Namespace, name);

    private void SupplySecrets(Resource resource, List<ObjectKey> created)
    {
        foreach (var (name, data) in _secrets.For(resource))
        {
            var key = SecretKey(resource, name);
            if (_generatedSecrets.Contains(key))
                continue;
            if (TryCreate(key, []))
                created.Add(key);
            if (!_suppliedUids.TryGetValue(key, out var uid) || kubernetes.Store.Find(key)?.Object.Uid != uid)
                continue;
            kubernetes.Verbs.Update(key, Request, json =>
            {
                foreach (var (file, text) in data)
                    json.GetOrAddObject("data").SetDefault(file, Convert.ToBase64String(Encoding.UTF8.GetBytes(text)));
            });
        }
    }

    private void SupplyInfrastructure(KafkaCluster cluster, List<ObjectKey> created)
    {
        SupplyNodes(new RackAwareness().TopologyKey);
        foreach (var (_, value) in SpecValues.Of(cluster))
        {
            if (value is RackAwareness rack)
                SupplyNodes(rack.TopologyKey);
            if (value is not Volume { Class: { Length: > 0 } name })
                continue;
            var key = new ObjectKey(ResourceType.StorageClasses, "", name);
            if (TryCreate(key, new JsonObject { ["provisioner"] = "simulated", ["allowVolumeExpansion"] = true }))
                created.Add(key);
        }
    }

    private void SupplyNodes(string rackLabel)
    {
        foreach (var (index, zone) in Zones.Index())
        {
            var key = new ObjectKey(ResourceType.Nodes, "", $"node-{index}");
            // RFC 5737 reserves these addresses for documentation.
            var address = new JsonObject { ["type"] = "InternalIP", ["address"] = $"192.0.2.{index + 1}" };
            TryCreate(key, new JsonObject { ["status"] = new JsonObject { ["addresses"] = new JsonArray(address) } });
            kubernetes.Verbs.Update(key, Request, json =>
                json.GetOrAddObject("metadata").GetOrAddObject("labels").SetDefault(rackLabel, zone)
            );
        }
    }

    /// <returns>False if the object exists, or if no object can have its name.</returns>
    private bool TryCreate(ObjectKey key, JsonObject json)
    {
        if (kubernetes.Store.Find(key) is not null || ObjectRules.Validate(key, []).Any())
            return false;
        json["metadata"] = new JsonObject { ["name"] = key.Name, ["namespace"] = key.Namespace };
        _suppliedUids[key] = kubernetes.Verbs.Create(KubeObject.Of(key.Type, json), Request.User, Request.Manager).Uid;
        return true;
    }
}
