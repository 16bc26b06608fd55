using GitOpsKafka.Core.Kinds.Clusters.Certificates;
using GitOpsKafka.Core.Kinds.Clusters.Rendering;
using GitOpsKafka.Core.Kinds.Users.Rendering;

namespace GitOpsKafka.Core.Kinds.Connect.Rendering;

/// <summary>
/// Determines how Connect workers connect and authenticate to their Kafka cluster. With a KafkaUser, the client
/// properties come from its Secret. Otherwise they are generated from the spec and the Secrets that it references.
/// Source: https://kafka.apache.org/documentation/#security and KIP-651 for PEM certificates.
/// </summary>
internal static class ConnectClientConfig
{
    /// <summary>The client properties file. It comes from the KafkaUser's Secret, or else from the ConfigMap.</summary>
    public const string File = "client.properties";

    public const string PasswordPlaceholder = "@PASSWORD@";

    private const string TrustFile = "ca.crt";

    /// <summary>
    /// Returns the listener that accepts the user's authentication type, preferring an internal listener. Without a
    /// user, it returns an internal listener without authentication. Null if no listener matches or the cluster is not
    /// a KafkaCluster.
    /// </summary>
    public static ListenerView? FindListener(ConnectDependencies dependencies) =>
        dependencies.Cluster is not { } cluster
            ? null
            : new ClusterIdentity(cluster, "")
                .Listeners.Where(listener =>
                    dependencies.User is { } user
                        ? listener.Spec.Authentication is { } authentication
                            && authentication.Type == user.Spec.Authentication?.Type
                        : listener is { IsExternal: false, Spec.Authentication: null }
                )
                .OrderBy(listener => listener.IsExternal)
                .FirstOrDefault();

    /// <summary>Returns whether the workers can connect to the cluster.</summary>
    public static bool CanConnect(ConnectDependencies dependencies) =>
        dependencies.Cluster is null || FindListener(dependencies) is not null;

    /// <summary>
    /// Returns the Secret entries to mount, with their file names in <see cref="CertificatePaths.Folder"/>.
    /// </summary>
    public static IEnumerable<(string Secret, string Key, string Name)> SecretFiles(ConnectIdentity identity)
    {
        var spec = identity.Connect.Spec;
        if (identity.Dependencies.User is { } user)
            yield return (
                UserSecrets.KeyOf(user).Name,
                $"{FindListener(identity.Dependencies)!.Spec.Name}.properties",
                File
            );
        else if (FindListener(identity.Dependencies) is { Spec.Tls: true } listener)
            yield return (
                CertificateSecrets.TrustSecretName(listener.Identity.Name, CaKind.Cluster),
                CertificateSecrets.CertificateFile,
                TrustFile
            );
        if (spec.TrustedCertificates is { SecretKeyRef: var trustedCas })
            yield return (trustedCas.Name, trustedCas.Key, TrustFile);
        if (spec.Authentication?.CertificateAndKey is { } certificate)
        {
            yield return (certificate.SecretName, certificate.Certificate, "user.crt");
            yield return (certificate.SecretName, certificate.Key, "user.key");
        }

        if (spec.Authentication?.Password is { SecretKeyRef: var password })
            yield return (password.Name, password.Key, "password");
    }

    /// <summary>
    /// Returns the client configuration of workers without a KafkaUser, with <c>@PASSWORD@</c> in place of the
    /// password.
    /// </summary>
    public static IEnumerable<KeyValuePair<string, string>> Settings(ConnectIdentity identity)
    {
        var (spec, listener) = (identity.Connect.Spec, FindListener(identity.Dependencies));
        var hasTls = listener?.Spec.Tls ?? spec.TrustedCertificates is not null;
        var hasPassword = spec.Authentication?.Password is not null;
        yield return new(
            "bootstrap.servers",
            listener is null ? spec.BootstrapServers ?? "" : $"{listener.Identity.BootstrapHost}:{listener.Spec.Port}"
        );
        yield return new("security.protocol", $"{(hasPassword ? "SASL_" : "")}{(hasTls ? "SSL" : "PLAINTEXT")}");
        if (hasTls)
        {
            yield return new("ssl.truststore.type", "PEM");
            yield return new("ssl.truststore.location", $"{CertificatePaths.Folder}/{TrustFile}");
        }

        if (spec.Authentication?.CertificateAndKey is not null)
        {
            yield return new("ssl.keystore.type", "PEM");
            yield return new("ssl.keystore.location", "/run/kafka/user.pem");
        }

        if (!hasPassword)
            yield break;
        var (mechanism, module) = Mechanism(spec.Authentication!.Type);
        yield return new("sasl.mechanism", mechanism);
        var username = ClientProperties.Quote(spec.Authentication.Username ?? "");
        // The JAAS parser reads the octal escape as an at sign, and the start script does not match it.
        if (username.Contains(PasswordPlaceholder, StringComparison.Ordinal))
            username = username.Replace("@", "\\100", StringComparison.Ordinal);
        var login = $"username={username} password=\"{PasswordPlaceholder}\"";
        yield return new("sasl.jaas.config", $"org.apache.kafka.common.security.{module} required {login};");
    }

    private static (string Mechanism, string Module) Mechanism(ClientAuthenticationType type) =>
        type switch
        {
            ClientAuthenticationType.ScramSha256 => ("SCRAM-SHA-256", "scram.ScramLoginModule"),
            ClientAuthenticationType.ScramSha512 => ("SCRAM-SHA-512", "scram.ScramLoginModule"),
            _ => ("PLAIN", "plain.PlainLoginModule"),
        };
}
