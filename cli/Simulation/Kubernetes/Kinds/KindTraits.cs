using GitOpsKafka.Cli.Simulation.Kubernetes.Apply;
using GitOpsKafka.Core.Operations;

namespace GitOpsKafka.Cli.Simulation.Kubernetes.Kinds;

/// <summary>
/// Describes how the API server treats one type: its subresources, generation, merge rules, defaults and validation.
/// Immutable.
/// </summary>
internal sealed record KindTraits(ResourceType Type, FieldRules Fields)
{
    public bool HasStatus { get; init; }

    public bool HasGeneration { get; init; }

    /// <summary>Sets the defaults of omitted fields, and converts quantities to their canonical form.</summary>
    public Action<JsonObject, ServerValues> SetDefaults { get; init; } = static (_, _) => { };

    /// <summary>
    /// Validates a write, given the old object (null on create) and the new one. It returns the errors in the API
    /// server's wording, or none if the write is valid.
    /// </summary>
    public Func<JsonObject?, JsonObject, IEnumerable<string>> Validate { get; init; } = static (_, _) => [];

    /// <summary>The field path of the replica count, or null if the type has no scale subresource.</summary>
    public string? ScalePath { get; init; }

    public static bool IsClusterScoped(ResourceType type) =>
        type.Kind is "Namespace" or "Node" or "PersistentVolume" or "StorageClass";

    public static KindTraits Of(ResourceType type)
    {
        var traits = new KindTraits(type, new FieldRules(type));
        return (type.Group, type.Kind) switch
        {
            (ResourceKinds.Group, _) => ForCustomResource(traits),
            _ when type == ResourceType.KafkaOperations => traits with
            {
                HasGeneration = true,
                Validate = static (old, json) =>
                    old is null || JsonNode.DeepEquals(old["spec"], json["spec"])
                        ? []
                        : [$"spec: Forbidden: {OperationKind.ImmutableSpec}"],
            },
            ("apps", "StatefulSet") => traits with
            {
                HasStatus = true,
                HasGeneration = true,
                ScalePath = ".spec.replicas",
                SetDefaults = static (json, _) => StatefulSetDefaults.SetDefaults(json),
                Validate = StatefulSetRules.Validate,
            },
            ("", "Service") => traits with { HasStatus = true, SetDefaults = ServiceDefaults.SetDefaults },
            ("", "Pod") => traits with
            {
                HasStatus = true,
                SetDefaults = static (json, _) => PodDefaults.SetPodDefaults(json),
                Validate = PodRules.Validate,
            },
            ("", "PersistentVolumeClaim") => traits with
            {
                HasStatus = true,
                SetDefaults = static (json, _) => PvcRules.SetDefaults(json),
                Validate = PvcRules.Validate,
            },
            ("", "Secret") => traits with { SetDefaults = static (json, _) => SecretDefaults.SetDefaults(json) },


            ("", "ConfigMap" or "Event" or "ServiceAccount")
            or
            ("rbac.authorization.k8s.io" or "storage.k8s.io", _)
            or ("coordination.k8s.io", _) => traits,
            _ => traits with { HasStatus = true, HasGeneration = true },
        };
    }

    private static KindTraits ForCustomResource(KindTraits traits)
    {
        var kind = ResourceKinds.Find(traits.Type.Kind);
        return traits with
        {
            HasStatus = true,
            HasGeneration = true,
            ScalePath = kind?.Scale?.SpecReplicas,
            SetDefaults = (json, _) => CustomResourceDefaults.SetDefaults(json, kind?.ClrType),
        };
    }
}
