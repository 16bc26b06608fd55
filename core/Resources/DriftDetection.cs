using System.ComponentModel;
using System.ComponentModel.DataAnnotations;

namespace GitOpsKafka.Core.Resources;

/// <summary>Configures drift detection for the Kubernetes objects generated from a resource. Immutable.</summary>
public sealed record DriftDetection
{
    [MaxLength(32), Description("Fields that other controllers may change.")]
    public IReadOnlyList<DriftIgnoreRule> Ignore { get; init; } = [];
}

/// <summary>Exempts fields of generated objects from drift detection. Immutable.</summary>
public sealed record DriftIgnoreRule
{
    [Required, MinLength(1), MaxLength(32)]
    [Description(
        "Field paths as drift events print them, such as spec.template.spec.containers[name=kafka].resources. "
            + "A * at the end of a key in brackets matches any text. The fields are set on creation and never updated."
    )]
    public IReadOnlyList<string> Paths { get; init; } = [];

    [Description("The objects that the rule applies to. Defaults to all generated objects.")]
    public DriftIgnoreTarget? Target { get; init; }
}

/// <summary>Selects generated objects by kind and name. Immutable.</summary>
public sealed record DriftIgnoreTarget
{
    [AllowedValues(
        "StatefulSet",
        "Service",
        "Ingress",
        "ConfigMap",
        "ServiceAccount",
        "NetworkPolicy",
        "PodDisruptionBudget"
    )]
    [Description("Kind of the objects. Defaults to all kinds.")]
    public string? Kind { get; init; }

    [MinLength(1), MaxLength(253), Description("Name of the object, such as orders-brokers. Defaults to all names.")]
    public string? Name { get; init; }
}
