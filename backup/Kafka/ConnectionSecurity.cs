using System.Net.Security;
using System.Security.Authentication;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using GitOpsKafka.Adapters.Kafka.Protocol;
using GitOpsKafka.Platform.Backups;
using GitOpsKafka.Platform.Observation;

namespace GitOpsKafka.Backup.Kafka;

/// <summary>
/// Opens broker connections with the TLS and SASL configuration that librdkafka properties describe. It reads the
/// files for each connection, because certificates are renewed while the process runs. Thread-safe.
/// </summary>
internal sealed class ConnectionSecurity
{
    private readonly IReadOnlyDictionary<string, string> _properties;
    private readonly bool _usesTls;
    private readonly SaslCredentials? _sasl;

    /// <exception cref="BackupException">The protocol or the SASL mechanism is not supported.</exception>
    public ConnectionSecurity(IReadOnlyDictionary<string, string> properties)
    {
        _properties = properties;
        var protocol = (Find("security.protocol") ?? "plaintext").ToLowerInvariant();
        if (protocol is not ("plaintext" or "ssl" or "sasl_plaintext" or "sasl_ssl"))
            throw Invalid($"security.protocol is \"{protocol}\". Use plaintext, ssl, sasl_plaintext or sasl_ssl.");
        _usesTls = protocol.EndsWith("ssl", StringComparison.Ordinal);
        _sasl = protocol.StartsWith("sasl", StringComparison.Ordinal) ? ReadSasl() : null;
    }

    /// <summary>Connects to a broker and authenticates.</summary>
    /// <exception cref="AuthenticationException">A certificate is unreadable, or was rejected.</exception>
    public async Task<BrokerSession> OpenAsync(BrokerView broker, CancellationToken cancellationToken)
    {
        var tls = _usesTls ? CreateTlsOptions(broker.Host) : null;
        var connection = await BrokerConnection.OpenDirectAsync(broker.Host, broker.Port, tls, cancellationToken);
        return await BrokerSession.StartAsync(connection, _sasl, cancellationToken);
    }

    private SaslCredentials ReadSasl()
    {
        var name = Find("sasl.mechanism") ?? Find("sasl.mechanisms");
        var mechanism = name?.ToUpperInvariant() switch
        {
            "PLAIN" => SaslMechanism.Plain,
            "SCRAM-SHA-256" => SaslMechanism.ScramSha256,
            "SCRAM-SHA-512" => SaslMechanism.ScramSha512,
            _ => throw Invalid($"sasl.mechanism is \"{name}\". Use PLAIN, SCRAM-SHA-256 or SCRAM-SHA-512."),
        };
        if (Find("sasl.username") is not { } user || Find("sasl.password") is not { } password)
            throw Invalid("SASL needs credentials. Set sasl.username and sasl.password.");
        return new SaslCredentials(mechanism, user, password);
    }

    private SslClientAuthenticationOptions CreateTlsOptions(string host)
    {
        try
        {
            var options = new SslClientAuthenticationOptions
            {
                TargetHost = host,
                ClientCertificateContext = ReadClientCertificate(),
                CertificateChainPolicy = ReadTrustPolicy(),
            };
            var ignored = IgnoredErrors();
            if (ignored != SslPolicyErrors.None)
                options.RemoteCertificateValidationCallback = (_, _, _, errors) =>
                    (errors & ~ignored) == SslPolicyErrors.None;
            return options;
        }
        catch (Exception failure)
            when (failure is IOException or UnauthorizedAccessException or CryptographicException or ArgumentException)
        {
            throw new AuthenticationException($"cannot load the TLS certificates: {failure.Message}", failure);
        }
    }

    /// <summary>Returns the certificate checks that the user has turned off.</summary>
    private SslPolicyErrors IgnoredErrors()
    {
        var ignored = SslPolicyErrors.None;
        if (Has("ssl.endpoint.identification.algorithm", "none"))
            ignored |= SslPolicyErrors.RemoteCertificateNameMismatch;
        if (Has("enable.ssl.certificate.verification", "false"))
            ignored |= SslPolicyErrors.RemoteCertificateNameMismatch | SslPolicyErrors.RemoteCertificateChainErrors;
        return ignored;
    }

    /// <returns>Null to trust the system's CAs.</returns>
    private X509ChainPolicy? ReadTrustPolicy()
    {
        if (Has("ssl.ca.location", "probe") || ReadPem("ssl.ca") is not { } pem)
            return null;
        var policy = new X509ChainPolicy
        {
            TrustMode = X509ChainTrustMode.CustomRootTrust,
            RevocationMode = X509RevocationMode.NoCheck,
        };
        policy.CustomTrustStore.ImportFromPem(pem);
        return policy;
    }

    /// <returns>Null if the client has no certificate.</returns>
    private SslStreamCertificateContext? ReadClientCertificate()
    {
        var chain = new X509Certificate2Collection();
        if (Find("ssl.keystore.location") is { } keystore)
        {
            chain = X509CertificateLoader.LoadPkcs12CollectionFromFile(keystore, Find("ssl.keystore.password"));
            var leaf = chain.FirstOrDefault(certificate => certificate.HasPrivateKey)
                ?? throw new CryptographicException($"{keystore} has no private key");
            return SslStreamCertificateContext.Create(leaf, chain, offline: true);
        }

        if (ReadPem("ssl.certificate") is not { } chainPem)
            return null;
        chain.ImportFromPem(chainPem);
        return SslStreamCertificateContext.Create(AddPrivateKey(chainPem), chain, offline: true);
    }

    private X509Certificate2 AddPrivateKey(string chainPem)
    {
        var keyPem = ReadPem("ssl.key") ?? chainPem;
        var certificate = Find("ssl.key.password") is { } password
            ? X509Certificate2.CreateFromEncryptedPem(chainPem, keyPem, password)
            : X509Certificate2.CreateFromPem(chainPem, keyPem);
        if (!OperatingSystem.IsWindows())
            return certificate;
        // TLS on Windows cannot use a key that exists only in memory.
        using (certificate)
            return X509CertificateLoader.LoadPkcs12(certificate.Export(X509ContentType.Pkcs12), password: null);
    }

    private string? ReadPem(string prefix) =>
        Find($"{prefix}.pem") ?? (Find($"{prefix}.location") is { } file ? File.ReadAllText(file) : null);

    private string? Find(string property) =>
        _properties.TryGetValue(property, out var value) && value.Length > 0 ? value : null;

    private bool Has(string property, string value) =>
        string.Equals(Find(property), value, StringComparison.OrdinalIgnoreCase);

    private static BackupException Invalid(string problem) =>
        new(BackupReasons.KafkaRequestFailed, $"Cannot connect to Kafka: {problem}");
}
