using Confluent.Kafka;
using GitOpsKafka.Clients.Kafka.Calls;
using GitOpsKafka.Clients.Kafka.Protocol;
using GitOpsKafka.Clients.Kafka.Protocol.Topics;

namespace GitOpsKafka.Clients.Kafka.Admin;

// Creates, expands and deletes topics at the controller, and combines concurrent calls into one request.
public sealed partial class KafkaAdmin
{
    /// <summary>The estimate for a topic that uses the cluster's default, which only the controller knows.</summary>
    private const int AssumedDefaultPartitions = 50;

    private readonly TopicPropagation _propagation;
    private readonly KafkaBatcher<Creation, bool> _creations;
    private readonly KafkaBatcher<Creation, bool> _validations;
    private readonly KafkaBatcher<Expansion, bool> _expansions;
    private readonly KafkaBatcher<Deletion, bool> _deletions;
    private long _throttledUntilMs;

    public Task CreateTopicAsync(
        string name,
        int partitions,
        int replicationFactor,
        IReadOnlyDictionary<string, string> config,
        CancellationToken cancellationToken
    ) =>
        _creations.RequestAsync(
            new Creation(new NewTopic(name, partitions, checked((short)replicationFactor), config)),
            cancellationToken
        );

    public Task ValidateTopicCreationAsync(
        string name,
        int partitions,
        int replicationFactor,
        IReadOnlyDictionary<string, string> config,
        CancellationToken cancellationToken
    ) =>
        _validations.RequestAsync(
            new Creation(new NewTopic(name, partitions, checked((short)replicationFactor), config)),
            cancellationToken
        );

    public Task IncreasePartitionsAsync(string name, int count, CancellationToken cancellationToken) =>
        _expansions.RequestAsync(new Expansion(name, count), cancellationToken);

    public Task<bool> DeleteTopicAsync(string name, CancellationToken cancellationToken) =>
        _deletions.RequestAsync(new Deletion(name), cancellationToken);

    /// <summary>The next request is sent only after a broker has caught up with this one.</summary>
    private async Task<IReadOnlyList<CallResult<bool>>> SendCreationsAsync(IReadOnlyList<Creation> writes)
    {
        var results = await SendTopicWritesAsync(writes, RequestFor(writes, validateOnly: false));
        var created = writes.Where((_, index) => results[index].Failure is null);
        await _propagation.WaitAsync([.. created.Select(write => write.Name)]);
        return results;
    }

    private BrokerRequest<List<(string Topic, Error Error)>> RequestFor(
        IReadOnlyList<Creation> writes,
        bool validateOnly
    ) =>
        CreateTopicsMessage
            .Create([.. writes.Select(write => write.Topic)], _controllerTimeout, validateOnly)
            .Map(results => results.ConvertAll(result => (result.Topic, result.Error)));

    private Task<IReadOnlyList<CallResult<bool>>> SendExpansionsAsync(IReadOnlyList<Expansion> writes)
    {
        var topics = writes.Select(write => (write.Name, write.Count)).ToList();
        return SendTopicWritesAsync(
            writes,
            CreatePartitionsMessage.Create(topics, _controllerTimeout, validateOnly: false)
        );
    }

    private Task<IReadOnlyList<CallResult<bool>>> SendDeletionsAsync(IReadOnlyList<Deletion> writes)
    {
        var request = DeleteTopicsMessage
            .ByName(writes.Select(write => write.Name), _controllerTimeout)
            .Map(results => results.ConvertAll(result => (result.Topic, result.Error)));
        return SendTopicWritesAsync(writes, request, notFound: ErrorCode.UnknownTopicOrPart);
    }

    /// <summary>Matches the results by name, because Kafka returns them in any order.</summary>
    private async Task<IReadOnlyList<CallResult<bool>>> SendTopicWritesAsync(
        IReadOnlyList<IBatchedWrite> writes,
        BrokerRequest<List<(string Topic, Error Error)>> request,
        ErrorCode? notFound = null
    )
    {
        request = request with
        {
            Operation = WriteBatch.Describe(writes, request.Operation),
            OnThrottled = delay =>
                Volatile.Write(ref _throttledUntilMs, Environment.TickCount64 + (long)delay.TotalMilliseconds),
        };
        // Do not wait here. The caller must check again, because a revert or the mode Observe can cancel the write.
        if (Environment.TickCount64 < Volatile.Read(ref _throttledUntilMs))
        {
            var message = $"{request.Operation}: waiting until Kafka's quota controller_mutation_rate allows it";
            throw new ServerApiException(isRejection: false, message) { Reason = ServerApiException.QuotaReason };
        }

        var results = await _controller.RequestAsync(request, CancellationToken.None);
        var errors = results.ToLookup(result => result.Topic, result => result.Error, StringComparer.Ordinal);
        return [.. writes.Select(write => CallResult.Of(write, errors[write.Name].FirstOrDefault(), notFound))];
    }

    private sealed record Creation(NewTopic Topic) : IBatchedWrite
    {
        public string Name => Topic.Name;

        public string Operation => $"create topic {Name}";

        public int Weight =>
            WriteBatch.Weight(
                TopicRequests.MetadataRecords(
                    Topic.Partitions > 0 ? Topic.Partitions : AssumedDefaultPartitions,
                    Topic.Config.Count
                ),
                [Name, .. Topic.Config.Keys, .. Topic.Config.Values]
            );
    }

    private sealed record Expansion(string Name, int Count) : IBatchedWrite
    {
        public string Operation => $"increase the partition count of topic {Name} to {Count}";

        /// <summary>Each new partition is one record. The new total is the upper bound of their number.</summary>
        public int Weight => WriteBatch.Weight(Count, Name);
    }

    private sealed record Deletion(string Name) : IBatchedWrite
    {
        public string Operation => $"delete topic {Name}";

        public int Weight => WriteBatch.Weight(1, Name);
    }
}
