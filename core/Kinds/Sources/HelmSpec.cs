using System.ComponentModel;
using System.ComponentModel.DataAnnotations;

namespace GitOpsKafka.Core.Kinds.Sources;

/// <summary>Configures how the Helm charts of a GitSource are rendered. Immutable.</summary>
public sealed record HelmSpec
{
    public const string NamespacePattern = "^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$";

    public const string NamespaceHint = "must be at most 63 lowercase letters, digits and '-'";

    public const string ReleaseNamePattern = "^[a-z0-9]([-a-z0-9.]{0,51}[a-z0-9])?$";

    public const string ReleaseNameHint = "must be at most 53 lowercase letters, digits, '-' and '.'";

    [MaxLength(32)]
    [Description("Values files, as paths from the repository root. A later file overrides an earlier one.")]
    public IReadOnlyList<string> ValuesFiles { get; init; } = [];

    [Description("Inline values, which override the values files. Do not put secrets here.")]
    public FreeFormObject? Values { get; init; }

    [MaxLength(53), RegularExpression(ReleaseNamePattern, ErrorMessage = ReleaseNameHint)]
    [Description("The release name. Defaults to the name of the chart.")]
    public string? ReleaseName { get; init; }

    [MaxLength(63), RegularExpression(NamespacePattern, ErrorMessage = NamespaceHint)]
    [Description(
        "The release namespace, and the namespace of rendered resources without one. "
            + "Defaults to spec.defaultNamespace."
    )]
    public string? Namespace { get; init; }
}
