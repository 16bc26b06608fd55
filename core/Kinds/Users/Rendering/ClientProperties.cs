using GitOpsKafka.Core.Kinds.Clusters.Rendering;
using GitOpsKafka.Core.Kinds.Users.Logins;
using GitOpsKafka.Core.Rendering;

namespace GitOpsKafka.Core.Kinds.Users.Rendering;

/// <summary>
/// Renders the properties file with which a Java client connects as a user, with the certificates inline. Pure. Source:
/// https://kafka.apache.org/documentation/#security_ssl and KIP-651.
/// </summary>
internal static class ClientProperties
{
    public static string Render(ClientListener listener, string user, UserCredential credential, string trust)
    {
        var text = new StringBuilder();
        foreach (var (key, value) in Settings(listener, user, credential, trust))
            text.Append(key).Append('=').Append(PropertiesTemplate.Escape(value)).Append('\n');
        return text.ToString();
    }

    private static IEnumerable<(string Key, string Value)> Settings(
        ClientListener listener,
        string user,
        UserCredential credential,
        string trust
    )
    {
        yield return ("bootstrap.servers", listener.Bootstrap);
        yield return ("security.protocol", listener.Protocol);
        if (listener.Protocol.EndsWith("SSL", StringComparison.Ordinal) && listener.Trust is not "")
        {
            yield return ("ssl.truststore.type", "PEM");
            yield return ("ssl.truststore.certificates", listener.Trust ?? trust);
        }

        if (credential is UserCredential.WithCertificate { Issued: var issued })
        {
            yield return ("ssl.keystore.type", "PEM");
            yield return ("ssl.keystore.key", issued.Key.Reveal());
            yield return ("ssl.keystore.certificate.chain", issued.ChainPem);
        }

        if (credential is UserCredential.WithPassword { Password: var password })
        {
            yield return ("sasl.mechanism", "SCRAM-SHA-512");
            yield return (
                "sasl.jaas.config",
                $"org.apache.kafka.common.security.scram.ScramLoginModule required username={Quote(user)} "
                    + $"password={Quote(password.Reveal())};"
            );
        }
    }

    /// <summary>Quotes a JAAS option value. Kafka's parser would end the value at an unescaped line break.</summary>
    internal static string Quote(string text)
    {
        var escaped = text.Replace("\\", "\\\\", StringComparison.Ordinal)
            .Replace("\"", "\\\"", StringComparison.Ordinal)
            .Replace("\n", "\\n", StringComparison.Ordinal)
            .Replace("\r", "\\r", StringComparison.Ordinal);
        return $"\"{escaped}\"";
    }
}
