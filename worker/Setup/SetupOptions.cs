using System.ComponentModel.DataAnnotations;

namespace GitOpsKafka.Worker.Setup;

/// <summary>Configures the steps that the worker performs to complete an installation.</summary>
public sealed class SetupOptions
{
    public const string Section = "Setup";

    /// <summary>The namespace in which GitOpsKafka is installed.</summary>
    /// <value>The default is <c>gitopskafka</c>.</value>
    [Required]
    public string Namespace { get; set; } = "gitopskafka";

    /// <summary>Whether to set the label <c>gitopskafka.io/operator=true</c> on that namespace at startup.</summary>
    /// <value>The default is false.</value>
    public bool LabelNamespace { get; set; }

    /// <summary>
    /// The ConfigMap in that namespace from which the worker creates a GitSource. Its key <c>name</c> holds the name,
    /// and its key <c>spec</c> holds the spec as JSON. The Helm chart creates this ConfigMap.
    /// </summary>
    public string? SourceConfigMap { get; set; }
}
