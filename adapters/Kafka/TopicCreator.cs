using Confluent.Kafka;
using Confluent.Kafka.Admin;
using GitOpsKafka.Platform.Ports;

namespace GitOpsKafka.Adapters.Kafka;

/// <summary>Creates topics, and combines concurrent calls into one request. Thread-safe.</summary>
internal sealed class TopicCreator
{
    /// <summary>
    /// Metadata records in one request. Far below <see cref="TopicRequests.MaxMetadataRecords"/>, so that a request
    /// also finishes within its timeout.
    /// </summary>
    private const int MaxBatchRecords = 4_000;

    /// <summary>The estimate for a topic that uses the cluster's default, which only the controller knows.</summary>
    private const int AssumedDefaultPartitions = 50;

    private readonly IAdminClient _client;
    private readonly CreateTopicsOptions _options;
    private readonly CallBatcher<TopicSpecification, Error?> _batcher;

    public TopicCreator(IAdminClient client, TimeSpan timeout)
    {
        _client = client;
        _options = new CreateTopicsOptions { RequestTimeout = timeout, OperationTimeout = timeout / 2 };
        _batcher = new(topic => topic.Name, MetadataRecords, MaxBatchRecords, SendAsync);
    }

    /// <summary>Creates one topic.</summary>
    /// <exception cref="KafkaAdminException">The topic was not created, or the outcome is unknown.</exception>
    public async Task CreateAsync(TopicSpecification topic, CancellationToken cancellationToken)
    {
        if (await _batcher.RequestAsync(topic, cancellationToken) is { IsError: true } error)
            throw KafkaErrors.ToException($"create topic {topic.Name}", error);
    }

    private static int MetadataRecords(TopicSpecification topic) =>
        TopicRequests.MetadataRecords(
            topic.NumPartitions > 0 ? topic.NumPartitions : AssumedDefaultPartitions,
            topic.Configs?.Count ?? 0
        );

    private async Task<IReadOnlyList<Error?>> SendAsync(IReadOnlyList<TopicSpecification> topics)
    {
        try
        {
            await _client.CreateTopicsAsync(topics, _options);
            return new Error?[topics.Count];
        }
        catch (CreateTopicsException failure)
            when (topics.Count > 1
                && failure.Results.TrueForAll(result => result.Error.Code == ErrorCode.PolicyViolation)
            )
        {
            // The controller reports a request with too many records as a policy violation of each topic in it.
            return await SendEachAsync(topics);
        }
        catch (CreateTopicsException failure)
        {
            var errors = failure.Results.ToDictionary(
                result => result.Topic,
                result => result.Error,
                StringComparer.Ordinal
            );
            return [.. topics.Select(topic => errors.GetValueOrDefault(topic.Name, failure.Error))];
        }
        catch (KafkaException failure) when (topics.Count > 1 && KafkaErrors.IsRejection(failure.Error.Code))
        {
            // The whole request was rejected without naming a topic. Send each topic separately, so that only the
            // invalid one fails.
            return await SendEachAsync(topics);
        }
        catch (KafkaException failure)
        {
            return [.. topics.Select(_ => failure.Error)];
        }
    }

    private async Task<IReadOnlyList<Error?>> SendEachAsync(IReadOnlyList<TopicSpecification> topics)
    {
        var errors = new List<Error?>(topics.Count);
        foreach (var topic in topics)
            errors.AddRange(await SendAsync([topic]));
        return errors;
    }
}
