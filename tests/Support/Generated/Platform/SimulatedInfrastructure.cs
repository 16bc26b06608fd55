using System.Buffers;
using System.Text.RegularExpressions;
using GitOpsKafka.Cli.Simulation.Kubernetes;

namespace GitOpsKafka.Tests.Support.Generated.Platform;

/// <summary>
/// The parts of the Kubernetes cluster that neither Git nor the product manages: machines, load balancers, namespaces,
/// the prerequisites of a history and the objects of the installation.
/// </summary>
internal sealed partial class SimulatedInfrastructure
{
    private const int Machines = 3;

    /// <summary>Stands for the namespace controller's entry in <c>spec.finalizers</c>.</summary>
    private const string NamespaceFinalizer = "kubernetes";

    private static readonly ResourceType[] PrerequisiteTypes =
    [
        ResourceType.Namespaces,
        ResourceType.Secrets,
        ResourceType.ConfigMaps,
        ResourceType.ServiceAccounts,
        ResourceType.PersistentVolumeClaims,
        ResourceType.StorageClasses,
    ];

    private readonly SimulatedKubernetes _api;
    private readonly List<KubeObject> _prerequisites = [];

    /// <summary>False for a namespace that was deleted and must not be created again yet.</summary>
    private readonly SortedDictionary<string, bool> _isNamespaceWanted = new(StringComparer.Ordinal);

    private int _loadBalancers;

    public SimulatedInfrastructure(SimulatedKubernetes api)
    {
        _api = api;
        api.Writer.RequiresNamespaces = true;
        for (var number = 0; number < Machines; number++)
            CreateMachine(number);
        CreateInstallation();
    }

    public void CreatePrerequisites(string yaml)
    {
        var file = ObjectFile.Parse("prerequisites.yaml", Encoding.UTF8.GetBytes(yaml), ManifestLimits.Default);
        if (file.Errors is [var error, ..])
            throw new FormatException($"{error}");
        foreach (var json in file.Objects.Select(ToJson))
        {
            var type = PrerequisiteTypes.Single(candidate => json.GetProperty("kind").ValueEquals(candidate.Kind));
            var prerequisite = KubeObject.Of(type, json);
            var @namespace = type == ResourceType.Namespaces ? prerequisite.Key.Name : prerequisite.Key.Namespace;
            if (@namespace.Length > 0 && !_isNamespaceWanted.ContainsKey(@namespace))
                CreateNamespace(@namespace);
            if (type == ResourceType.Namespaces)
                continue;
            _prerequisites.Add(prerequisite);
            Create(prerequisite);
        }
    }

    /// <summary>Creates the namespaces that the files name, unless an incident has deleted them.</summary>
    public void CreateNamespacesOf(IEnumerable<string> files)
    {
        var names = files.SelectMany(file => NamespaceField().Matches(file)).Select(match => match.Groups[1].Value);
        foreach (var name in names.Where(name => !_isNamespaceWanted.ContainsKey(name)))
            CreateNamespace(name);
    }

    /// <summary>Creates a namespace with its prerequisites, as soon as its deletion has completed.</summary>
    public void CreateNamespace(string name)
    {
        _isNamespaceWanted[name] = true;
        if (_api.Store.Find(KeyOf(name)) is not null)
            return;
        Create(
            ResourceType.Namespaces,
            $$"""{"metadata": {"name": "{{name}}", "finalizers": ["{{NamespaceFinalizer}}"]} }"""
        );
        foreach (var prerequisite in _prerequisites.Where(prerequisite => prerequisite.Key.Namespace == name))
            Create(prerequisite);
    }

    public void DeleteNamespace(string name)
    {
        if (!_api.Verbs.Delete(KeyOf(name), null, SimulatedUser.Person))
            return;
        _isNamespaceWanted[name] = false;
        Reconcile();
    }

    /// <summary>Does the work of the namespace controller, the load balancer controller and the routers.</summary>
    public void Reconcile()
    {
        foreach (
            var terminating in _api.Store.List(ResourceType.Namespaces, null).Items.Where(live => live.IsTerminating)
        )
            Empty(terminating);
        foreach (var service in _api.Store.List(ResourceType.Services, null).Items)
        {
            var isBalanced = service.At("spec", "type")?.ValueEquals("LoadBalancer") == true;
            if (isBalanced != service.At("status", "loadBalancer", "ingress").HasValue)
                SetAddress(service, isBalanced ? $"192.0.2.{++_loadBalancers % 256}" : null);
        }

        SimulatedRouters.Reconcile(_api);
    }

    private static JsonElement ToJson(ManifestNode node)
    {
        var buffer = new ArrayBufferWriter<byte>();
        using (var writer = new Utf8JsonWriter(buffer))
            node.WriteTo(writer);
        return JsonElement.Parse(buffer.WrittenSpan);
    }

    private static ObjectKey KeyOf(string @namespace) => new(ResourceType.Namespaces, "", @namespace);

    private void Empty(KubeObject @namespace)
    {
        var name = @namespace.Key.Name;
        var content = _api.Store.FindAll(live => live.Key.Namespace == name);
        foreach (var live in content.Where(live => !live.IsTerminating))
        {
            try
            {
                _api.Verbs.Delete(live.Key, null, SimulatedUser.Controllers);
            }
            catch (KubernetesApiException denial) when (denial.Message.Contains("denied", StringComparison.Ordinal))
            {
                // The namespace stays terminating, and the next pass repeats the deletion.
            }
        }

        if (!content.IsEmpty)
            return;
        _api.Writer.Remove(@namespace.Key, @namespace.Uid);
        if (_isNamespaceWanted[name])
            CreateNamespace(name);
    }

    private void SetAddress(KubeObject service, string? address) =>
        _api.Verbs.Update(
            service.Key,
            new WriteRequest("cloud-controller", "status", SimulatedUser.Controllers),
            json =>
                json["status"]!["loadBalancer"] = JsonNode.Parse(
                    address is null ? "{}" : $$"""{"ingress": [{"ip": "{{address}}"}]}"""
                )
        );

    private void CreateMachine(int number) =>
        Create(
            ResourceType.Nodes,
            $$"""
            {"metadata": {"name": "node-{{number}}", "labels": {"kubernetes.io/hostname": "node-{{number}}",
               "topology.kubernetes.io/zone": "zone-{{number}}", "topology.kubernetes.io/region": "region-0"} },
             "status": {"addresses": [{"type": "InternalIP", "address": "10.0.0.{{number + 1}}"},
               {"type": "ExternalIP", "address": "203.0.113.{{number + 1}}"},
               {"type": "InternalDNS", "address": "node-{{number}}.internal.test"},
               {"type": "ExternalDNS", "address": "node-{{number}}.external.test"},
               {"type": "Hostname", "address": "node-{{number}}"}] } }
            """
        );

    /// <summary>Creates the ConfigMap for the repository's status, and the StatefulSet with the image.</summary>
    private void CreateInstallation()
    {
        CreateNamespace("gitopskafka");
        Create(
            ResourceType.ConfigMaps,
            $$"""
            {"metadata": {"name": "{{RepositoryConfigMap.Name}}", "namespace": "gitopskafka",
              "labels": {"{{MetadataKeys.Cluster}}": "{{RepositoryConfigMap.ClusterLabel}}"} } }
            """
        );
        Create(
            ResourceType.StatefulSets,
            """
            {"metadata": {"name": "gitopskafka-worker", "namespace": "gitopskafka"},
             "spec": {"replicas": 0, "serviceName": "gitopskafka-worker",
               "selector": {"matchLabels": {"app": "worker"}},
               "template": {"metadata": {"labels": {"app": "worker"}},
                 "spec": {"containers": [{"name": "worker", "image": "registry.example.com/gitopskafka:0.1.0"}]}}}}
            """
        );
    }

    private void Create(ResourceType type, string json) => Create(KubeObject.Of(type, JsonNode.Parse(json)!));

    private void Create(KubeObject desired) => _api.Verbs.Create(desired, SimulatedUser.Person, "kubectl");

    [GeneratedRegex("""\bnamespace"?: *["']?([a-z0-9]([a-z0-9-]*[a-z0-9])?)""")]
    private static partial Regex NamespaceField();
}
