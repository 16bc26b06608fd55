using Confluent.Kafka;
using GitOpsKafka.Core.Certificates;

namespace GitOpsKafka.Tests.Integration.Users;

/// <summary>
/// An application that creates a new librdkafka producer for each record, and writes to each broker in turn. It reads
/// its user's Secret before every connection. Its properties are thread-safe.
/// </summary>
/// <param name="staleConnections">
/// How many more connections use the previous credential after the Secret has changed, as in a pod whose volume has not
/// been updated yet.
/// </param>
internal sealed class ReconnectingClient(RotationCluster cluster, string user, int staleConnections)
{
    private readonly ConcurrentQueue<(string Credential, ErrorCode Result)> _attempts = [];

    public int Connections => _attempts.Count;

    public IEnumerable<ErrorCode> Failures =>
        _attempts.Select(attempt => attempt.Result).Where(result => result != ErrorCode.NoError);

    /// <summary>Returns whether the client has written to every broker with the credential in a Secret.</summary>
    public bool HasUsed(KubeObject secret) =>
        _attempts.Count(attempt => attempt == (CredentialOf(secret), ErrorCode.NoError)) >= cluster.BrokerCount;

    public async Task RunAsync(CancellationToken cancellationToken)
    {
        var secret = await cluster.ReadSecretAsync(user);
        var stale = 0;
        while (!cancellationToken.IsCancellationRequested)
        {
            var latest = await cluster.ReadSecretAsync(user);
            if (CredentialOf(latest) != CredentialOf(secret) && stale++ == staleConnections)
                (secret, stale) = (latest, 0);
            _attempts.Enqueue(
                (CredentialOf(secret), await SendAsync(cluster, secret, Connections % cluster.BrokerCount))
            );
            await Task.Delay(20, CancellationToken.None);
        }
    }

    /// <summary>Connects and writes one record. The first authentication error ends the attempt without a retry.</summary>
    public static async Task<ErrorCode> SendAsync(RotationCluster cluster, KubeObject secret, int partition)
    {
        using var rejected = new CancellationTokenSource();
        using var producer = new ProducerBuilder<Null, string>(ConfigOf(cluster, secret))
            .SetErrorHandler(
                (_, error) =>
                {
                    if (error.Code is ErrorCode.Local_Authentication or ErrorCode.Local_Ssl)
                        rejected.Cancel();
                }
            )
            .SetLogHandler((_, _) => { })
            .Build();
        try
        {
            await producer.ProduceAsync(
                new TopicPartition(RotationCluster.Topic, partition),
                new Message<Null, string> { Value = "order" },
                rejected.Token
            );
            return rejected.IsCancellationRequested ? ErrorCode.Local_Authentication : ErrorCode.NoError;
        }
        catch (OperationCanceledException)
        {
            return ErrorCode.Local_Authentication;
        }
        catch (ProduceException<Null, string> failure)
        {
            return failure.Error.Code;
        }
    }

    private static string CredentialOf(KubeObject secret) =>
        SecretText.Read(secret, "password") ?? SecretText.Read(secret, "user.crt")!;

    public static ProducerConfig ConfigOf(RotationCluster cluster, KubeObject secret)
    {
        var config = SecretText.Read(secret, "password") is { } password
            ? new ProducerConfig
            {
                BootstrapServers = cluster.ScramBootstrap,
                SecurityProtocol = SecurityProtocol.SaslPlaintext,
                SaslMechanism = SaslMechanism.ScramSha512,
                SaslUsername = SecretText.Read(secret, "username"),
                SaslPassword = password,
            }
            : new ProducerConfig
            {
                BootstrapServers = cluster.MtlsBootstrap,
                SecurityProtocol = SecurityProtocol.Ssl,
                SslCaPem = SecretText.Read(secret, "ca.crt"),
                SslCertificatePem = SecretText.Read(secret, "user.crt"),
                SslKeyPem = SecretText.Read(secret, "user.key"),
            };
        config.LingerMs = 0;
        config.MessageTimeoutMs = 60_000;
        return config;
    }
}
