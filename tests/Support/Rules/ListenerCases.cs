using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Listeners;
using static GitOpsKafka.Tests.Support.Rules.RuleCase;
using static GitOpsKafka.Tests.Support.Rules.Samples;

namespace GitOpsKafka.Tests.Support.Rules;

internal static class ListenerCases
{
    private static KafkaCluster OnZooKeeper => ZooKeeperCases.ZooKeeperCluster;

    private const string ExternalTypes = "nodeport, loadbalancer, ingress, cluster-ip, route, tlsroute";

    private static readonly Listener Plain = Listener.Plain;

    private static readonly Listener Scram = new()
    {
        Name = "users",
        Port = 9094,
        Tls = true,
        Authentication = new ListenerAuthentication { Type = ListenerAuthenticationType.ScramSha512 },
    };

    private static readonly Listener LoadBalancerListener = new()
    {
        Name = "public",
        Port = 9095,
        Type = ListenerType.LoadBalancer,
        Tls = true,
        Authentication = null,
    };

    private static readonly ExternalAccess Hosts = new()
    {
        BootstrapHost = "kafka.example.com",
        BrokerHost = "broker-{id}.example.com",
    };

    /// <summary>A load balancer listener with the same broker host as <see cref="IngressListener"/>.</summary>
    private static readonly Listener LoadBalancerWithHost = LoadBalancerListener with
    {
        External = new ExternalAccess { BrokerHost = Hosts.BrokerHost },
    };

    private static readonly Listener IngressListener = new()
    {
        Name = "web",
        Port = 9096,
        Type = ListenerType.Ingress,
        Tls = true,
        Authentication = null,
        External = Hosts,
    };

    private static readonly ExternalAccess CustomCertificate = new()
    {
        CertificateAndKey = new CertificateAndKey { SecretName = "kafka-public" },
    };

    private static readonly Authorization Acls = new();

    public static IEnumerable<RuleCase> All { get; } =
    [
        Denies(
            "KC-035",
            Create(With(Plain, Scram with { Name = "plain" })),
            "spec.listeners[1].name: Duplicate value: \"plain\": each listener needs its own name",
            Create(With(Plain, Scram))
        ),
        Denies(
            "KC-035",
            Create(With(Plain with { Name = "controller" })),
            "spec.listeners[0].name: Forbidden: \"controller\" is reserved for a listener between nodes; "
                + "choose another name",
            Create(With(Plain))
        ),
        Denies(
            "KC-035",
            Create(With(Plain with { Name = "replication" })),
            "spec.listeners[0].name: Forbidden: \"replication\" is reserved for a listener between nodes; "
                + "choose another name",
            Create(With(Plain))
        ),
        Denies(
            "KC-036",
            Create(With(Plain, Scram with { Port = 9092 })),
            "spec.listeners[1].port: Duplicate value: 9092",
            Create(With(Plain, Scram))
        ),
        Denies(
            "KC-036",
            Create(With(Plain with { Port = 9091 })),
            "spec.listeners[0].port: Forbidden: 9091 is reserved for replication; use 9092 or higher",
            Create(With(Plain))
        ),
        Denies(
            "KC-036",
            Create(With(Plain with { Port = 9090 })),
            "spec.listeners[0].port: Forbidden: 9090 is reserved for controllers; use 9092 or higher",
            Create(With(Plain))
        ),
        Denies(
            "KC-036",
            Create(With(Plain with { Port = 443 })),
            "spec.listeners[0].port: Invalid value: 443: must be between 9092 and 65535",
            Create(With(Plain with { Port = 65535 }))
        ),
        Denies(
            "KC-035",
            Create(WithJmxExporter(Plain with { Name = "metrics" })),
            "spec.listeners[0].name: Forbidden: \"metrics\" is reserved for the metrics port; "
                + "choose another name, or remove spec.metrics.jmxExporter",
            Create(With(Plain with { Name = "metrics" }))
        ),
        Denies(
            "KC-036",
            Create(WithJmxExporter(Plain with { Port = 9404 })),
            "spec.listeners[0].port: Forbidden: 9404 is reserved for metrics; "
                + "use another port, or remove spec.metrics.jmxExporter",
            Create(With(Plain with { Port = 9404 }))
        ),
        Denies(
            "KC-037",
            Update(WithServedListeners(Scram), With(Scram with { Port = 9095 })),
            $"spec.listeners[0].port: Forbidden: {AddressChanged}",
            Update(With(Scram), With(Scram with { Port = 9095 }))
        ),
        Denies(
            "KC-037",
            Update(WithServedListeners(Scram), With(Scram with { Type = ListenerType.NodePort })),
            $"spec.listeners[0].type: Forbidden: {AddressChanged}",
            Update(WithServedListeners(Scram), With(Plain, Scram))
        ),
        Denies(
            "KC-037",
            Update(WithServedListeners(Plain), With(Plain with { Port = 9095 })),
            $"spec.listeners[0].port: Forbidden: {AddressChanged}",
            Update(WithServedListeners(IngressListener), With(IngressListener with { Port = 9097 }))
        ),
        Denies(
            "KC-037",
            Update(WithServedListeners(Plain, Scram), With(Plain, Scram with { Port = 9095 })),
            $"spec.listeners[1].port: Forbidden: {AddressChanged}",
            Update(
                With(Plain, Scram) with
                {
                    Status = WithServedListeners(Plain).Status,
                },
                With(Plain, Scram with { Port = 9095 })
            )
        ),
        Denies(
            "KC-038",
            Create(With(Mtls with { Tls = false })),
            "spec.listeners[0].authentication: Forbidden: type \"mtls\" requires tls: true",
            Create(With(Mtls))
        ),
        Warns(
            "KC-039",
            Create(With(LoadBalancerListener with { Tls = false })),
            "spec.listeners[0]: records would cross the network in clear text; set tls: true",
            Create(With(LoadBalancerListener))
        ),
        Warns(
            "KC-039",
            Create(With(Scram with { Tls = false, Type = ListenerType.NodePort })),
            "spec.listeners[0]: credentials and records would cross the network in clear text; set tls: true",
            Create(With(Scram with { Tls = false }))
        ),
        Denies(
            "KC-040",
            Create(WithAuthorization(Acls)),
            "spec.authorization: Forbidden: requires at least one authenticated listener",
            Create(WithAuthorization(Acls, Mtls))
        ),
        Denies(
            "KC-040",
            Create(WithAuthorization(Acls, Plain, LoadBalancerListener)),
            "spec.authorization: Forbidden: requires at least one authenticated listener",
            Create(WithAuthorization(Acls, Plain, Scram))
        ),
        Warns(
            "KC-041",
            Create(WithAuthorization(Acls, Plain, Scram)),
            "listener \"plain\" has no authentication: clients act as User:ANONYMOUS under the authorizer",
            Create(WithAuthorization(Acls, Scram))
        ),
        Warns(
            "KC-041",
            Create(WithAuthorization(Acls)),
            "listener \"plain\" has no authentication: clients act as User:ANONYMOUS under the authorizer",
            Create(With())
        ),
        Denies(
            "KC-043",
            Create(With(LoadBalancerListener with { Tls = false, External = CustomCertificate })),
            "spec.listeners[0].external.certificateAndKey: Forbidden: requires tls: true",
            Create(With(LoadBalancerListener with { External = CustomCertificate }))
        ),
        Denies(
            "KC-043",
            Create(With(Plain, Mtls with { Type = ListenerType.NodePort, External = CustomCertificate })),
            "spec.listeners[1].external.certificateAndKey: Forbidden: "
                + "with type \"mtls\" requires internalTls: true, or another listener with tls: "
                + "true and without certificateAndKey",
            Create(With(Scram, Mtls with { Type = ListenerType.NodePort, External = CustomCertificate }))
        ),
        Denies(
            "KC-044",
            Create(With(IngressListener with { Tls = false })),
            "spec.listeners[0].tls: Invalid value: false: must be true: "
                + "an ingress selects the broker by the TLS host name (SNI)",
            Create(With(IngressListener))
        ),
        Denies(
            "KC-044",
            Create(With(IngressListener with { External = null })),
            "spec.listeners[0].external.bootstrapHost: Required value: the host name that clients bootstrap from",
            Create(With(IngressListener))
        ),
        Denies(
            "KC-044",
            Create(With(IngressListener with { External = Hosts with { BrokerHost = null } })),
            "spec.listeners[0].external.brokerHost: Required value: "
                + "the host name of each broker, with {id} for the broker id",
            Create(With(IngressListener))
        ),
        Denies(
            "KC-044",
            Create(With(IngressListener with { External = Hosts with { BrokerHost = "broker.example.com" } })),
            "spec.listeners[0].external.brokerHost: Invalid value: \"broker.example.com\": "
                + "must contain {id}: each of the 3 brokers needs its own host name",
            Create(
                With(IngressListener with { External = Hosts with { BrokerHost = "broker.example.com" } })
                    .Brokers(1)
                    .Set(("default.replication.factor", "1"), ("min.insync.replicas", "1"))
            )
        ),
        Denies(
            "KC-044",
            Create(
                With(LoadBalancerListener with { External = new ExternalAccess { BrokerHost = "kafka.example.com" } })
            ),
            "spec.listeners[0].external.brokerHost: Invalid value: \"kafka.example.com\": must contain {id}: "
                + "each of the 3 brokers needs its own host name",
            Create(
                With(
                    LoadBalancerListener with
                    {
                        Type = ListenerType.NodePort,
                        External = new ExternalAccess { BrokerHost = "kafka.example.com" },
                    }
                )
            )
        ),
        Denies(
            "KC-045",
            Create(With(IngressListener with { External = Hosts with { BootstrapHost = "kafka_example" } })),
            "spec.listeners[0].external.bootstrapHost: Invalid value: \"kafka_example\": "
                + "must be a lowercase host name such as kafka.example.com",
            Create(With(IngressListener))
        ),
        Denies(
            "KC-045",
            Create(With(LoadBalancerListener with { External = new ExternalAccess { BrokerHost = "2001:db8::g" } })),
            "spec.listeners[0].external.brokerHost: Invalid value: \"2001:db8::g\": "
                + "must be a lowercase host name such as kafka.example.com",
            Create(With(LoadBalancerListener with { External = new ExternalAccess { BrokerHost = "2001:db8::{id}" } }))
        ),
        Denies(
            "KC-045",
            Create(With(IngressListener with { External = Hosts with { BootstrapHost = "broker-0.example.com" } })),
            "spec.listeners[0].external.brokerHost: Duplicate value: \"broker-{id}.example.com\"",
            Create(With(IngressListener with { External = Hosts with { BootstrapHost = "broker-a.example.com" } }))
        ),
        Denies(
            "KC-045",
            Create(With(IngressListener), With(IngressListener).Named("other")),
            "spec.listeners[0].external.bootstrapHost: Duplicate value: \"kafka.example.com\": "
                + "is already used by KafkaCluster streaming/other",
            Create(With(IngressListener), With(IngressListener), Prod.Named("other"))
        ),
        Denies(
            "KC-045",
            Create(With(IngressListener), With(IngressListener).Named("zeta"), With(IngressListener).Named("other")),
            "spec.listeners[0].external.brokerHost: Duplicate value: \"broker-{id}.example.com\": "
                + "is already used by KafkaCluster streaming/other",
            Create(With(LoadBalancerWithHost), With(IngressListener).Named("other"))
        ),
        Denies(
            "KC-045",
            Create(With(IngressListener, IngressListener with { Name = "again", Port = 9097 })),
            "spec.listeners[1].external.brokerHost: Duplicate value: \"broker-{id}.example.com\"",
            Create(With(LoadBalancerWithHost, IngressListener))
        ),
        Denies(
            "KC-045",
            Create(WithNumberedHosts("kafka7.example.com")),
            "spec.listeners[0].external.brokerHost: Duplicate value: \"kafka{id}.example.com\"",
            Create(WithNumberedHosts("kafka.example.com"))
        ),
        Denies(
            "KC-045",
            Create(WithNumberedHosts("kafka12.example.com")),
            "spec.listeners[0].external.brokerHost: Duplicate value: \"kafka{id}.example.com\"",
            Create(WithNumberedHosts("front12.example.com"))
        ),
        Warns(
            "KC-046",
            Create(With(WithNodePorts(29_999, 31_000))),
            "spec.listeners[0].external.nodePort: Invalid value: 29999: "
                + $"must be between 30000 and 32767, {CustomPortRange}",
            Create(With(WithNodePorts(30_000, 31_000)))
        ),
        Warns(
            "KC-046",
            Create(With(WithNodePorts(31_000, 32_766))),
            "spec.listeners[0].external.brokerNodePort: Invalid value: 32766: "
                + $"must be between 30000 and 32765, {CustomPortRange}",
            Create(With(WithNodePorts(31_000, 32_765)))
        ),
        Warns(
            "KC-046",
            Create(With(WithNodePorts(32_768, 31_000))),
            "spec.listeners[0].external.nodePort: Invalid value: 32768: "
                + $"must be between 30000 and 32767, {CustomPortRange}",
            Create(With(WithNodePorts(32_767, 31_000)))
        ),
        Denies(
            "KC-048",
            Create(With(IngressListener with { External = Hosts with { SourceRanges = ["10.0.0.0/8"] } })),
            "spec.listeners[0].external.sourceRanges: Forbidden: only for type loadbalancer",
            Create(With(LoadBalancerListener with { External = new ExternalAccess { SourceRanges = ["10.0.0.0/8"] } }))
        ),
        Denies(
            "KC-048",
            Create(With(Plain with { External = new ExternalAccess { Class = "metallb" } })),
            "spec.listeners[0].external.class: Forbidden: only for type loadbalancer, ingress",
            Create(With(LoadBalancerListener with { External = new ExternalAccess { Class = "metallb" } }))
        ),
        Denies(
            "KC-048",
            Create(With(Plain with { External = new ExternalAccess { AdvertisedPort = 443 } })),
            "spec.listeners[0].external.advertisedPort: Forbidden: only for type " + ExternalTypes,
            Create(With(IngressListener with { External = Hosts with { AdvertisedPort = 443 } }))
        ),
        Denies(
            "KC-048",
            Create(
                With(
                    LoadBalancerListener with
                    {
                        External = new ExternalAccess { AddressType = NodeAddressType.InternalIP },
                    }
                )
            ),
            "spec.listeners[0].external.addressType: Forbidden: only for type nodeport",
            Create(
                With(
                    LoadBalancerListener with
                    {
                        Type = ListenerType.NodePort,
                        External = new ExternalAccess { AddressType = NodeAddressType.InternalIP },
                    }
                )
            )
        ),
        Denies(
            "KC-048",
            Create(With(Scram with { External = CustomCertificate })),
            "spec.listeners[0].external.certificateAndKey: Forbidden: only for type " + ExternalTypes,
            Create(With(Scram with { Type = ListenerType.NodePort, External = CustomCertificate }))
        ),
        Denies(
            "KC-048",
            Create(With(Plain with { External = Hosts })),
            "spec.listeners[0].external.bootstrapHost: Forbidden: only for type " + ExternalTypes,
            Create(With(LoadBalancerListener with { External = Hosts }))
        ),
        Denies(
            "KC-045",
            Create(With(LoadBalancerListener with { External = Hosts with { BootstrapHost = "b{id}.example.com" } })),
            "spec.listeners[0].external.bootstrapHost: Invalid value: \"b{id}.example.com\": "
                + "must not contain {id}; use it in brokerHost",
            Create(With(LoadBalancerListener with { External = Hosts }))
        ),
        Denies(
            "KC-048",
            Create(With(Plain with { External = Hosts })),
            "spec.listeners[0].external.brokerHost: Forbidden: only for type " + ExternalTypes,
            Create(With(LoadBalancerWithHost))
        ),
        Denies(
            "KC-048",
            Create(With(WithNodePorts(31_000, 31_001) with { Type = ListenerType.LoadBalancer })),
            "spec.listeners[0].external.nodePort: Forbidden: only for type nodeport",
            Create(With(WithNodePorts(31_000, 31_001)))
        ),
        Denies(
            "KC-048",
            Create(With(WithNodePorts(31_000, 31_001) with { Type = ListenerType.Ingress })),
            "spec.listeners[0].external.brokerNodePort: Forbidden: only for type nodeport",
            Create(With(WithNodePorts(31_000, 31_001)))
        ),
        Denies(
            "KC-048",
            Create(With(WithAnnotation(Plain))),
            "spec.listeners[0].external.annotations: Forbidden: only for type " + ExternalTypes,
            Create(With(WithAnnotation(LoadBalancerListener)))
        ),
        Denies(
            "KC-133",
            Create(With(LoadBalancerListener with { External = new ExternalAccess { SourceRanges = ["10.0.0.0"] } })),
            "spec.listeners[0].external.sourceRanges[0]: Invalid value: \"10.0.0.0\": "
                + "must be a CIDR block such as 10.0.0.0/8 or 2001:db8::/32",
            Create(
                With(
                    LoadBalancerListener with
                    {
                        External = new ExternalAccess { SourceRanges = ["203.0.113.7/24", "2001:db8::/32"] },
                    }
                )
            )
        ),
        Denies(
            "KC-133",
            Create(WithSourceRange("203.0.113.7/33")),
            "spec.listeners[0].external.sourceRanges[0]: Invalid value: \"203.0.113.7/33\": "
                + "must be a CIDR block such as 10.0.0.0/8 or 2001:db8::/32",
            Create(WithSourceRange("203.0.113.7/32"))
        ),
        Denies(
            "KC-133",
            Create(WithSourceRange("2001:db8::7/129")),
            "spec.listeners[0].external.sourceRanges[0]: Invalid value: \"2001:db8::7/129\": "
                + "must be a CIDR block such as 10.0.0.0/8 or 2001:db8::/32",
            Create(WithSourceRange("2001:db8::7/128"))
        ),
        Denies(
            "KC-134",
            Update(
                With(LoadBalancerListener),
                With(LoadBalancerListener with { External = new ExternalAccess { Class = "metallb" } })
            ),
            "spec.listeners[0].external.class: Forbidden: is immutable; "
                + "add a listener with another name and remove this one after the clients have moved",
            Update(With(Plain), With(LoadBalancerListener with { External = new ExternalAccess { Class = "metallb" } }))
        ),
        Denies(
            "KC-134",
            Update(With(WithClass("cilium")), With(WithClass("metallb"))),
            "spec.listeners[0].external.class: Forbidden: is immutable; "
                + "add a listener with another name and remove this one after the clients have moved",
            Update(
                With(LoadBalancerListener),
                With(WithClass("metallb") with { Name = "next", Port = 9097 }, LoadBalancerListener)
            )
        ),
        Denies(
            "KC-136",
            Create(With(WithNodePorts(31_000, 30_998))),
            "spec.listeners[0].external.brokerNodePort: Duplicate value: 31000",
            Create(With(WithNodePorts(31_000, 31_001)))
        ),
        Denies(
            "KC-136",
            Create(
                With(WithNodePorts(31_000, 32_000), WithNodePorts(32_002, 33_000) with { Name = "other", Port = 9096 })
            ),
            "spec.listeners[1].external.nodePort: Duplicate value: 32002",
            Create(With(WithNodePorts(31_000, 32_000)))
        ),
        Denies(
            "KC-136",
            Create(With(WithNodePorts(31_000, 65_534))),
            "spec.listeners[0].external.brokerNodePort: Invalid value: 65534: "
                + "must be between 1 and 65533 to leave consecutive ports for 3 brokers",
            Create(With(WithNodePorts(31_000, 65_533)))
        ),
        Denies(
            "KC-101",
            Create(With(Mtls) with { Spec = With(Mtls).Spec with { Authorization = Acls } }),
            "spec.authorization: Forbidden: requires internalTls: true, so that nodes can authenticate to each other",
            Create(WithAuthorization(Acls, Mtls))
        ),
        Denies(
            "KC-102",
            Update(OnZooKeeper, OnZooKeeper with { Spec = OnZooKeeper.Spec with { InternalTls = true } }),
            "spec.internalTls: Forbidden: cannot change with ZooKeeper; migrate to KRaft first",
            Update(Prod, Prod with { Spec = Prod.Spec with { InternalTls = true } })
        ),
        Denies(
            "KC-103",
            Create(WithAuthorization(Acls with { SuperUsers = ["User:ada"] }, Mtls)),
            "spec.authorization.superUsers[0]: Invalid value: \"User:ada\": "
                + "must be a name without the prefix \"User:\" and without ';'",
            Create(WithAuthorization(Acls with { SuperUsers = ["ada"] }, Mtls))
        ),
        Denies(
            "KC-103",
            Create(WithAuthorization(Acls with { SuperUsers = ["ada;User:eve"] }, Mtls)),
            "spec.authorization.superUsers[0]: Invalid value: \"ada;User:eve\": "
                + "must be a name without the prefix \"User:\" and without ';'",
            Create(WithAuthorization(Acls with { SuperUsers = ["ada"] }, Mtls))
        ),
        Denies(
            "KC-130",
            Create(WithPeers(new NetworkPolicyPeer())),
            "spec.listeners[0].networkPolicyPeers[0]: Required value: podSelector, namespaceSelector or ipBlock",
            Create(WithPeers(new NetworkPolicyPeer { PodSelector = new LabelSelector() }))
        ),
        Denies(
            "KC-130",
            Create(WithPeers(IpBlockPeer("10.0.0.0/8") with { PodSelector = new LabelSelector() })),
            "spec.listeners[0].networkPolicyPeers[0].ipBlock: Forbidden: cannot be combined with selectors; "
                + "move it to a separate peer",
            Create(
                WithPeers(
                    IpBlockPeer("10.0.0.0/8"),
                    new NetworkPolicyPeer { PodSelector = new LabelSelector(), NamespaceSelector = new LabelSelector() }
                )
            )
        ),
        Denies(
            "KC-130",
            Create(WithPeers(IpBlockPeer("10.1.2.3/8"))),
            "spec.listeners[0].networkPolicyPeers[0].ipBlock.cidr: Invalid value: \"10.1.2.3/8\": "
                + "must be a CIDR block such as 10.0.0.0/8 or 2001:db8::/32",
            Create(WithPeers(IpBlockPeer("2001:db8:0::/48")))
        ),
        Denies(
            "KC-130",
            Create(WithPeers(IpBlockPeer("10/8"))),
            "spec.listeners[0].networkPolicyPeers[0].ipBlock.cidr: Invalid value: \"10/8\": "
                + "must be a CIDR block such as 10.0.0.0/8 or 2001:db8::/32",
            Create(WithPeers(IpBlockPeer("0.0.0.0/0")))
        ),
        Denies(
            "KC-130",
            Create(WithPeers(IpBlockPeer("[2001:db8::]/32"))),
            "spec.listeners[0].networkPolicyPeers[0].ipBlock.cidr: Invalid value: \"[2001:db8::]/32\": "
                + "must be a CIDR block such as 10.0.0.0/8 or 2001:db8::/32",
            Create(WithPeers(IpBlockPeer("2001:db8::/32")))
        ),
        Denies(
            "KC-130",
            Create(WithPeers(IpBlockPeer("10.0.0.0/8", "10.1.0.0/16", "11.1.0.0/16"))),
            "spec.listeners[0].networkPolicyPeers[0].ipBlock.except[1]: Invalid value: \"11.1.0.0/16\": "
                + "must be a smaller CIDR block within 10.0.0.0/8",
            Create(WithPeers(IpBlockPeer("10.0.0.0/8", "10.1.0.0/16", "10.2.0.0/16")))
        ),
        Denies(
            "KC-130",
            Create(WithPeers(IpBlockPeer("10.0.0.0/8", "10.0.0.0/8"))),
            "spec.listeners[0].networkPolicyPeers[0].ipBlock.except[0]: Invalid value: \"10.0.0.0/8\": "
                + "must be a smaller CIDR block within 10.0.0.0/8",
            Create(WithPeers(IpBlockPeer("10.0.0.0/8")))
        ),
        Denies(
            "KC-130",
            Create(WithPeers(NamespacePeer("my app", "x"))),
            "spec.listeners[0].networkPolicyPeers[0].namespaceSelector.matchLabels: Invalid value: "
                + "\"my app\": must be a label key such as app or example.com/app",
            Create(WithPeers(NamespacePeer("example.com/my_App", "x")))
        ),
        Denies(
            "KC-130",
            Create(WithPeers(NamespacePeer("app", "-x"))),
            "spec.listeners[0].networkPolicyPeers[0].namespaceSelector.matchLabels[app]: Invalid value: "
                + "\"-x\": must be a label value: up to 63 letters, digits, '-', '_' and '.', with a letter or "
                + "digit at both ends",
            Create(WithPeers(NamespacePeer("app", "")))
        ),
        Denies(
            "KC-130",
            Create(WithPeers(PodPeer("app", "In"))),
            "spec.listeners[0].networkPolicyPeers[0].podSelector.matchExpressions[0].values: Required value: "
                + "operator In requires at least one value",
            Create(WithPeers(PodPeer("app", "In", "billing")))
        ),
        Denies(
            "KC-130",
            Create(WithPeers(PodPeer("app", "Exists", "billing"))),
            "spec.listeners[0].networkPolicyPeers[0].podSelector.matchExpressions[0].values: Forbidden: "
                + "operator Exists checks only the key; remove the values",
            Create(WithPeers(PodPeer("app", "Exists")))
        ),
        Denies(
            "KC-130",
            Create(WithPeers(PodPeer("", "Exists"))),
            "spec.listeners[0].networkPolicyPeers[0].podSelector.matchExpressions[0].key: Invalid value: "
                + "\"\": must be a label key such as app or example.com/app",
            Create(WithPeers(PodPeer("app", "DoesNotExist")))
        ),
        Denies(
            "KC-130",
            Create(WithPeers(PodPeer("app", "NotIn", "a", "b c"))),
            "spec.listeners[0].networkPolicyPeers[0].podSelector.matchExpressions[0].values[1]: "
                + "Invalid value: \"b c\": must be a label value: up to 63 letters, digits, '-', '_' and '.', with "
                + "a letter or digit at both ends",
            Create(WithPeers(PodPeer("app", "NotIn", "a", "b")))
        ),
    ];

    private const string AddressChanged =
        "clients would lose the address that they use; add a listener with another name and remove this one "
        + "after the clients have moved, or allow the change in spec.exceptions";

    private const string CustomPortRange = "unless the API server has a different --service-node-port-range";

    private static KafkaCluster WithServedListeners(params Listener[] listeners) =>
        With(listeners) with
        {
            Status = new KafkaClusterStatus
            {
                Listeners =
                [
                    .. listeners.Select(listener => new ListenerStatus
                    {
                        Name = listener.Name,
                        BootstrapServers = "prod-bootstrap.streaming.svc:9092",
                    }),
                ],
            },
        };

    /// <summary>
    /// Returns a cluster whose broker hosts follow a common naming scheme: <c>kafka0.example.com</c> and so on.
    /// </summary>
    private static KafkaCluster WithNumberedHosts(string bootstrap) =>
        With(
            IngressListener with
            {
                External = new ExternalAccess { BootstrapHost = bootstrap, BrokerHost = "kafka{id}.example.com" },
            }
        );

    private static KafkaCluster WithSourceRange(string range) =>
        With(LoadBalancerListener with { External = new ExternalAccess { SourceRanges = [range] } });

    private static Listener WithClass(string name) =>
        LoadBalancerListener with
        {
            External = new ExternalAccess { Class = name },
        };

    private static Listener WithAnnotation(Listener listener) =>
        listener with
        {
            External = new ExternalAccess
            {
                Annotations = new Dictionary<string, string> { ["example.com/pool"] = "public" },
            },
        };

    private static Listener Mtls =>
        Scram with
        {
            Name = "services",
            Port = 9093,
            Authentication = new ListenerAuthentication { Type = ListenerAuthenticationType.Mtls },
        };

    private static KafkaCluster WithPeers(params NetworkPolicyPeer[] peers) =>
        With(Plain with { NetworkPolicyPeers = peers });

    private static NetworkPolicyPeer IpBlockPeer(string cidr, params string[] except) =>
        new()
        {
            IpBlock = new IpBlock { Cidr = cidr, Except = except },
        };

    private static NetworkPolicyPeer NamespacePeer(string key, string value) =>
        new()
        {
            NamespaceSelector = new LabelSelector { MatchLabels = new Dictionary<string, string> { [key] = value } },
        };

    private static NetworkPolicyPeer PodPeer(string key, string comparison, params string[] values) =>
        new()
        {
            PodSelector = new LabelSelector
            {
                MatchExpressions =
                [
                    new LabelRequirement
                    {
                        Key = key,
                        Operator = comparison,
                        Values = values,
                    },
                ],
            },
        };

    private static KafkaCluster WithJmxExporter(Listener listener) =>
        With(listener) with
        {
            Spec = With(listener).Spec with { Metrics = new Metrics { JmxExporter = true } },
        };

    private static Listener WithNodePorts(int bootstrap, int broker) =>
        LoadBalancerListener with
        {
            Type = ListenerType.NodePort,
            External = new ExternalAccess { NodePort = bootstrap, BrokerNodePort = broker },
        };

    private static KafkaCluster With(params Listener[] listeners) =>
        Prod with
        {
            Spec = Prod.Spec with { Listeners = listeners },
        };

    private static KafkaCluster WithAuthorization(Authorization authorization, params Listener[] listeners) =>
        Prod with
        {
            Spec = Prod.Spec with { Listeners = listeners, InternalTls = true, Authorization = authorization },
        };
}
