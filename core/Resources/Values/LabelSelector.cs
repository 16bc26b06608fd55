using System.ComponentModel;
using System.ComponentModel.DataAnnotations;

namespace GitOpsKafka.Core.Resources.Values;

/// <summary>
/// A standard Kubernetes label selector. An empty selector matches all objects. Immutable. Source:
/// https://kubernetes.io/docs/concepts/overview/working-with-objects/labels/#label-selectors.
/// </summary>
public sealed record LabelSelector
{
    [MaxLength(64), Description("Labels that an object must have.")]
    public IReadOnlyDictionary<string, string> MatchLabels { get; init; } = new Dictionary<string, string>();

    [MaxLength(64), Description("Label selector requirements. An object must meet all of them.")]
    public IReadOnlyList<LabelRequirement> MatchExpressions { get; init; } = [];
}

public sealed record LabelRequirement
{
    [Required, MinLength(1), MaxLength(317), Description("Key of the label.")]
    public string Key { get; init; } = "";

    [Required, AllowedValues("In", "NotIn", "Exists", "DoesNotExist")]
    [Description("Relationship of the label to the values: In, NotIn, Exists or DoesNotExist.")]
    public string Operator { get; init; } = "";

    [MaxLength(64), Description("Label values for the In and NotIn operators.")]
    public IReadOnlyList<string> Values { get; init; } = [];
}
