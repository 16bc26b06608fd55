using System.ComponentModel;
using System.ComponentModel.DataAnnotations;

namespace GitOpsKafka.Core.Policies;

/// <summary>Standards that the owner of a server sets for the resources that use it. Immutable.</summary>
public record Policy
{
    /// <summary>The maximum length of <c>spec.policies</c>.</summary>
    public const int MaxCount = 64;

    /// <summary>The description of <c>spec.policies</c>.</summary>
    public const string ListDescription =
        "Standards for the resources that use this one. An existing violation is only a warning.";

    [ListKey, Required, MinLength(1), MaxLength(63), Description("Unique name of the policy.")]
    public string Name { get; init; } = "";

    [DefaultValue(PolicyAction.Deny), Description("Either Deny, which rejects a violation, or Warn, which reports it.")]
    public PolicyAction Action { get; init; }

    [DefaultValue(PolicyScope.All)]
    [Description("Either All, for all namespaces, or Tenant, for each tenant separately.")]
    public PolicyScope Scope { get; init; }

    [MinLength(1), MaxLength(Tenant.MaxCount)]
    [Description("With the scope Tenant, limits the policy to the tenants that have one of these namespaces.")]
    public IReadOnlyList<string>? Tenants { get; init; }

    [MinLength(1), MaxLength(256), Description("Text to add to each violation.")]
    public string? Message { get; init; }

    [MaxLength(256), RegularExpression("^https?://[!-~]+$", ErrorMessage = "must be an http or https URL")]
    [Description("URL to add to each violation.")]
    public string? Link { get; init; }

    [DefaultValue(true), Description("If false, the spec.exceptions of a resource do not waive this policy.")]
    public bool AllowExceptions { get; init; } = true;

    [MaxLength(16), Description("Labels that each topic, user, group and schema must have.")]
    public IReadOnlyList<string>? RequiredLabels { get; init; }

    [Description("Requirements for schemas. For an ExternalSchemaRegistry, put the policy in that resource.")]
    public SchemaPolicy? Schemas { get; init; }
}

/// <summary>A policy of a Kafka cluster. Immutable.</summary>
public sealed record ClusterPolicy : Policy
{
    [Description("Requirements for topics.")]
    public TopicPolicy? Topics { get; init; }

    [Description("Requirements for users.")]
    public UserPolicy? Users { get; init; }
}

public sealed record SchemaPolicy
{
    [Required, MinLength(1), MaxLength(7), Description("The compatibility levels that a subject can have.")]
    public IReadOnlyList<SchemaCompatibility> Compatibility { get; init; } = [];
}

public enum PolicyAction
{
    Deny,
    Warn,
}

public enum PolicyScope
{
    All,
    Tenant,
}
