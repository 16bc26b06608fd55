using k8s.Models;

namespace GitOpsKafka.Core.Rendering;

/// <summary>The names and labels that all objects of a resource with one StatefulSet share. Immutable.</summary>
/// <param name="Uid">The UID of the live resource, which owns the objects. Empty if it does not exist yet.</param>
internal abstract record WorkloadIdentity(Resource Resource, string Role, string Application, string Uid)
{
    /// <summary>The name of the StatefulSet, and of the other objects of which there is only one.</summary>
    public string Name => $"{Resource.Metadata.Name}-{Role}";

    public string Namespace => Resource.Metadata.Namespace;

    /// <summary>
    /// The value of the label <see cref="MetadataKeys.Cluster"/>. It contains a dot, which no KafkaCluster name can, so
    /// no cluster mistakes these objects for its own.
    /// </summary>
    public string Label => $"{Role}.{Resource.Metadata.Name}";

    public Dictionary<string, string> Selector => new(StringComparer.Ordinal) { [MetadataKeys.Cluster] = Label };

    public ObjectKey StatefulSetKey => new(ResourceType.StatefulSets, Namespace, Name);

    public V1ObjectMeta Metadata(string name, IReadOnlyDictionary<string, string>? annotations = null)
    {
        var metadata = Rendered.Metadata(Resource, Uid, name, Rendered.Labels(Resource, Application, Selector));
        if (annotations is { Count: > 0 })
            metadata.Annotations = new Dictionary<string, string>(annotations, StringComparer.Ordinal);
        return metadata;
    }

    /// <summary>
    /// Renders the StatefulSet, whose pods Kubernetes replaces when the template changes. The pods have no Kubernetes
    /// credentials and meet the restricted Pod Security Standard.
    /// </summary>
    public KubeObject StatefulSet(
        int replicas,
        string serviceName,
        V1PodSpec pod,
        IDictionary<string, string>? annotations,
        PodTemplate? overrides
    )
    {
        pod.AutomountServiceAccountToken = false;
        pod.EnableServiceLinks = false;
        pod.SecurityContext = PodSecurity.PodContext();
        var metadata = new V1ObjectMeta
        {
            Labels = Rendered.Labels(Resource, Application, Selector),
            Annotations = annotations,
        };
        var spec = new V1StatefulSetSpec
        {
            Replicas = replicas,
            ServiceName = serviceName,
            // A pod that never became ready must not block the rollout of the next template.
            PodManagementPolicy = "Parallel",
            // The default partition is set explicitly, so that a manual change that pauses the rollout is reverted.
            UpdateStrategy = new V1StatefulSetUpdateStrategy
            {
                Type = "RollingUpdate",
                RollingUpdate = new V1RollingUpdateStatefulSetStrategy { Partition = 0 },
            },
            Selector = new V1LabelSelector { MatchLabels = Selector },
            Template = new V1PodTemplateSpec { Metadata = metadata, Spec = pod },
        };
        var statefulSet = new V1StatefulSet { Metadata = Metadata(Name), Spec = spec };
        return PodOverrides.Add(Rendered.Object(ResourceType.StatefulSets, statefulSet), overrides);
    }

    /// <summary>Returns the generated objects that are not being deleted, by type and then by name.</summary>
    public IEnumerable<KubeObject> FindGenerated(IEnumerable<ResourceType> types, ObservedState observed) =>
        types.SelectMany(type =>
            observed
                .InNamespace(type, Namespace)
                .Where(live => live.Label(MetadataKeys.Cluster) == Label && live.IsOwnedBy(Uid) && !live.IsTerminating)
                .OrderBy(live => live.Key.Name, StringComparer.Ordinal)
        );
}
