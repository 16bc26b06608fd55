namespace GitOpsKafka.Core.Kinds.Clusters.Rendering;

/// <summary>
/// Builds the configuration of a node's listeners: their ports, their security and their advertised addresses. Source:
/// https://kafka.apache.org/documentation/#security and KIP-651 for PEM certificate files.
/// </summary>
internal static class ListenerSettings
{
    /// <summary>
    /// The placeholder that the start script replaces with the pod's <see cref="NodeRuntimeAnnotations.Advertised"/>
    /// annotation.
    /// </summary>
    public const string AdvertisedPlaceholder = "@ADVERTISED@";

    public const string ProtocolMap = "listener.security.protocol.map";

    /// <summary>The listener for traffic to the controllers.</summary>
    public const string Controller = "CONTROLLER";

    /// <summary>The listener for traffic between brokers.</summary>
    public const string Replication = "REPLICATION";

    public static IEnumerable<KeyValuePair<string, string>> Build(NodeRoleView role)
    {
        var settings = new Dictionary<string, string>(StringComparer.Ordinal)
        {
            [ProtocolMap] = string.Join(',', Protocols(role)),
            ["listeners"] = string.Join(
                ',',
                InternalPorts(role)
                    .Concat(role.ClientListeners.Select(Port))
                    .Select(port => FormatListener(port, "0.0.0.0"))
            ),
            ["advertised.listeners"] = string.Join(',', AdvertisedListeners(role)),
        };
        if (role.JoinsQuorum)
            settings["controller.listener.names"] = string.Join(
                ',',
                role.Identity.ControllerListeners.Select(listener => listener.Name)
            );
        // During a migration, the active controller sends requests to the brokers that are in ZooKeeper mode.
        if (role.IsBroker || role.IsMigrating)
            settings["inter.broker.listener.name"] = role.Identity.ReplicationListeners[0].Name;
        // Without this setting, Kafka needs a restart to load a certificate that drops a name, as happens when a node's
        // address changes.
        if (role.HasCertificates)
            settings["ssl.allow.san.changes"] = "true";
        return [.. settings, .. InternalTls(role), .. role.ClientListeners.SelectMany(ClientListenerSettings)];
    }

    /// <summary>Returns the settings that the manifest gives to listeners with custom authentication.</summary>
    public static IEnumerable<KeyValuePair<string, string>> Custom(NodeRoleView role) =>
        from listener in role.ClientListeners
        from setting in CustomAuthentication.SettingsOf(listener.Spec)
        select Setting(listener.Name, setting.Key, setting.Value);

    private static IEnumerable<string> Protocols(NodeRoleView role)
    {
        var controllers = role.JoinsQuorum ? role.Identity.ControllerListeners : [];
        foreach (var listener in controllers.AddRange(role.Identity.ReplicationListeners))
            yield return $"{listener.Name}:{(listener.UsesTls ? "SSL" : "PLAINTEXT")}";
        foreach (var listener in role.ClientListeners)
            yield return $"{listener.Name}:{listener.Protocol}";
    }

    private static IEnumerable<string> AdvertisedListeners(NodeRoleView role)
    {
        foreach (
            var port in InternalPorts(role)
                .Concat(role.ClientListeners.Where(listener => !listener.IsExternal).Select(Port))
        )
            yield return FormatListener(port, role.Host("@POD@"));
        if (role.ClientListeners.Any(listener => listener.IsExternal))
            yield return AdvertisedPlaceholder;
    }

    /// <summary>Returns the ports for traffic between nodes.</summary>
    private static IEnumerable<(string Name, int Number)> InternalPorts(NodeRoleView role) =>
        role.InternalListeners.Select(listener => (listener.Name, listener.Port));

    private static (string Name, int Number) Port(ListenerView listener) => (listener.Name, listener.Spec.Port);

    private static string FormatListener((string Name, int Number) port, string host) =>
        $"{port.Name}://{host}:{port.Number}";

    /// <summary>
    /// Configures mutual TLS between nodes with certificates from the cluster CA. Only these listeners map a node
    /// certificate to <see cref="Principals.Node"/>. Client listeners trust the clients CA, and a node's name grants no
    /// privileges there.
    /// </summary>
    private static IEnumerable<KeyValuePair<string, string>> InternalTls(NodeRoleView role)
    {
        var (controller, replication) = (role.Identity.ControllerListeners, role.Identity.ReplicationListeners);
        // A broker also connects to the controllers, so it needs the configuration of their listener although it does
        // not listen on it.
        var listeners = role switch
        {
            { JoinsQuorum: false } => replication,
            { IsBroker: true } or { IsMigrating: true } => controller.AddRange(replication),
            _ => controller,
        };
        var names = listeners.Where(listener => listener.UsesTls).Select(listener => listener.Name);
        return names.SelectMany(name =>
            TlsSettings(
                    name,
                    CertificatePaths.NodeKeystore,
                    CertificatePaths.ClusterTrust,
                    requiresClientCertificate: true
                )
                .Append(Setting(name, "ssl.principal.mapping.rules", Principals.NodeMappingRules(role.Identity)))
        );
    }

    private static IEnumerable<KeyValuePair<string, string>> ClientListenerSettings(ListenerView listener)
    {
        if (listener.Spec.Tls)
        {
            var requiresClientCertificate = listener.Spec.Authentication?.Type is ListenerAuthenticationType.Mtls;
            foreach (
                var setting in TlsSettings(
                    listener.Name,
                    CertificatePaths.KeystoreOf(listener),
                    CertificatePaths.ClientsTrust,
                    requiresClientCertificate
                )
            )
                yield return setting;
            // The CA may issue the next certificate with a different subject, which Kafka would otherwise load only
            // after a restart (KIP-978).
            if (listener.OwnCertificate is not null)
                yield return Setting(listener.Name, "ssl.allow.dn.changes", "true");
            if (requiresClientCertificate)
                yield return Setting(listener.Name, "ssl.principal.mapping.rules", Principals.ClientMappingRules);
        }

        if (listener.Spec.Authentication?.Type is ListenerAuthenticationType.ScramSha512)
        {
            yield return Setting(listener.Name, "sasl.enabled.mechanisms", "SCRAM-SHA-512");
            yield return Setting(
                listener.Name,
                "scram-sha-512.sasl.jaas.config",
                "org.apache.kafka.common.security.scram.ScramLoginModule required;"
            );
        }

        foreach (var (name, value) in OAuthSettings.Of(listener))
            yield return Setting(listener.Name, name, value);
    }

    private static IEnumerable<KeyValuePair<string, string>> TlsSettings(
        string listener,
        string keystore,
        string trust,
        bool requiresClientCertificate
    )
    {
        yield return Setting(listener, "ssl.keystore.type", "PEM");
        yield return Setting(listener, "ssl.keystore.location", keystore);
        if (!requiresClientCertificate)
            yield break;
        yield return Setting(listener, "ssl.truststore.type", "PEM");
        yield return Setting(listener, "ssl.truststore.location", trust);
        yield return Setting(listener, "ssl.client.auth", "required");
    }

    private static KeyValuePair<string, string> Setting(string listener, string name, string value) =>
        KeyValuePair.Create($"listener.name.{listener.ToLowerInvariant()}.{name}", value);
}
