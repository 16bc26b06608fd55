namespace GitOpsKafka.Clients.Kafka.Connections;

/// <summary>
/// Converts a connection to librdkafka properties. Thread-safe. Source:
/// https://github.com/confluentinc/librdkafka/blob/master/CONFIGURATION.md.
/// </summary>
internal static class LibrdkafkaProperties
{
    public static void Set(Dictionary<string, string> properties, ResolvedConnection connection)
    {
        properties["bootstrap.servers"] = connection.BootstrapServers;
        properties["security.protocol"] = connection.SecurityProtocol.ToLowerInvariant();
        if (connection.Tls is { } tls)
            SetTls(properties, tls);
        if (connection.Sasl is not { } sasl)
            return;
        properties.Remove("sasl.mechanisms");
        properties["sasl.mechanism"] = sasl.Mechanism;
        if (sasl is SaslSettings.UserPassword login)
        {
            properties["sasl.username"] = login.User;
            properties["sasl.password"] = login.Password.Reveal();
        }
    }

    private static void SetTls(Dictionary<string, string> properties, TlsSettings tls)
    {
        // librdkafka can compare a certificate only with the host to which it connects.
        var verifiesHost = tls is { VerifiesHostName: true, ServerName: null };
        properties["ssl.endpoint.identification.algorithm"] = verifiesHost ? "https" : "none";
        if (!tls.VerifiesCertificate)
            properties["enable.ssl.certificate.verification"] = "false";
        if (tls.CaPem is not null)
        {
            LibrdkafkaTrust.Set(properties, tls.CaPem);
        }
        else if (Environment.GetEnvironmentVariable("SSL_CERT_FILE") is { Length: > 0 } bundle)
        {
            // .NET reads this variable, but librdkafka only searches the well-known paths.
            properties.TryAdd("ssl.ca.location", bundle);
        }

        if (tls is { CertificatePem: { } certificate, KeyPem: { } key })
        {
            properties["ssl.certificate.pem"] = certificate;
            properties["ssl.key.pem"] = key.Reveal();
        }
    }
}
