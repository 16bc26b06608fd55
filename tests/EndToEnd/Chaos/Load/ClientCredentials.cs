using Confluent.Kafka;
using k8s.Models;

namespace GitOpsKafka.Tests.EndToEnd.Chaos.Load;

/// <summary>The contents of a KafkaUser's Secret that a client needs. Immutable.</summary>
internal sealed record ClientCredentials(string UserName, string Password, string CaBundle)
{
    public static ClientCredentials Of(V1Secret secret)
    {
        return new ClientCredentials(Read("username"), Read("password"), Read("ca.crt"));

        string Read(string key) => Encoding.UTF8.GetString(secret.Data[key]);
    }

    /// <summary>The short timeouts keep the client from adding to a stall while a machine does not respond.</summary>
    public ClientConfig Configure(string bootstrap) =>
        new()
        {
            BootstrapServers = bootstrap,
            SecurityProtocol = SecurityProtocol.SaslSsl,
            SaslMechanism = SaslMechanism.ScramSha512,
            SaslUsername = UserName,
            SaslPassword = Password,
            SslCaPem = CaBundle,
            SocketConnectionSetupTimeoutMs = 5000,
            ReconnectBackoffMaxMs = 1000,
            TopicMetadataRefreshIntervalMs = 5000,
        };

    /// <summary>Returns only the user name, so that no password reaches a log.</summary>
    public override string ToString() => UserName;
}
