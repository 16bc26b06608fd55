using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using System.Text.Json.Serialization;

namespace GitOpsKafka.Core.Kinds.Clusters.Listeners;

/// <summary>A port on which the brokers accept client connections. Immutable.</summary>
public sealed record Listener
{
    /// <summary>The listener of a live cluster that was created without listeners, before they were required.</summary>
    public static Listener Plain { get; } =
        new()
        {
            Name = "plain",
            Port = 9092,
            Tls = false,
            Authentication = null,
        };

    [
        ListKey,
        Required,
        MaxLength(11),
        RegularExpression(
            "^[a-z][a-z0-9]{0,10}$",
            ErrorMessage = "must be a lowercase letter followed by up to 10 lowercase letters or digits, such as external"
        )
    ]
    [Description("Name of the listener, which is used in Service names. Must be unique in the list.")]
    public string Name { get; init; } = "";

    [Required, Range(9092, 65535), Description("Port on the brokers, from 9092 to 65535. Must be unique in the list.")]
    public int Port { get; init; }

    [DefaultValue(ListenerType.Internal)]
    [Description(
        "How the listener is exposed: internal, cluster-ip, nodeport, loadbalancer, ingress, route or tlsroute. "
            + "The type cluster-ip suits a service mesh or your own proxy. If an exception from KC-037 allows a new "
            + "type, no broker restarts until the new addresses exist."
    )]
    public ListenerType Type { get; init; }

    [JsonPropertyName("tls")]
    [Description("Required. If true, connections are encrypted with TLS, using certificates issued by the cluster CA.")]
    public bool? DeclaredTls { get; init; }

    /// <summary>Whether connections use TLS. False for a live listener that omits the field.</summary>
    [JsonIgnore]
    public bool Tls
    {
        get => DeclaredTls == true;
        init => DeclaredTls = value;
    }

    [JsonPropertyName("authentication")]
    [Description("Required. How clients authenticate. With {type: none}, they are anonymous.")]
    public ListenerAuthentication? DeclaredAuthentication { get; init; }

    /// <summary>How clients authenticate, or null if they are anonymous. Setting null declares the type none.</summary>
    [JsonIgnore]
    public ListenerAuthentication? Authentication
    {
        get => DeclaredAuthentication is { Type: not ListenerAuthenticationType.None } declared ? declared : null;
        init => DeclaredAuthentication = value ?? new ListenerAuthentication { Type = ListenerAuthenticationType.None };
    }

    [Description("Options for a listener of any type except internal.")]
    public ExternalAccess? External { get; init; }

    [MaxLength(64)]
    [Description(
        "Sources that are allowed to connect, as in a NetworkPolicy. A client must match at least one entry. "
            + "If omitted, all sources are allowed."
    )]
    public IReadOnlyList<NetworkPolicyPeer> NetworkPolicyPeers { get; init; } = [];

    /// <summary>Whether a proxy selects the broker by the TLS host name (SNI).</summary>
    internal bool IsRoutedByHost => Type is ListenerType.Ingress or ListenerType.Route or ListenerType.TlsRoute;
}
