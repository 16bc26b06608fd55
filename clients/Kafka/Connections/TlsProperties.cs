namespace GitOpsKafka.Clients.Kafka.Connections;

/// <summary>Reads the TLS properties of Java clients and of librdkafka clients. Thread-safe.</summary>
internal static class TlsProperties
{
    private const string Identification = "ssl.endpoint.identification.algorithm";

    /// <exception cref="ConnectionException">A file is unreadable or malformed.</exception>
    public static TlsSettings Read(PropertyValues values)
    {
        // An empty value turns the host name check off in Java, and "none" does in librdkafka.
        var isEmpty = values.All.ContainsKey(Identification) && values.Find(Identification) is null;
        var tls = new TlsSettings
        {
            CaPem = ReadCa(values, "ssl.ca") ?? ReadTruststore(values, "ssl.truststore"),
            VerifiesHostName = !isEmpty && !values.Has(Identification, "none"),
            VerifiesCertificate = !values.Has("enable.ssl.certificate.verification", "false"),
        };
        return AddClientCertificate(tls, values);
    }

    /// <summary>Reads librdkafka's <c>PREFIX.pem</c> or <c>PREFIX.location</c>.</summary>
    /// <returns>Null if neither names any certificates.</returns>
    public static string? ReadCa(PropertyValues values, string prefix) =>
        !values.Has($"{prefix}.location", "probe") && ReadPem(values, prefix) is var (pem, source)
            ? PemText.Certificates(pem, source)
            : null;

    /// <summary>Reads Java's <c>PREFIX.certificates</c> or <c>PREFIX.location</c>.</summary>
    /// <returns>Null if neither is set.</returns>
    public static string? ReadTruststore(PropertyValues values, string prefix)
    {
        if (values.Find($"{prefix}.certificates") is { } pem)
            return PemText.Certificates(pem, $"{prefix}.certificates");
        return values.Find($"{prefix}.location") is { } file
            ? new KeyStoreFile(file, prefix, values.FindExact($"{prefix}.password")).ReadCertificates()
            : null;
    }

    private static TlsSettings AddClientCertificate(TlsSettings tls, PropertyValues values)
    {
        var keyPassword = values.FindExact("ssl.key.password");
        if (values.Find("ssl.keystore.location") is { } file)
        {
            var store = new KeyStoreFile(file, "ssl.keystore", values.FindExact("ssl.keystore.password"));
            return store.AddClientCertificate(tls, keyPassword);
        }

        var key = values.Find("ssl.keystore.key") ?? ReadPem(values, "ssl.key")?.Pem;
        if (values.Find("ssl.keystore.certificate.chain") is { } chain)
            return PemText.WithClientCertificate(tls, chain, key ?? "", keyPassword, "ssl.keystore.key");
        if (ReadPem(values, "ssl.certificate") is var (certificate, source))
            return PemText.WithClientCertificate(tls, certificate, key ?? certificate, keyPassword, source);
        return key is null
            ? tls
            : throw PropertyValues.Invalid(
                "the private key has no certificate; set ssl.certificate.location or ssl.keystore.certificate.chain"
            );
    }

    private static (string Pem, string Source)? ReadPem(PropertyValues values, string prefix)
    {
        if (values.Find($"{prefix}.pem") is { } pem)
            return (pem, $"{prefix}.pem");
        return values.Find($"{prefix}.location") is { } file
            ? (ConnectionFiles.ReadText(file, $"{prefix}.location"), file)
            : null;
    }
}
