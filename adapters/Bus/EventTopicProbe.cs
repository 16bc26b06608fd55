using Confluent.Kafka;
using Confluent.Kafka.Admin;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace GitOpsKafka.Adapters.Bus;

/// <summary>Queries the id of the event topic.</summary>
internal interface IEventTopicProbe
{
    /// <exception cref="KafkaException">Kafka is unreachable, or the topic or its ACLs do not exist.</exception>
    Task<string> ReadTopicIdAsync(BusEndpoint endpoint, CancellationToken cancellationToken);
}

/// <summary>Queries the topic id through one admin client, which it replaces after a failure. Not thread-safe.</summary>
internal sealed class EventTopicProbe(IOptions<BusOptions> options, ILogger<EventTopicProbe> logger)
    : IEventTopicProbe,
        IDisposable
{
    private IAdminClient? _admin;
    private BusEndpoint? _endpoint;

    public async Task<string> ReadTopicIdAsync(BusEndpoint endpoint, CancellationToken cancellationToken)
    {
        var bus = options.Value;
        if (!endpoint.IsSameAs(_endpoint))
            Dispose();
        _endpoint = endpoint;
        Task<DescribeTopicsResult>? request = null;
        try
        {
            _admin ??= CreateAdminClient(endpoint);
            request = _admin.DescribeTopicsAsync(
                TopicCollection.OfTopicNames([bus.Topic]),
                new DescribeTopicsOptions { RequestTimeout = bus.RequestTimeout }
            );
            // The call never completes if a partition has no in-sync replica, as after an outage of all brokers
            // (confluent-kafka-dotnet issue 2471).
            var described = await request.WaitAsync(2 * bus.RequestTimeout, cancellationToken);
            return described.TopicDescriptions[0].TopicId.ToString();
        }
        catch (DescribeTopicsException failure)
        {
            throw new KafkaException(failure.Results.TopicDescriptions[0].Error, failure);
        }
        catch (TimeoutException failure)
        {
            var reason = $"the description of topic {bus.Topic} timed out; a partition may have no in-sync replica";
            throw new KafkaException(new Error(ErrorCode.Local_TimedOut, reason), failure);
        }
        catch (KafkaException)
        {
            // The client would keep sending its requests to a broker that has stopped.
            _endpoint = null;
            throw;
        }
        finally
        {
            // A client that drops a request releases itself, and disposing it would free its native queue again.
            if (request is { IsCompleted: false })
                _admin = null;
        }
    }

    public void Dispose()
    {
        _admin?.Dispose();
        _admin = null;
    }

    private IAdminClient CreateAdminClient(BusEndpoint endpoint)
    {
        try
        {
            return new BusClientFactory(options.Value, logger, () => endpoint).CreateAdminClient();
        }
        catch (InvalidOperationException failure)
        {
            // The certificate or the key is unreadable.
            throw new KafkaException(new Error(ErrorCode.Local_Ssl, failure.Message), failure);
        }
    }
}
