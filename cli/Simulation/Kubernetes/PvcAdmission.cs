using System.Net;
using GitOpsKafka.Cli.Simulation.Kubernetes.Kinds;

namespace GitOpsKafka.Cli.Simulation.Kubernetes;

/// <summary>
/// Simulates the admission controllers for PVCs: it sets the default storage class, and allows expansion only if the
/// class supports it. Source:
/// https://kubernetes.io/docs/reference/access-authn-authz/admission-controllers/#persistentvolumeclaimresize.
/// </summary>
internal static class PvcAdmission
{
    private const string DefaultClassAnnotation = "storageclass.kubernetes.io/is-default-class";

    /// <param name="old">Null for a new PVC.</param>
    /// <exception cref="KubernetesApiException">
    /// The PVC requests more storage, but its class does not allow expansion.
    /// </exception>
    public static void Admit(ObjectKey key, JsonObject? old, JsonObject json, ObjectStore store)
    {
        var spec = json.GetOrAddObject("spec");
        if (old is null && DefaultClass(store) is { } name)
            spec.SetDefault("storageClassName", name);
        if (
            old is not null
            && PvcRules.SizeOf(json) > PvcRules.SizeOf(old)
            && !AllowsExpansion(spec.Text("storageClassName"), store)
        )
            throw new KubernetesApiException(
                HttpStatusCode.Forbidden,
                "Forbidden",
                $"{key.Type} \"{key.Name}\" is forbidden: only dynamically provisioned pvc can be resized and "
                    + "the storageclass that provisions the pvc must support resize"
            );
    }

    private static string? DefaultClass(ObjectStore store) =>
        store
            .List(ResourceType.StorageClasses, null)
            .Items.FirstOrDefault(storageClass => storageClass.Annotation(DefaultClassAnnotation) == "true")
            ?.Key.Name;

    private static bool AllowsExpansion(string? name, ObjectStore store) =>
        name is not null
        && store.Find(new ObjectKey(ResourceType.StorageClasses, "", name))?.Object.At("allowVolumeExpansion")
            is { ValueKind: JsonValueKind.True };
}
