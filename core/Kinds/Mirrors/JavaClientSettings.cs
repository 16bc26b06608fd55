using GitOpsKafka.Core.Certificates;
using GitOpsKafka.Core.Connections;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Certificates;
using GitOpsKafka.Core.Kinds.Connect.Rendering;
using GitOpsKafka.Core.Kinds.Users;
using GitOpsKafka.Core.Kinds.Users.Rendering;

namespace GitOpsKafka.Core.Kinds.Mirrors;

/// <summary>
/// Builds the settings with which MirrorMaker's Java clients connect to a cluster. The results contain credentials.
/// Pure. Source: https://kafka.apache.org/documentation/#security and KIP-651.
/// </summary>
public static class JavaClientSettings
{
    private const string Security = "org.apache.kafka.common.security";

    /// <summary>
    /// Returns why Kafka's Java client cannot authenticate without an extra library, as a phrase that follows the name
    /// of the cluster. Returns null if it can.
    /// </summary>
    public static string? FindUnsupported(KafkaConnectionSpec connection)
    {
        var feature = connection.Authentication switch
        {
            { Type: KafkaAuthenticationType.AwsMskIam } => "aws-msk-iam",
            { Oauth.Audience: not null } => "an OAuth audience",
            _ => null,
        };
        return feature is null
            ? null
            : $"uses {feature}, which MirrorMaker does not support; declare the cluster again with SCRAM, PLAIN, mTLS "
                + "or OAuth without an audience, and reference that resource";
    }

    /// <summary>Returns the settings for an external cluster.</summary>
    /// <exception cref="ArgumentException"><see cref="FindUnsupported"/> rejects the connection's spec.</exception>
    public static Dictionary<string, string> Of(ResolvedConnection connection)
    {
        var settings = new Dictionary<string, string>(StringComparer.Ordinal)
        {
            ["bootstrap.servers"] = connection.BootstrapServers,
            ["security.protocol"] = connection.SecurityProtocol,
        };
        if (connection.Tls?.CaPem is { } trusted)
        {
            settings["ssl.truststore.type"] = "PEM";
            settings["ssl.truststore.certificates"] = trusted;
        }

        // The Java client can compare a certificate only with the host to which it connects. It trims the blank,
        // which keeps an API server from returning the entry of the Secret as null.
        if (connection.Tls?.ServerName is not null)
            settings["ssl.endpoint.identification.algorithm"] = " ";
        if (connection.Tls is { CertificatePem: { } chain, KeyPem: { } key })
        {
            settings["ssl.keystore.type"] = "PEM";
            settings["ssl.keystore.certificate.chain"] = chain;
            settings["ssl.keystore.key"] = key.Reveal();
        }

        if (connection.Sasl is not { } sasl)
            return settings;
        settings["sasl.mechanism"] = sasl.Mechanism;
        settings["sasl.jaas.config"] = JaasOf(sasl);
        if (sasl is SaslSettings.OAuth oauth)
        {
            settings["sasl.login.callback.handler.class"] = $"{Security}.oauthbearer.OAuthBearerLoginCallbackHandler";
            settings["sasl.oauthbearer.token.endpoint.url"] = oauth.TokenEndpoint.AbsoluteUri;
            settings["sasl.oauthbearer.header.urlencode"] = "true";
        }

        return settings;
    }

    /// <summary>Returns the Secret that has the credential of a user, or without a user the cluster's CA.</summary>
    public static ObjectKey SecretKeyOf(KafkaCluster cluster, KafkaUser? user) =>
        user is not null
            ? UserSecrets.KeyOf(user)
            : new ObjectKey(
                ResourceType.Secrets,
                cluster.Metadata.Namespace,
                CertificateSecrets.TrustSecretName(cluster.Metadata.Name, CaKind.Cluster)
            );

    /// <summary>Returns the settings for a KafkaCluster. They use the same listener as Connect workers would.</summary>
    /// <param name="user">Null to connect without authentication.</param>
    /// <param name="secret">The Secret that <see cref="SecretKeyOf"/> names; null if it does not exist.</param>
    /// <param name="parseProperties">Parses the text of a Java properties file.</param>
    /// <exception cref="ConnectionException">No listener matches, or the Secret is not ready.</exception>
    public static IReadOnlyDictionary<string, string> Of(
        KafkaCluster cluster,
        KafkaUser? user,
        KubeObject? secret,
        Func<string, IReadOnlyDictionary<string, string>> parseProperties
    )
    {
        var listener = ConnectClientConfig.FindListener(new ConnectDependencies(cluster, user, null))
            ?? throw Invalid(
                user is null
                    ? $"{cluster.Key} has no internal listener without authentication; reference a KafkaUser"
                    : $"{cluster.Key} has no listener that accepts {user.Key}; change the user's authentication"
            );
        if (user is not null)
            return parseProperties(Read($"{listener.Spec.Name}.properties"));
        var tls = listener.Spec.Tls ? new TlsSettings { CaPem = Read(CertificateSecrets.CertificateFile) } : null;
        return Of(new ResolvedConnection($"{listener.Identity.BootstrapHost}:{listener.Spec.Port}", tls));

        string Read(string key) =>
            SecretText.Read(secret, key)
            ?? throw new ConnectionException(
                ConnectionFailure.SecretNotFound,
                $"Secret {SecretKeyOf(cluster, user).Name} does not have the key {key} yet"
            );
    }

    private static string JaasOf(SaslSettings sasl) =>
        sasl switch
        {
            SaslSettings.UserPassword login => Jaas(
                login.Mechanism == SaslSettings.Plain ? "plain.PlainLoginModule" : "scram.ScramLoginModule",
                [("username", login.User), ("password", login.Password.Reveal())]
            ),
            SaslSettings.OAuth { Audience: null } oauth => Jaas(
                "oauthbearer.OAuthBearerLoginModule",
                [
                    ("clientId", oauth.ClientId),
                    ("clientSecret", oauth.ClientSecret.Reveal()),
                    ("scope", oauth.Scope),
                    ("ssl.truststore.type", oauth.CaPem is null ? null : "PEM"),
                    ("ssl.truststore.certificates", oauth.CaPem),
                    .. oauth.Extensions.Values.Select(pair => ($"extension_{pair.Key}", (string?)pair.Value)),
                ]
            ),
            _ => throw new ArgumentException("Kafka's Java client does not support the authentication.", nameof(sasl)),
        };

    /// <summary>
    /// Writes a JAAS entry without the options that are null. A dollar sign becomes an octal escape, so that no config
    /// provider can match it.
    /// </summary>
    private static string Jaas(string module, (string Name, string? Value)[] options)
    {
        var assignments = options
            .Where(option => option.Value is not null)
            .Select(option => $"{option.Name}={ClientProperties.Quote(option.Value!)}");
        return $"{Security}.{module} required {string.Join(' ', assignments)};".Replace(
            "$",
            @"\044",
            StringComparison.Ordinal
        );
    }

    private static ConnectionException Invalid(string message) => new(ConnectionFailure.InvalidConnection, message);
}
