using System.ComponentModel;
using System.ComponentModel.DataAnnotations;

namespace GitOpsKafka.Core.Policies;

/// <summary>The requirements of a policy for users. Immutable.</summary>
public sealed record UserPolicy
{
    [MinLength(1), MaxLength(512), Description("Regular expression that the whole name of a user must match.")]
    public string? NamePattern { get; init; }

    [Description("The highest effective quotas of a user.")]
    public QuotaCeilings? MaxQuotas { get; init; }

    [MaxLength(64), Description("Permissions that the ACLs of a user must not allow.")]
    public IReadOnlyList<ForbiddenAcl>? ForbiddenAcls { get; init; }
}

public sealed record QuotaCeilings
{
    [Description("Highest producerByteRate, such as 10Mi.")]
    public ConfigValue? ProducerByteRate { get; init; }

    [Description("Highest consumerByteRate, such as 20Mi.")]
    public ConfigValue? ConsumerByteRate { get; init; }

    [Range(0, 1_000_000), Description("Highest requestPercentage.")]
    public double? RequestPercentage { get; init; }

    [Range(0, 1_000_000), Description("Highest controllerMutationRate.")]
    public double? ControllerMutationRate { get; init; }
}

public sealed record ForbiddenAcl
{
    [Description("The resource type. Defaults to every type.")]
    public AclResourceType? Type { get; init; }

    [MinLength(1), MaxLength(16)]
    [Description("The forbidden operations. Defaults to all operations.")]
    public IReadOnlyList<AclOperation>? Operations { get; init; }

    [MinLength(1), MaxLength(249)]
    [Description("Forbids only ACLs that can match a name with this prefix. With *, only ACLs on all names.")]
    public string? Prefix { get; init; }
}
