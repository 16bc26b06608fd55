using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using System.Text.Json.Serialization;
using GitOpsKafka.Core.Kinds.Topics;

namespace GitOpsKafka.Core.Kinds.Karapace;

/// <summary>
/// The spec fields that the HTTP services of a cluster share: schema registries and REST proxies. Immutable.
/// </summary>
public abstract record HttpService : StatelessPods
{
    [Required, Description("The KafkaCluster to connect to, in the same namespace. Immutable.")]
    public ObjectRef ClusterRef { get; init; } = new();

    [Description("Enables HTTPS. If omitted, the pods serve plain HTTP.")]
    public ServerTls? Tls { get; init; }

    [JsonPropertyName("authentication")]
    [Description(
        "Client authentication. With {type: none}, clients are anonymous. The field is required if the pods have "
            + "a userRef or the cluster has an authorizer, unless tls requires client certificates."
    )]
    public HttpAuthentication? DeclaredAuthentication { get; init; }

    /// <summary>How clients log in, or null if they need no password. Setting null declares the type none.</summary>
    [JsonIgnore]
    public HttpAuthentication? Authentication
    {
        get => DeclaredAuthentication is { Type: not HttpAuthenticationType.None } declared ? declared : null;
        init => DeclaredAuthentication = value ?? new HttpAuthentication { Type = HttpAuthenticationType.None };
    }

    /// <summary>Whether a client needs neither a password nor a certificate.</summary>
    [JsonIgnore]
    public bool IsAnonymous => Authentication is null && Tls?.ClientCertificates != ClientCertificateUse.Required;

    [Description("Exposes the service outside the Kubernetes cluster. If omitted, the service is internal only.")]
    public HttpExposure? Expose { get; init; }
}

public sealed record ServerTls : CertificateAndKey
{
    [DefaultValue(ClientCertificateUse.None)]
    [Description("Client certificate policy: none, requested or required. A SchemaRegistry does not support required.")]
    public ClientCertificateUse ClientCertificates { get; init; }

    [Description(
        "CA certificates that verify client certificates, in PEM format. "
            + "Required unless clientCertificates is none."
    )]
    public SecretValue? ClientAuthorities { get; init; }
}

public enum ClientCertificateUse
{
    [JsonStringEnumMemberName("none")]
    None,

    [JsonStringEnumMemberName("requested")]
    Requested,

    [JsonStringEnumMemberName("required")]
    Required,
}

public sealed record HttpAuthentication
{
    [DefaultValue(HttpAuthenticationType.Basic)]
    [Description(
        "Authentication type. A SchemaRegistry supports basic, which checks passwords against the users "
            + "field. A RestProxy supports kafka: clients log in with the password of a KafkaUser, whose ACLs apply. "
            + "With none, both serve every client that can connect."
    )]
    public HttpAuthenticationType Type { get; init; }

    [Description(
        "Users for basic authentication, one name:password,role entry per line, with any further roles "
            + "separated by commas. All users can read, the write role can also register schemas, and the "
            + "admin role has "
            + "full access. The operator logs in as the first admin."
    )]
    public SecretValue? Users { get; init; }

    [Description(
        "Whether clients may send their passwords without TLS, for example if a service mesh encrypts the connections."
    )]
    public bool? AllowCleartext { get; init; }
}

public enum HttpAuthenticationType
{
    [JsonStringEnumMemberName("basic")]
    Basic,

    [JsonStringEnumMemberName("kafka")]
    Kafka,

    [JsonStringEnumMemberName("none")]
    None,
}

public sealed record HttpExposure
{
    [Required, Description("How the service is exposed: nodeport, loadbalancer or ingress.")]
    public HttpExposureType Type { get; init; }

    [MaxLength(253), Description("Host name that clients connect to. Required for ingress.")]
    public string? Host { get; init; }

    [MaxLength(253)]
    [Description(
        "Load balancer class or ingress class. To change the class of a load balancer, remove spec.expose in "
            + "one commit and add it again in the next."
    )]
    public string? Class { get; init; }

    [MaxLength(64), Description("CIDR ranges from which the load balancer accepts connections, such as 10.0.0.0/8.")]
    public IReadOnlyList<string> SourceRanges { get; init; } = [];

    [MaxLength(64), Description("Annotations of the Service or Ingress, for the load balancer or ingress controller.")]
    public IReadOnlyDictionary<string, string> Annotations { get; init; } = new Dictionary<string, string>();
}

public enum HttpExposureType
{
    [JsonStringEnumMemberName("nodeport")]
    NodePort,

    [JsonStringEnumMemberName("loadbalancer")]
    LoadBalancer,

    [JsonStringEnumMemberName("ingress")]
    Ingress,
}
