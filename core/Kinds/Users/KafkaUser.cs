using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using GitOpsKafka.Core.Identity;
using GitOpsKafka.Core.Kinds.ExternalClusters;
using GitOpsKafka.Core.Kinds.Users.Logins;

namespace GitOpsKafka.Core.Kinds.Users;

/// <summary>A principal of a Kafka cluster. Immutable.</summary>
[Description("A user of a Kafka cluster, with its credentials, ACLs and quotas.")]
public sealed record KafkaUser : Resource, IServerObject
{
    public const string KindName = "KafkaUser";

    [Required]
    public KafkaUserSpec Spec { get; init; } = new();

    public KafkaUserStatus? Status { get; init; }

    ResourceStatus? IServerObject.Status => Status;

    string IServerObject.Name => UserName;

    string? IServerObject.AdoptedName => Status?.UserName;

    string? IServerObject.FindHandoverObstacle(Resource successor) =>
        UserHandover.FindObstacle(this, (KafkaUser)successor);

    bool IServerObject.MustNotLeaveTo(Resource successor) =>
        successor is KafkaUser user && UserHandover.FindUnconfirmedCertificate(this, user) is not null;

    /// <summary>
    /// The name in Kafka: that of <c>spec.principal</c>, or <c>spec.userName</c>, or <c>metadata.name</c> by default.
    /// </summary>
    public string UserName =>
        Spec.Principal is { } principal ? KafkaPrincipal.NameOf(principal) : Spec.UserName ?? Metadata.Name;

    /// <summary>The key of the user's cluster, which can be of either kind and in another namespace.</summary>
    public ResourceKey ClusterKey => Spec.ClusterRef.KeyFor(this);
}

public sealed record KafkaUserSpec
{
    [Required, Description("The cluster that the user belongs to. Immutable.")]
    public ClusterRef ClusterRef { get; init; } = new();

    [MinLength(1), MaxLength(249)]
    [Description("Name of the user in Kafka, without the \"User:\" prefix. Defaults to metadata.name. Immutable.")]
    public string? UserName { get; init; }

    [
        MaxLength(KafkaPrincipal.MaxLength),
        RegularExpression(KafkaPrincipal.Pattern, ErrorMessage = KafkaPrincipal.PatternHint)
    ]
    [Description(
        "A principal whose credentials are managed elsewhere, such as User:CN=orders,O=Example. Only its ACLs and "
            + "quotas are managed. Cannot be combined with userName or authentication. Immutable."
    )]
    public string? Principal { get; init; }

    [Description(
        "How the user authenticates. If omitted, the operator manages only ACLs and quotas and "
            + "issues no credentials."
    )]
    public UserAuthentication? Authentication { get; init; }

    [MaxLength(2048)]
    [Description(
        "ACLs of the user. If the cluster has authorization enabled, operations that no " + "ACL allows are denied."
    )]
    public IReadOnlyList<Acl> Acls { get; init; } = [];

    [Description(
        "Per-broker quotas, shared by all clients of the user. " + "If omitted, the cluster's default quotas apply."
    )]
    public UserQuotas? Quotas { get; init; }

    [Description("Configures the generated Secret that contains the credentials and client properties.")]
    public UserSecret Secret { get; init; } = new();

    [DefaultValue(false), Description("If true, the user cannot be deleted.")]
    public bool DeletionProtection { get; init; }

    [MaxLength(16), Description("Temporary exceptions from the rules of policies for this user.")]
    public IReadOnlyList<RuleException>? Exceptions { get; init; }
}

public sealed record KafkaUserStatus : ResourceStatus
{
    [Description(DefaultsRecord.FieldDescription)]
    public string? AppliedDefaults { get; init; }

    [Description("Name of the user in Kafka, without the \"User:\" prefix.")]
    public string? UserName { get; init; }

    [Description("Name of the Secret that contains the credentials and client properties.")]
    public string? Secret { get; init; }

    [Description("Expiration time of the client certificate. Set only for mtls.")]
    public DateTimeOffset? CertificateExpiry { get; init; }

    [Description("Last handled value of the gitopskafka.io/rotate annotation.")]
    public string? Rotation { get; init; }

    [Description("Counts the replacements of the password, and returns to 1 after 128.")]
    public int? PasswordRevision { get; init; }

    [Description("The listeners for which the Secret has client properties.")]
    public IReadOnlyList<SecretEndpoint>? Endpoints { get; init; }

    [Description("Names and grace period of the credentials. Set only with spec.authentication.rotation.")]
    public CredentialsStatus? Credentials { get; init; }
}
