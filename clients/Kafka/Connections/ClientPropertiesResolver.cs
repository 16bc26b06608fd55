namespace GitOpsKafka.Clients.Kafka.Connections;

/// <summary>
/// Resolves the properties of a Java client or of a librdkafka client, and reads the files that they name. It ignores
/// properties that are not about the address or about security. Thread-safe.
/// </summary>
public static class ClientPropertiesResolver
{
    /// <param name="bootstrapServers">Takes precedence over the property <c>bootstrap.servers</c>.</param>
    /// <exception cref="ConnectionException">A property is missing or invalid, or a file is unreadable.</exception>
    public static ResolvedConnection Resolve(
        IReadOnlyDictionary<string, string> properties,
        string? bootstrapServers = null
    )
    {
        var values = new PropertyValues(properties);
        var servers = ReadServers(bootstrapServers ?? values.Find("bootstrap.servers", "metadata.broker.list"));
        var protocol = (values.Find("security.protocol") ?? "plaintext").ToLowerInvariant();
        if (protocol is not ("plaintext" or "ssl" or "sasl_plaintext" or "sasl_ssl"))
        {
            throw PropertyValues.Invalid(
                $"security.protocol is \"{protocol}\"; use plaintext, ssl, sasl_plaintext or sasl_ssl"
            );
        }

        var sasl = protocol.StartsWith("sasl", StringComparison.Ordinal) ? SaslProperties.Read(values, servers) : null;
        var tls = protocol.EndsWith("ssl", StringComparison.Ordinal) ? TlsProperties.Read(values) : null;
        return sasl is SaslSettings.AwsIam && tls is null
            ? throw PropertyValues.Invalid("MSK IAM needs TLS; set security.protocol to sasl_ssl")
            : new ResolvedConnection(servers, tls, sasl);
    }

    /// <summary>Both clients accept a listener name before an address, as in <c>SASL_SSL://broker:9093</c>.</summary>
    private static string ReadServers(string? servers)
    {
        if (servers is null)
            throw PropertyValues.Invalid("bootstrap.servers is not set; set it to the HOST:PORT of a broker");
        var addresses = string.Join(',', servers.Split(',').Select(server => server.Split("://")[^1]));
        return BootstrapAddresses.IsValid(addresses)
            ? BootstrapAddresses.Normalize(addresses)
            : throw PropertyValues.Invalid($"each bootstrap server in \"{servers}\" must have the form HOST:PORT");
    }
}
