using GitOpsKafka.Clients.Kafka.Connections;

namespace GitOpsKafka.Cli.Import.Live;

/// <summary>
/// The files that client properties name. A member is null if the properties have the content inline or not at all.
/// Immutable.
/// </summary>
internal sealed record ClientFiles(PkiFile? Ca, PkiFile? Certificate, PkiFile? Key, PkiFile? OAuthCa)
{
    /// <summary>Finds the files by the property names of the Java client and of librdkafka.</summary>
    /// <param name="connection">The result of resolving the properties.</param>
    public static ClientFiles Of(IReadOnlyDictionary<string, string> properties, ResolvedConnection connection)
    {
        var values = new PropertyValues(properties);
        var jaas = new PropertyValues(
            connection.Sasl is SaslSettings.OAuth && values.Find("sasl.jaas.config") is { } text
                ? JaasOptions.Parse(text)
                : []
        );
        return new ClientFiles(
            PkiFile.Find(values.Find("ssl.ca.location", "ssl.truststore.location")),
            PkiFile.Find(values.Find("ssl.keystore.location", "ssl.certificate.location")),
            PkiFile.Find(values.Find("ssl.keystore.location", "ssl.key.location")),
            PkiFile.Find(
                values.Find("https.ca.location")
                    ?? jaas.Find("ssl.truststore.location", "oauth.ssl.truststore.location")
            )
        );
    }
}
