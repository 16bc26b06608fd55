using GitOpsKafka.Core.Kinds.Mirrors;

namespace GitOpsKafka.Worker.Mirrors;

/// <summary>Reads the retention in the sources and targets of mirrors.</summary>
public static class MirrorRetentionReader
{
    /// <param name="onFailure">Called for each cluster whose query fails. Its retention stays unknown.</param>
    public static async Task<ObservedState> AddViewsAsync(
        IKafkaAdminProvider kafka,
        IEnumerable<ResourceKey> clusters,
        ObservedState observed,
        Action<ResourceKey, ServerApiException> onFailure,
        CancellationToken cancellationToken
    )
    {
        foreach (var cluster in clusters)
        {
            try
            {
                observed = observed.WithView(cluster, await ReadAsync(kafka.For(cluster), null, cancellationToken));
            }
            catch (ServerApiException failure)
            {
                onFailure(cluster, failure);
            }
        }

        return observed;
    }

    /// <param name="names">Null for all readable topics.</param>
    internal static async Task<RetentionView> ReadAsync(
        IKafkaAdmin admin,
        IReadOnlyCollection<string>? names,
        CancellationToken cancellationToken
    )
    {
        var topics = names is null
            ? (await admin.ListTopicsAsync(cancellationToken)).Topics
            : await admin.DescribeTopicsAsync(names, cancellationToken);
        var limits = await admin.DescribeRetentionAsync([.. topics.Keys], cancellationToken);
        if (topics.Keys.FirstOrDefault(topic => !limits.ContainsKey(topic)) is { } unknown)
            throw new ServerApiException(isRejection: false, $"Kafka did not report the retention of topic {unknown}");
        return new RetentionView(
            topics.ToDictionary(
                topic => topic.Key,
                topic => TopicRetention.Of(limits[topic.Key], topic.Value.Config),
                StringComparer.Ordinal
            )
        );
    }
}
