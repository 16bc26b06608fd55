using GitOpsKafka.Clients.Kubernetes.Watching;
using GitOpsKafka.Core.BackupProtocol;
using GitOpsKafka.Core.Kinds.Topics;
using GitOpsKafka.Worker.Deletions;

namespace GitOpsKafka.Worker.Topics;

/// <summary>Asks Kafka who reads and writes a topic. Thread-safe.</summary>
internal sealed class TopicClientReader(IKafkaAdminProvider kafka, WatchCaches caches, TimeProvider time)
    : IClientReader
{
    private readonly CoalescedReads<ResourceKey, ConsumerGroupsView> _groups = new();

    public string Kind => KafkaTopic.KindName;

    public Task<string> DescribeAsync(KubeObject live, CancellationToken cancellationToken) =>
        ResourceJson.TryRead<KafkaTopic>(live.Json) is { } topic
            ? DescribeAsync(topic, topic.ClusterKey, topic.TopicName, cancellationToken)
            : Task.FromResult("its clients are unknown, because the resource cannot be parsed");

    /// <summary>Returns whether the status of the resource may reveal anything about its topic.</summary>
    public bool MayShow(KafkaTopic topic) =>
        ClientVisibility.Of(topic, topic.ClusterKey, new ObservedState(caches.Observe())).ShowsTopic(topic.TopicName);

    public async Task<string?> ReadIdAsync(KubeObject live, CancellationToken cancellationToken)
    {
        if (ResourceJson.TryRead<KafkaTopic>(live.Json) is not { } topic || !MayShow(topic))
            return null;
        try
        {
            return await RecreatedTopics.ReadIdAsync(kafka.For(topic.ClusterKey), topic.TopicName, cancellationToken);
        }
        catch (ServerApiException)
        {
            // The next refresh of the delay repeats the query.
            return null;
        }
    }

    /// <inheritdoc cref="IClientReader.DescribeAsync"/>
    /// <param name="reader">The resource whose status gets the text.</param>
    public async Task<string> DescribeAsync(
        Resource reader,
        ResourceKey cluster,
        string topic,
        CancellationToken cancellationToken
    )
    {
        var observed = new ObservedState(caches.Observe());
        var visibility = ClientVisibility.Of(reader, cluster, observed);
        if (!visibility.ShowsTopic(topic))
            return "its clients are not shown, because no known grant of this namespace covers the topic";
        try
        {
            var admin = kafka.For(cluster);
            if (!(await admin.DescribeTopicsAsync([topic], cancellationToken)).TryGetValue(topic, out var view))
                return $"topic {topic} does not exist";
            var recent = await admin.FindOffsetsAsync(
                view.ListPartitionIds(),
                time.GetUtcNow() - TopicClients.RecentWrites,
                cancellationToken
            );
            var groups = await _groups.ReadAsync(
                cluster,
                () => admin.DescribeGroupsAsync(new NameSelection(), cancellationToken),
                cancellationToken
            );
            var writers = TopicClients.DescribeWriters(cluster, topic, recent.Values, observed, visibility);
            return $"{TopicClients.DescribeReaders(topic, groups, visibility)}; {writers}";
        }
        catch (ServerApiException failure)
        {
            // The text of a failure can differ each time, and the status of the cluster already has it.
            var cause = failure.IsRejection ? "rejects the query" : "does not respond";
            return $"its clients are unknown, because Kafka {cause}";
        }
    }
}
