using Confluent.Kafka;
using k8s.Models;

namespace GitOpsKafka.Tests.EndToEnd.Fixtures;

/// <summary>Builds the configurations of librdkafka clients.</summary>
internal static class ClientConfigs
{
    /// <summary>A producer's or consumer's configuration would otherwise write to the one that it is based on.</summary>
    public static ClientConfig Copy(this ClientConfig client) => new(client.ToDictionary(StringComparer.Ordinal));

    /// <summary>Returns the configuration for a TLS listener from the Secret of a KafkaUser.</summary>
    public static ClientConfig OfUser(V1Secret secret, string bootstrap)
    {
        var client = new ClientConfig { BootstrapServers = bootstrap, SslCaPem = Read("ca.crt") };
        if (secret.Data.ContainsKey("user.crt"))
        {
            client.SecurityProtocol = SecurityProtocol.Ssl;
            client.SslCertificatePem = Read("user.crt");
            client.SslKeyPem = Read("user.key");
        }
        else
        {
            client.SecurityProtocol = SecurityProtocol.SaslSsl;
            client.SaslMechanism = SaslMechanism.ScramSha512;
            client.SaslUsername = Read("username");
            client.SaslPassword = Read("password");
        }

        return client;

        string Read(string key) => Encoding.UTF8.GetString(secret.Data[key]);
    }
}
