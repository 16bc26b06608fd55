using k8s;
using k8s.Models;

namespace GitOpsKafka.Core.Rendering;

/// <summary>Builds the objects and the parts of objects that several kinds generate. Pure.</summary>
internal static class Rendered
{
    /// <summary>Converts a model to the JSON that is applied. A typed model gets its apiVersion and kind.</summary>
    public static KubeObject Object<T>(ResourceType type, T model)
    {
        if (model is IKubernetesObject typed)
        {
            typed.ApiVersion = type.ApiVersion;
            typed.Kind = type.Kind;
        }

        return KubeObject.Of(type, JsonSerializer.Deserialize<JsonElement>(KubernetesJson.Serialize(model)));
    }

    /// <summary>Returns the metadata of an object that a resource controls.</summary>
    /// <param name="uid">The UID of the resource. If it is empty, the object gets no owner.</param>
    public static V1ObjectMeta Metadata(Resource owner, string uid, string name, IDictionary<string, string> labels) =>
        new()
        {
            Name = name,
            NamespaceProperty = owner.Metadata.Namespace,
            Labels = labels,
            OwnerReferences =
                uid.Length == 0 ? null : [Owner(owner.GetType().Name, owner.Metadata.Name, uid, isController: true)],
        };

    /// <summary>Returns the selector together with the standard labels of an application that a resource runs.</summary>
    public static Dictionary<string, string> Labels(
        Resource owner,
        string application,
        IDictionary<string, string> selector
    ) =>
        new(selector, StringComparer.Ordinal)
        {
            ["app.kubernetes.io/name"] = application,
            ["app.kubernetes.io/instance"] = owner.Metadata.Name,
            ["app.kubernetes.io/managed-by"] = MetadataKeys.FieldManager,
        };

    public static KubeObject ConfigMap(V1ObjectMeta metadata, IDictionary<string, string> files) =>
        Object(ResourceType.ConfigMaps, new V1ConfigMap { Metadata = metadata, Data = files });

    public static KubeObject Service(V1ObjectMeta metadata, V1ServiceSpec spec) =>
        Object(ResourceType.Services, new V1Service { Metadata = metadata, Spec = spec });

    /// <summary>Returns a Service that gives each pod a DNS name, even before the pod is ready.</summary>
    public static KubeObject HeadlessService(
        V1ObjectMeta metadata,
        IDictionary<string, string> selector,
        IList<V1ServicePort> ports
    ) =>
        Service(
            metadata,
            new V1ServiceSpec
            {
                Type = "ClusterIP",
                ClusterIP = "None",
                PublishNotReadyAddresses = true,
                Selector = selector,
                Ports = ports,
            }
        );

    public static V1ServicePort ServicePort(string name, int number, int? nodePort = null) =>
        new()
        {
            Name = name,
            Port = number,
            TargetPort = number,
            NodePort = nodePort,
            Protocol = "TCP",
        };

    /// <summary>Returns an owner reference to a GitOpsKafka resource.</summary>
    public static V1OwnerReference Owner(string kind, string name, string uid, bool? isController) =>
        new()
        {
            ApiVersion = ResourceKinds.ApiVersion,
            Kind = kind,
            Name = name,
            Uid = uid,
            Controller = isController,
        };

    /// <summary>Returns the source of a projected volume that has a file for each of these keys of a Secret.</summary>
    public static V1VolumeProjection SecretFiles(string secret, params (string Key, string File)[] files) =>
        new()
        {
            Secret = new V1SecretProjection
            {
                Name = secret,
                Items = [.. files.Select(file => new V1KeyToPath { Key = file.Key, Path = file.File })],
            },
        };
}
