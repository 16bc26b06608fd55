using System.ComponentModel;
using System.ComponentModel.DataAnnotations;

namespace GitOpsKafka.Core.Kinds.Users.Logins;

/// <summary>Configures the Secret that is generated for a user. Immutable.</summary>
public sealed record UserSecret
{
    [MinLength(1), MaxLength(NamePatterns.MaxSubdomainLength), DnsSubdomain]
    [Description("Name of the Secret. Defaults to metadata.name.")]
    public string? Name { get; init; }

    [MaxLength(64), Description("Additional labels for the Secret.")]
    public IReadOnlyDictionary<string, string> Labels { get; init; } = new Dictionary<string, string>();

    [MaxLength(64)]
    [Description(
        "Additional annotations for the Secret, for example for a tool that copies Secrets " + "to other namespaces."
    )]
    public IReadOnlyDictionary<string, string> Annotations { get; init; } = new Dictionary<string, string>();
}
