using GitOpsKafka.Cli.Simulation.Kubernetes;
using GitOpsKafka.Cli.Simulation.Kubernetes.Kinds;

namespace GitOpsKafka.Cli.Simulation.Nodes;

/// <summary>
/// Binds PVCs immediately and expands their volumes after a delay, like a storage driver with online expansion. Not
/// thread-safe.
/// </summary>
internal sealed class VolumeController(SimulatedKubernetes api, Kubelet kubelet, TimeProvider clock)
{
    /// <summary>The default StorageClass of every simulated cluster. It allows volume expansion.</summary>
    public const string StandardClass = "standard";

    private static readonly TimeSpan ExpansionTime = TimeSpan.FromSeconds(5);

    private readonly Dictionary<string, DateTimeOffset> _expansionDueAt = new(StringComparer.Ordinal);

    /// <summary>The time at which the next expansion completes; null if none is in progress.</summary>
    public DateTimeOffset? NextDue => _expansionDueAt.Count == 0 ? null : _expansionDueAt.Values.Min();

    public void CreateDefaultStorageClass()
    {
        var annotations = new JsonObject { ["storageclass.kubernetes.io/is-default-class"] = "true" };
        var json = ResourceType.StorageClasses.NewObject(
            new JsonObject { ["name"] = StandardClass, ["annotations"] = annotations }
        );
        json["provisioner"] = "simulated";
        json["allowVolumeExpansion"] = true;
        api.Verbs.Create(KubeObject.Of(ResourceType.StorageClasses, json), SimulatedUser.Controllers, "kubectl");
    }

    public void Reconcile()
    {
        var pvcs = api.Store.List(ResourceType.PersistentVolumeClaims, null).Items;
        foreach (
            var deletedUid in _expansionDueAt.Keys.Except(pvcs.Select(pvc => pvc.Uid), StringComparer.Ordinal).ToArray()
        )
            _expansionDueAt.Remove(deletedUid);
        foreach (var pvc in pvcs.Where(pvc => !HasRequestedSize(pvc) && kubelet.FindVolumeProblem(pvc) is null))
        {
            if (pvc.Status.Phase == "Pending")
                Bind(pvc, isResizing: false);
            else if (kubelet.IsUsedOnFailedNode(pvc))
                _expansionDueAt.Remove(pvc.Uid);
            else if (!_expansionDueAt.TryGetValue(pvc.Uid, out var due))
                StartExpansion(pvc);
            else if (due <= clock.GetUtcNow() && _expansionDueAt.Remove(pvc.Uid))
                Bind(pvc, isResizing: false);
        }
    }

    private static bool HasRequestedSize(KubeObject pvc) =>
        pvc.Status.Capacity is { } capacity && capacity == PvcRules.SizeOf(pvc.ToNode());

    private void StartExpansion(KubeObject pvc)
    {
        _expansionDueAt[pvc.Uid] = clock.GetUtcNow() + ExpansionTime;
        Bind(pvc, isResizing: true);
    }

    private void Bind(KubeObject pvc, bool isResizing) =>
        api.Verbs.UpdateAsController(pvc.Key, "storage-driver", "status", json =>
        {
            var status = json.GetOrAddObject("status");
            status["phase"] = "Bound";
            status["accessModes"] = json.GetOrAddObject("spec")["accessModes"]?.DeepClone();
            status.Remove("conditions");
            if (isResizing)
                status["conditions"] = new JsonArray(new JsonObject { ["type"] = "Resizing", ["status"] = "True" });
            else
                status["capacity"] = new JsonObject
                {
                    ["storage"] = pvc.At("spec", "resources", "requests", "storage")?.GetString(),
                };
        });
}
