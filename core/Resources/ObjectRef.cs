using System.ComponentModel;
using System.ComponentModel.DataAnnotations;

namespace GitOpsKafka.Core.Resources;

/// <summary>References an object in the same namespace. The referencing field determines its kind. Immutable.</summary>
public sealed record ObjectRef : IReference
{
    [ListKey, Required, MinLength(1), MaxLength(NamePatterns.MaxSubdomainLength), DnsSubdomain]
    [Description("Name of the object, in the same namespace.")]
    public string Name { get; init; } = "";
}
