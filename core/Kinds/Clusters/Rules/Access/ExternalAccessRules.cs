using GitOpsKafka.Core.Kinds.Clusters.Listeners;

namespace GitOpsKafka.Core.Kinds.Clusters.Rules.Access;

/// <summary>KC-039, KC-043, KC-044 and KC-048: how clients outside the Kubernetes cluster reach the brokers.</summary>
internal static class ExternalAccessRules
{
    private static readonly ListenerType[] ExternalTypes =
    [
        ListenerType.NodePort,
        ListenerType.LoadBalancer,
        ListenerType.Ingress,
        ListenerType.ClusterIp,
        ListenerType.Route,
        ListenerType.TlsRoute,
    ];

    /// <summary>
    /// Each option of <c>external</c>, with a test for whether it is set and the listener types that support it.
    /// </summary>
    private static readonly (string Field, Func<ExternalAccess, bool> IsSet, ListenerType[] Types)[] Options =
    [
        ("bootstrapHost", external => external.BootstrapHost is not null, ExternalTypes),
        ("brokerHost", external => external.BrokerHost is not null, ExternalTypes),
        ("advertisedPort", external => external.AdvertisedPort is not null, ExternalTypes),
        ("nodePort", external => external.NodePort is not null, [ListenerType.NodePort]),
        ("brokerNodePort", external => external.BrokerNodePort is not null, [ListenerType.NodePort]),
        ("addressType", external => external.AddressType is not null, [ListenerType.NodePort]),
        ("class", external => external.Class is not null, [ListenerType.LoadBalancer, ListenerType.Ingress]),
        ("sourceRanges", external => external.SourceRanges is { Count: > 0 }, [ListenerType.LoadBalancer]),
        ("loadBalancerIP", external => external.LoadBalancerIP is not null, [ListenerType.LoadBalancer]),
        ("parentRefs", external => external.ParentRefs is { Count: > 0 }, [ListenerType.TlsRoute]),
        ("brokers", external => external.Brokers is { Count: > 0 }, ExternalTypes),
        ("annotations", external => external.Annotations is { Count: > 0 }, ExternalTypes),
        ("bootstrapAnnotations", external => external.BootstrapAnnotations is { Count: > 0 }, ExternalTypes),
        ("certificateAndKey", external => external.CertificateAndKey is not null, ExternalTypes),
    ];

    public static IEnumerable<Rule> All { get; } =
    [
        Rule.State<KafkaCluster>(
            "KC-039",
            Severity.Warn,
            "External listeners use TLS",
            "Without TLS, credentials and records cross external networks in clear text.",
            CheckExternalTls
        ),
        Rule.State<KafkaCluster>(
            "KC-043",
            Severity.Deny,
            "A listener certificate requires TLS, and with mTLS the cluster CA must also be in use",
            "Brokers present the certificate only over TLS. To confirm that brokers have loaded a new clients CA, "
                + "the worker needs internalTls or a listener that presents a certificate from the cluster CA.",
            CheckListenerCertificates
        ),
        Rule.State<KafkaCluster>(
            "KC-044",
            Severity.Deny,
            "Ingress and route listeners have TLS and hosts, and each broker has its own address",
            "An ingress routes connections by the TLS host name (SNI). "
                + "If two brokers share an address, clients reach the wrong broker.",
            (cluster, _) => CheckIngressListeners(cluster).Concat(CheckBrokerHosts(cluster))
        ),
        Rule.State<KafkaCluster>(
            "KC-048",
            Severity.Deny,
            "External options match the listener type",
            "An option for another listener type would be silently ignored.",
            CheckOptionsMatchType
        ),
    ];

    /// <summary>Ingress listeners are skipped, because KC-044 denies them without TLS.</summary>
    private static IEnumerable<Finding> CheckExternalTls(KafkaCluster cluster, RuleInput input) =>
        from entry in ListenerRules.ListenersOf(cluster, listener =>
            listener is { Tls: false, Type: ListenerType.NodePort or ListenerType.LoadBalancer }
        )
        select Finding.FieldRemark(
            entry.Path,
            $"{(entry.Listener.Authentication is null ? "records" : "credentials and records")} would cross "
                + "the network in clear text; set tls: true"
        );

    private static IEnumerable<Finding> CheckListenerCertificates(KafkaCluster cluster, RuleInput input)
    {
        foreach (
            var entry in ListenerRules.ListenersOf(cluster, listener =>
                listener.External?.CertificateAndKey is not null
            )
        )
        {
            var certificate = entry.Path.Field("external").Field("certificateAndKey");
            if (!entry.Listener.Tls)
                yield return Finding.Forbidden(certificate, "requires tls: true");
            else if (
                !CanVerifyClientsCa(cluster)
                && entry.Listener.Authentication?.Type is ListenerAuthenticationType.Mtls
            )
                yield return Finding.Forbidden(
                    certificate,
                    "with type \"mtls\" requires internalTls: true, or another listener with tls: "
                        + "true and without certificateAndKey"
                );
        }
    }

    private static bool CanVerifyClientsCa(KafkaCluster cluster) =>
        cluster.Spec.InternalTls
        || ListenerRules
            .ListenersOf(cluster, listener => listener is { Tls: true, External: null or { CertificateAndKey: null } })
            .Length > 0;

    private static IEnumerable<Finding> CheckIngressListeners(KafkaCluster cluster) =>
        ListenerRules
            .ListenersOf(cluster, listener => listener.IsRoutedByHost)
            .SelectMany(entry => CheckIngress(entry.Path, entry.Listener, cluster));

    private static IEnumerable<Finding> CheckIngress(FieldPath path, Listener listener, KafkaCluster cluster)
    {
        var external = path.Field("external");
        if (!listener.Tls)
            yield return Finding.Invalid(
                path.Field("tls"),
                "false",
                "must be true: an ingress selects the broker by the TLS host name (SNI)"
            );
        if (listener is { Type: ListenerType.TlsRoute, External: null or { ParentRefs: null or [] } })
            yield return Finding.Required(external.Field("parentRefs"), "the Gateway that serves the routes");

        // OpenShift assigns a host to a Route that has none.
        if (listener.Type == ListenerType.Route)
            yield break;
        if (string.IsNullOrEmpty(listener.External?.BootstrapHost))
            yield return Finding.Required(external.Field("bootstrapHost"), "the host name that clients bootstrap from");
        if (cluster.BrokerIds().DefaultIfEmpty().Any(id => string.IsNullOrEmpty(listener.External?.HostOf(id))))
            yield return Finding.Required(
                external.Field("brokerHost"),
                $"the host name of each broker, with {ExternalAccess.IdPlaceholder} for the broker id"
            );
    }

    private static IEnumerable<Finding> CheckBrokerHosts(KafkaCluster cluster) =>
        from entry in ListenerRules.WithExternalOptions(cluster)
        let host = entry.Listener.External?.BrokerHost ?? ""
        where
            cluster.BrokerCount() > 1
            && entry.Listener.External?.Brokers is null or []
            && host.Length > 0
            && AdvertisesSamePort(entry.Listener)
            && !host.Contains(ExternalAccess.IdPlaceholder, StringComparison.Ordinal)
        select Finding.Invalid(
            entry.Path.Field("external").Field("brokerHost"),
            Print.Value(host),
            $"must contain {ExternalAccess.IdPlaceholder}: each of the "
                + $"{Print.Count(cluster.BrokerCount(), "broker")} needs its own host name"
        );

    /// <summary>
    /// Returns whether every broker advertises the same port. Node ports differ from broker to broker.
    /// </summary>
    private static bool AdvertisesSamePort(Listener listener) =>
        listener.Type is not ListenerType.Internal
        && (listener.Type is not ListenerType.NodePort || listener.External?.AdvertisedPort is not null);

    private static IEnumerable<Finding> CheckOptionsMatchType(KafkaCluster cluster, RuleInput input) =>
        from entry in ListenerRules.WithExternalOptions(cluster)
        from option in Options
        where option.IsSet(entry.Listener.External!) && !option.Types.Contains(entry.Listener.Type)
        select Finding.Forbidden(
            entry.Path.Field("external").Field(option.Field),
            $"only for type {string.Join(", ", option.Types.Select(Print.EnumValue))}"
        );
}
