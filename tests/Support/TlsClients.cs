using System.Diagnostics;
using Confluent.Kafka;
using GitOpsKafka.Core.Certificates;

namespace GitOpsKafka.Tests.Support;

/// <summary>
/// Kafka clients that use TLS with a client certificate. Records every error that a client encounters.
/// </summary>
internal sealed class TlsClients(string bootstrap, string topic)
{
    private readonly long _started = Stopwatch.GetTimestamp();

    public ConcurrentQueue<string> Errors { get; } = [];

    public int Sent;

    /// <summary>The number of clients that opened a new connection for a single record.</summary>
    public int Connected;

    /// <summary>Opens a new connection and writes one record.</summary>
    public async Task SendOnceAsync(string clientName, IssuedCertificate certificate, string trustPem)
    {
        using var producer = Connect(clientName, certificate, trustPem);
        await SendAsync(clientName, producer);
        Interlocked.Increment(ref Connected);
    }

    /// <summary>Writes records with the same connection and certificate until the token is canceled.</summary>
    public async Task SendUntilAsync(
        string clientName,
        IssuedCertificate certificate,
        string trustPem,
        CancellationToken cancellationToken
    )
    {
        using var producer = Connect(clientName, certificate, trustPem);
        while (!cancellationToken.IsCancellationRequested)
        {
            await SendAsync(clientName, producer);
            await Task.Delay(10, CancellationToken.None);
        }
    }

    private IProducer<Null, string> Connect(string clientName, IssuedCertificate certificate, string trustPem) =>
        new ProducerBuilder<Null, string>(
            new ProducerConfig
            {
                BootstrapServers = bootstrap,
                SecurityProtocol = SecurityProtocol.Ssl,
                SslCaPem = trustPem,
                SslCertificatePem = certificate.ChainPem,
                SslKeyPem = certificate.Key.Reveal(),
                SslEndpointIdentificationAlgorithm = SslEndpointIdentificationAlgorithm.Https,
                Acks = Acks.All,
                MessageTimeoutMs = 15000,
            }
        ).SetErrorHandler((_, error) => RecordError(clientName, error)).SetLogHandler((_, _) => { }).Build();

    private async Task SendAsync(string clientName, IProducer<Null, string> producer)
    {
        try
        {
            await producer.ProduceAsync(topic, new Message<Null, string> { Value = clientName });
            Interlocked.Increment(ref Sent);
        }
        catch (ProduceException<Null, string> failure)
        {
            RecordError(clientName, failure.Error);
        }
    }

    private void RecordError(string clientName, Error error) =>
        Errors.Enqueue(
            string.Create(
                CultureInfo.InvariantCulture,
                $"{Stopwatch.GetElapsedTime(_started).TotalSeconds:0.0} s, {clientName}: {error.Code}: {error.Reason}"
            )
        );
}
