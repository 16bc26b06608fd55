using System.ComponentModel;
using System.ComponentModel.DataAnnotations;

namespace GitOpsKafka.Core.Resources.Values;

/// <summary>
/// References a value that is stored in a Secret instead of the manifest. It has the same form as a container's
/// <c>valueFrom</c>. Immutable.
/// </summary>
public sealed record SecretValue
{
    [Required, Description("Selects the Secret key that contains the value.")]
    public SecretKeyRef SecretKeyRef { get; init; } = new();
}

public sealed record SecretKeyRef
{
    [Required, MinLength(1), MaxLength(NamePatterns.MaxSubdomainLength), DnsSubdomain]
    [Description("Name of the Secret, in the same namespace.")]
    public string Name { get; init; } = "";

    [Required, MinLength(1), MaxLength(253), Description("Key in the Secret.")]
    public string Key { get; init; } = "";
}
