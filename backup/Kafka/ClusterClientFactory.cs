using GitOpsKafka.Clients.Kafka.Connections;

namespace GitOpsKafka.Backup.Kafka;

/// <summary>Creates the Kafka client of a backup or a restore.</summary>
internal static class ClusterClientFactory
{
    private static readonly TimeSpan RequestTimeout = TimeSpan.FromSeconds(30);

    /// <summary>
    /// Creates a client that connects on first use. It reads the certificate files for each new connection.
    /// </summary>
    /// <param name="properties">
    /// Further security properties by their librdkafka or Java names. They take precedence over the connection's files.
    /// </param>
    /// <exception cref="BackupException">An address or a security property is invalid or unsupported.</exception>
    public static ClusterClient Create(
        KafkaConnection connection,
        TimeProvider time,
        IReadOnlyDictionary<string, string>? properties = null
    )
    {
        if (connection.External is { } target)
        {
            var connector = new ExternalConnector(target, time);
            return new ClusterClient(connection.Bootstrap, connector.OpenAsync, RequestTimeout, time)
            {
                External = target,
                Security = connector.Security,
            };
        }

        var config = new Dictionary<string, string>(StringComparer.Ordinal);
        AddFile(config, "ssl.ca.location", connection.CaFile);
        AddFile(config, "ssl.certificate.location", connection.CertificateFile);
        AddFile(config, "ssl.key.location", connection.KeyFile);
        foreach (var (name, value) in properties ?? Enumerable.Empty<KeyValuePair<string, string>>())
            config[name] = value;
        var security = new ConnectionSecurity(
            () => ClientPropertiesResolver.Resolve(config, connection.Bootstrap),
            time
        );
        return new ClusterClient(connection.Bootstrap, security.OpenAsync, RequestTimeout, time)
        {
            Security = security,
        };
    }

    private static void AddFile(Dictionary<string, string> config, string property, string? file)
    {
        if (file is null)
            return;
        config["security.protocol"] = "ssl";
        config[property] = file;
    }
}
