using GitOpsKafka.Contracts;
using GitOpsKafka.Platform.Kinds.Mirrors;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Controllers.Mirrors;

/// <summary>Reads the retention in the sources and targets of the mirrors that a previewed plan affects.</summary>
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
                observed = observed.WithView(cluster, await ReadAsync(kafka.For(cluster), cancellationToken));
            }
            catch (ServerApiException failure)
            {
                onFailure(cluster, failure);
            }
        }

        return observed;
    }

    internal static async Task<RetentionView> ReadAsync(IKafkaAdmin admin, CancellationToken cancellationToken)
    {
        var topics = (await admin.ListTopicsAsync(cancellationToken)).Topics;
        var limits = await admin.DescribeRetentionAsync([.. topics.Keys], cancellationToken);
        return new RetentionView(
            topics.ToDictionary(
                topic => topic.Key,
                topic => new TopicRetention(
                    limits.TryGetValue(topic.Key, out var limit)
                        ? (long)limit.TotalMilliseconds
                        : TopicRetention.Unlimited,
                    MirrorRetention.IsOwn(topic.Value.Config)
                )
                {
                    DecidesItsSize = MirrorRetention.DecidesItsSize(topic.Value.Config),
                },
                StringComparer.Ordinal
            )
        );
    }
}
