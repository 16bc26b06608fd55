using System.Diagnostics;

namespace GitOpsKafka.Core.Connections;

/// <summary>Resolves the spec of a connection with the contents of its Secrets. Pure.</summary>
/// <param name="readSecret">Returns the data of the Secret with a name as text, or null if it does not exist.</param>
public sealed class ConnectionSecrets(Func<string, IReadOnlyDictionary<string, string>?> readSecret)
{
    public const string UserKey = "username";
    public const string PasswordKey = "password";
    public const string CertificateKey = "tls.crt";
    public const string PrivateKeyKey = "tls.key";
    public const string TokenKey = "token";
    public const string ClientIdKey = "clientId";
    public const string ClientSecretKey = "clientSecret";
    public const string AccessKeyIdKey = "accessKeyId";
    public const string SecretAccessKeyKey = "secretAccessKey";
    public const string SessionTokenKey = "sessionToken";

    /// <summary>Validates the spec again, because a resource may have been stored without the webhook.</summary>
    /// <param name="allowsAmbientIdentity">Whether the spec may use the cloud identity of this process.</param>
    /// <exception cref="ConnectionException">The spec is invalid, or a Secret is missing or malformed.</exception>
    public ResolvedConnection Resolve(KafkaConnectionSpec spec, bool allowsAmbientIdentity)
    {
        if (KafkaConnectionRules.FindProblem(spec) is { } problem)
            throw new ConnectionException(ConnectionFailure.InvalidConnection, problem);
        var sasl = spec.Authentication is { } authentication ? ResolveSasl(authentication) : null;
        if (sasl is SaslSettings.AwsIam { Keys: null } && !allowsAmbientIdentity)
        {
            throw new ConnectionException(
                ConnectionFailure.AmbientIdentityNotAllowed,
                "this namespace may not use the AWS identity of GitOpsKafka; set authentication.secretRef, or ask "
                    + "the administrator to add the namespace to Kafka:AmbientIdentityNamespaces"
            );
        }

        return new ResolvedConnection(BootstrapAddresses.Normalize(spec.BootstrapServers), ResolveTls(spec), sasl);
    }

    /// <summary>Resolves the connection to a REST API, and validates its spec again.</summary>
    /// <exception cref="ConnectionException">The spec is invalid, or a Secret is missing or malformed.</exception>
    public ResolvedHttpConnection Resolve(HttpConnectionSpec spec)
    {
        if (HttpConnectionRules.FindProblem(spec) is { } problem)
            throw new ConnectionException(ConnectionFailure.InvalidConnection, problem);

        var tls = new TlsSettings { CaPem = ReadCa(spec.Tls?.CaSecretRef), ServerName = spec.Tls?.ServerName };
        if (spec.Tls?.ClientCertificateSecretRef is { } certificate)
            tls = AddClientCertificate(tls, certificate.Name);
        var credentials = spec.Authentication is { } authentication ? ResolveCredentials(authentication) : null;
        return new ResolvedHttpConnection(new Uri(spec.Url), tls, credentials);
    }

    /// <summary>Returns the CA certificates in a Secret key in PEM format, or null if there is no reference.</summary>
    /// <exception cref="ConnectionException">The key is missing or contains no certificate.</exception>
    public string? ReadCa(SecretKeyRef? reference) =>
        reference is null
            ? null
            : PemText.Certificates(
                Read(reference.Name, reference.Key),
                $"key {reference.Key} of Secret {reference.Name}"
            );

    /// <summary>Returns the settings with the client certificate of a <c>kubernetes.io/tls</c> Secret.</summary>
    /// <exception cref="ConnectionException">A key is missing or malformed.</exception>
    public TlsSettings AddClientCertificate(TlsSettings tls, string secret) =>
        PemText.WithClientCertificate(
            tls,
            Read(secret, CertificateKey),
            Read(secret, PrivateKeyKey),
            keyPassword: null,
            $"Secret {secret}"
        );

    /// <summary>
    /// Returns the value of a key without trailing line breaks, which <c>kubectl create secret --from-file</c> and
    /// <c>echo</c> often add, and without the byte order mark of Windows editors.
    /// </summary>
    /// <exception cref="ConnectionException">The Secret or the key is missing, or the value is empty.</exception>
    public string Read(string secret, string key) =>
        Find(secret, key)
        ?? throw new ConnectionException(ConnectionFailure.SecretNotFound, $"Secret {secret} has no value for {key}");

    private string? Find(string secret, string key)
    {
        var data = readSecret(secret)
            ?? throw new ConnectionException(ConnectionFailure.SecretNotFound, $"Secret {secret} does not exist");
        return data.GetValueOrDefault(key)?.TrimStart('\uFEFF').TrimEnd('\r', '\n') is { Length: > 0 } value
            ? value
            : null;
    }

    private TlsSettings? ResolveTls(KafkaConnectionSpec spec)
    {
        if (spec.Tls is null)
            return null;
        var tls = new TlsSettings { CaPem = ReadCa(spec.Tls.CaSecretRef), ServerName = spec.Tls.ServerName };
        return spec.Authentication is { Type: KafkaAuthenticationType.Mtls, SecretRef.Name: var secret }
            ? AddClientCertificate(tls, secret)
            : tls;
    }

    private SaslSettings? ResolveSasl(KafkaAuthenticationSpec spec) =>
        spec.Type switch
        {
            KafkaAuthenticationType.Mtls => null,
            KafkaAuthenticationType.Plain => ReadPassword(SaslSettings.Plain, spec.SecretRef!.Name),
            KafkaAuthenticationType.ScramSha256 => ReadPassword(SaslSettings.ScramSha256, spec.SecretRef!.Name),
            KafkaAuthenticationType.ScramSha512 => ReadPassword(SaslSettings.ScramSha512, spec.SecretRef!.Name),
            KafkaAuthenticationType.OAuth => ReadOAuth(spec.Oauth!, spec.SecretRef!.Name),
            KafkaAuthenticationType.AwsMskIam => new SaslSettings.AwsIam(spec.Aws!.Region, ReadKeys(spec.SecretRef)),
            _ => throw new UnreachableException(),
        };

    private HttpCredentials ResolveCredentials(ServiceAuthenticationSpec spec)
    {
        var secret = spec.SecretRef.Name;
        return spec.Type switch
        {
            ServiceAuthenticationType.Basic => new HttpCredentials.Basic(
                Read(secret, UserKey),
                new SensitiveText(Read(secret, PasswordKey))
            ),
            ServiceAuthenticationType.Bearer => new HttpCredentials.Bearer(new SensitiveText(Read(secret, TokenKey))),
            ServiceAuthenticationType.OAuth => new HttpCredentials.OAuth(ReadOAuth(spec.Oauth!, secret)),
            _ => throw new UnreachableException(),
        };
    }

    private SaslSettings.UserPassword ReadPassword(string mechanism, string secret) =>
        new(mechanism, Read(secret, UserKey), new SensitiveText(Read(secret, PasswordKey)));

    private SaslSettings.OAuth ReadOAuth(OAuthClientSpec spec, string secret) =>
        new(new Uri(spec.TokenEndpoint), Read(secret, ClientIdKey), new SensitiveText(Read(secret, ClientSecretKey)))
        {
            Scope = spec.Scope,
            Audience = spec.Audience,
            Extensions = spec.Extensions is null ? SaslExtensions.None : new SaslExtensions(spec.Extensions),
            CaPem = ReadCa(spec.CaSecretRef),
        };

    private AwsKeys? ReadKeys(ObjectRef? secret) =>
        secret is null
            ? null
            : new AwsKeys(
                Read(secret.Name, AccessKeyIdKey),
                new SensitiveText(Read(secret.Name, SecretAccessKeyKey)),
                Find(secret.Name, SessionTokenKey) is { } token ? new SensitiveText(token) : null
            );
}
