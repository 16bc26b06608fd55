using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Rendering;
using GitOpsKafka.Core.Kinds.Karapace.Registries;
using GitOpsKafka.Core.Kinds.Karapace.RestProxies;
using GitOpsKafka.Core.Rendering;

namespace GitOpsKafka.Core.Kinds.Karapace.Rendering;

/// <summary>
/// Builds the environment variables that configure Karapace, whose names start with <see cref="Prefix"/>.
/// <see cref="KarapaceStartScript"/> adds the values from Secrets. Source:
/// https://github.com/Aiven-Open/karapace/blob/6.2.0/src/karapace/core/config.py.
/// </summary>
internal static class KarapaceEnvironment
{
    public const string Prefix = "KARAPACE_";

    /// <summary>
    /// Enough replicas to tolerate one unavailable broker. Kafka's internal topics use the same number.
    /// </summary>
    private const int DefaultReplicationFactor = 3;

    /// <summary>The keys of <c>spec.producer.config</c> that the proxy supports, with their variables.</summary>
    public static IReadOnlyDictionary<string, string> ProducerSettings { get; } =
        new Dictionary<string, string>(StringComparer.Ordinal)
        {
            ["acks"] = "PRODUCER_ACKS",
            ["compression.type"] = "PRODUCER_COMPRESSION_TYPE",
            ["linger.ms"] = "PRODUCER_LINGER_MS",
            ["max.request.size"] = "PRODUCER_MAX_REQUEST_SIZE",
        };

    /// <summary>The keys of <c>spec.consumer.config</c> that the proxy supports, with their variables.</summary>
    public static IReadOnlyDictionary<string, string> ConsumerSettings { get; } =
        new Dictionary<string, string>(StringComparer.Ordinal)
        {
            ["enable.auto.commit"] = "CONSUMER_ENABLE_AUTO_COMMIT",
            ["fetch.min.bytes"] = "FETCH_MIN_BYTES",
            ["session.timeout.ms"] = "SESSION_TIMEOUT_MS",
        };

    /// <summary>
    /// Returns the variable name for a key of <c>spec.config</c>. The keys are those of Karapace's own configuration.
    /// </summary>
    public static string NameOf(string key) => Prefix + key.ToUpperInvariant();

    /// <summary>
    /// Returns the variables without <see cref="Prefix"/>, excluding those from <c>spec.config</c>. Validation rules
    /// also call this method, so it never throws, even for an invalid resource.
    /// </summary>
    /// <param name="listener">The listener through which the pods connect to Kafka.</param>
    public static IEnumerable<(string Name, string Value)> Variables(
        KarapaceIdentity identity,
        KarapaceRelatedResources related,
        ListenerView listener
    ) =>
        [
            .. CommonVariables(identity),
            .. KafkaVariables(related, listener),
            .. identity.Spec is RestProxySpec proxy
                ? ProxyVariables(identity, proxy, related, listener)
                : RegistryVariables(identity, related.Cluster),
        ];

    private static IEnumerable<(string Name, string Value)> CommonVariables(KarapaceIdentity identity)
    {
        // Python listens on either IPv4 or IPv6, never both. On an IPv6-only Kubernetes cluster, the manifest must set
        // the host to "::".
        if (!identity.Spec.Config.ContainsKey("host"))
            yield return ("HOST", "0.0.0.0");
        yield return ("PORT", Format(identity.Port));
        // Each pod advertises its own name, because registry pods forward writes to the leader, and a consumer exists
        // only in the pod that created it.
        yield return ("ADVERTISED_HOSTNAME", PodHost(identity));
        // Without the port, a newly elected leader does not recognize itself and forwards writes to itself until it
        // runs out of connections.
        yield return ("ADVERTISED_PORT", Format(identity.Port));
        yield return ("ADVERTISED_PROTOCOL", identity.Scheme);
        yield return ("CLIENT_ID", $"$({KarapacePods.PodNameVariable})");
        if (!identity.Spec.Config.ContainsKey("log_level"))
            yield return ("LOG_LEVEL", "INFO");
        yield return ("PROTOBUF_RUNTIME_DIRECTORY", KarapacePods.WorkFolder);
        if (identity.Spec.Tls is not { } tls)
            yield break;
        yield return ("SERVER_TLS_CERTFILE", $"{KarapaceFiles.Folder}/{KarapaceFiles.ServerCertificate}");
        yield return ("SERVER_TLS_KEYFILE", $"{KarapaceFiles.Folder}/{KarapaceFiles.ServerKey}");
        yield return (
            "SERVER_TLS_CLIENT_AUTH",
            tls.ClientCertificates switch
            {
                ClientCertificateUse.Required => "required",
                ClientCertificateUse.Requested => "optional",
                _ => "none",
            }
        );
    }

    private static IEnumerable<(string Name, string Value)> KafkaVariables(
        KarapaceRelatedResources related,
        ListenerView listener
    )
    {
        yield return ("BOOTSTRAP_URI", BootstrapAddress(listener));
        yield return ("SECURITY_PROTOCOL", listener.Protocol);
        if (listener.Spec.Tls)
            yield return ("SSL_CAFILE", $"{KarapaceFiles.Folder}/{KarapaceFiles.ClusterTrust}");
        if (listener.Spec.Authentication?.Type == ListenerAuthenticationType.ScramSha512)
            yield return ("SASL_MECHANISM", "SCRAM-SHA-512");
        if (related.User is { Spec.Authentication.Type: ListenerAuthenticationType.ScramSha512 } user)
            yield return ("SASL_PLAIN_USERNAME", EnvironmentText.Literal(user.UserName));
        if (related.User is not { Spec.Authentication.Type: ListenerAuthenticationType.Mtls })
            yield break;
        yield return ("SSL_CERTFILE", $"{KarapaceFiles.Folder}/{KarapaceFiles.UserCertificate}");
        yield return ("SSL_KEYFILE", $"{KarapaceFiles.Folder}/{KarapaceFiles.UserKey}");
    }

    private static IEnumerable<(string Name, string Value)> RegistryVariables(
        KarapaceIdentity identity,
        KafkaCluster cluster
    )
    {
        var spec = ((SchemaRegistry)identity.Resource).Spec;
        yield return ("KARAPACE_REGISTRY", "true");
        yield return ("TOPIC_NAME", EnvironmentText.Literal(spec.Topic));
        yield return (
            "REPLICATION_FACTOR",
            Format(
                cluster.EffectiveNumber("default.replication.factor") is > 1 and { } replicationFactor
                    ? replicationFactor
                    : Math.Min(DefaultReplicationFactor, cluster.BrokerCount())
            )
        );
        yield return ("COMPATIBILITY", Print.EnumValue(spec.Compatibility));
        // The pods elect their writer through a Kafka group. Two registries in the same group would treat each other's
        // pods as their own.
        yield return ("GROUP_ID", identity.Name);
    }

    private static IEnumerable<(string Name, string Value)> ProxyVariables(
        KarapaceIdentity identity,
        RestProxySpec spec,
        KarapaceRelatedResources related,
        ListenerView listener
    )
    {
        yield return ("KARAPACE_REST", "true");
        // Karapace takes whole seconds, and 0 would disable the timeout.
        var idleTimeout = DurationText.TryParse(spec.Consumer.IdleTimeout) ?? TimeSpan.MaxValue;
        yield return ("CONSUMER_IDLE_DISCONNECT_TIMEOUT", Format((long)Math.Ceiling(idleTimeout.TotalSeconds)));
        if (spec.Authentication is not null)
        {
            yield return ("REST_AUTHORIZATION", "true");
            yield return ("SASL_BOOTSTRAP_URI", BootstrapAddress(listener));
        }

        // The base URI at which clients reach the consumer that they created. External clients cannot resolve pod
        // names.
        if (spec.Expose is { Host: { } host, Type: not HttpExposureType.NodePort } exposure)
            yield return (
                "REST_BASE_URI",
                $"{identity.Scheme}://{EnvironmentText.Literal(host)}{(exposure.Type == HttpExposureType.Ingress ? "" : $":{spec.Port}")}"
            );
        else if (!spec.Config.ContainsKey("rest_base_uri"))
            yield return ("REST_BASE_URI", $"{identity.Scheme}://{PodHost(identity)}:{spec.Port}");
        if (spec.MaxRequestBytes is { } maxBytes)
            yield return (
                "HTTP_REQUEST_MAX_SIZE",
                decimal.Truncate(maxBytes.Value).ToString(CultureInfo.InvariantCulture)
            );
        foreach (
            var (name, value) in spec.Producer.Config.Where(setting =>
                ProducerSettings.ContainsKey(setting.Key) && setting.Value is not null
            )
        )
            yield return (ProducerSettings[name], EnvironmentText.Literal(value.Text));
        foreach (
            var (name, value) in spec.Consumer.Config.Where(setting =>
                ConsumerSettings.ContainsKey(setting.Key) && setting.Value is not null
            )
        )
            yield return (ConsumerSettings[name], EnvironmentText.Literal(value.Text));
        if (related.Registry is not { } liveRegistry || KarapaceIdentity.Of(liveRegistry) is not { } registry)
            yield break;
        yield return ("REGISTRY_SCHEME", registry.Scheme);
        yield return ("REGISTRY_HOST", registry.Host);
        yield return ("REGISTRY_PORT", Format(registry.Port));
    }

    private static string PodHost(KarapaceIdentity identity) =>
        $"$({KarapacePods.PodNameVariable}).{identity.HeadlessServiceName}.{identity.Namespace}.svc";

    private static string BootstrapAddress(ListenerView listener) =>
        $"{listener.Identity.BootstrapHost}:{listener.Spec.Port}";

    private static string Format(long number) => number.ToString(CultureInfo.InvariantCulture);
}
