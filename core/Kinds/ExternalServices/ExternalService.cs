using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using System.Text.Json.Serialization;
using GitOpsKafka.Core.Connections;
using GitOpsKafka.Core.Identity;
using GitOpsKafka.Core.Tenancy;

namespace GitOpsKafka.Core.Kinds.ExternalServices;

/// <summary>A schema registry or Connect cluster that GitOpsKafka does not run. Immutable.</summary>
public abstract record ExternalService : Resource, IServerResource, IExternalServer
{
    ServerIdentity IServerResource.Identity =>
        ServerIdentity.OfUrl(Common.Connection.Url) with
        {
            IsExternal = true,
            Credentials = Common.Connection.Authentication?.SecretRef is { } secret
                ? $"{Metadata.Namespace}/{secret.Name}"
                : null,
            IsUnreached =
                CommonStatus?.Conditions.Any(condition => condition is { Type: "Ready", Status: "True" }) == false,
            IsReadOnly = Common.Mode == ManagementMode.Observe,
        };

    /// <summary>The status, which has the same type in both kinds.</summary>
    internal abstract ExternalServiceStatus? CommonStatus { get; }

    /// <summary>The part of the spec that both kinds have.</summary>
    internal abstract ExternalServiceSpec Common { get; }

    /// <summary>
    /// The entries of <c>spec.tenants</c>. Before schema validation, the list and its items may be null.
    /// </summary>
    internal abstract IReadOnlyList<ServiceTenant>? Tenants { get; }

    ExternalPolicy IExternalServer.CreatePolicy() =>
        new(Common.Mode, Common.AllowDeletion)
        {
            Noun = this is ExternalSchemaRegistry ? "the registry" : "Kafka Connect",
            CheckedGeneration = CommonStatus?.ObservedGeneration,
            ExplainForeignName = (_, name) =>
                Common.Ownership is not { } ownership || TenantGrant.Covers(ownership.Prefixes, name)
                    ? null
                    : $"the name {Print.Value(name)} matches no prefix in spec.ownership.prefixes",
        };
}

/// <summary>The spec fields that external registries and Connect clusters share. Immutable.</summary>
public abstract record ExternalServiceSpec
{
    [Required, Description("How GitOpsKafka connects. The Secrets must be in the namespace of this resource.")]
    public HttpConnectionSpec Connection { get; init; } = new();

    [JsonPropertyName("mode")]
    [Description(
        "Required. Either Manage, which applies the manifests, or Observe, which reports drift and writes nothing. In "
            + "Observe mode, a failed connector is not restarted, and a Schema differs unless it is the latest version "
            + "of its subject. Lookups and validations still use POST and PUT requests."
    )]
    public ManagementMode? DeclaredMode { get; init; }

    /// <inheritdoc cref="ExternalModeRule.Omitted"/>
    [JsonIgnore]
    public ManagementMode Mode
    {
        get => DeclaredMode ?? ExternalModeRule.Omitted;
        init => DeclaredMode = value;
    }

    [Description("Limits the names that resources can manage. If omitted, they can manage any name.")]
    public OwnedPrefixes? Ownership { get; init; }

    [Description(
        "Configures the reports about subjects or connectors that no resource declares. By default, each change "
            + "within spec.ownership is reported once. It is never reverted. The versions of such a subject are not "
            + "compared. An object that GitOpsKafka may no longer list is reported as deleted."
    )]
    public ServiceUndeclaredChanges? UndeclaredChanges { get; init; }

    [DefaultValue(false)]
    [Description(
        "If true, deleting a Schema or KafkaConnector can delete its subject or connector on the server. If "
            + "false, only the resource is deleted. A subject is soft-deleted, and only if the schema was registered "
            + "in it. A connector is kept if it was only observed or never matched its manifest."
    )]
    public bool AllowDeletion { get; init; }

    [MinLength(2), MaxLength(32), Duration]
    [Description(
        "How long a subject or connector is kept after Git has removed it, such as 24h. "
            + "A revert in that time cancels the deletion. If omitted, there is no delay."
    )]
    public string? DeletionDelay { get; init; }
}

public sealed record OwnedPrefixes
{
    [Required, MaxLength(256)]
    [Description("Name prefixes of the subjects or connectors that can be managed. Use [] for none.")]
    public IReadOnlyList<string> Prefixes { get; init; } = [];
}

/// <summary>Grants other namespaces the use of an external service. Immutable.</summary>
public record ServiceTenant
{
    private protected const int MaxItems = 64;

    [Required, MinLength(1), MaxLength(MaxItems)]
    [Description("Namespaces of the tenant. They share its prefixes. A namespace belongs to one tenant.")]
    public IReadOnlyList<string> Namespaces { get; init; } = [];

    [MaxLength(MaxItems)]
    [Description("Name prefixes of the subjects or connectors that the tenant can manage. If omitted, there are none.")]
    public IReadOnlyList<string> Prefixes { get; init; } = [];
}
