using GitOpsKafka.Platform.Observation;
using GitOpsKafka.Platform.Ports;

namespace GitOpsKafka.Controllers.ExternalClusters;

/// <summary>
/// Distinguishes a hidden topic from a deleted one. Kafka lists no topic on which the Describe permission is missing,
/// but it rejects a request that names the topic.
/// </summary>
internal static class UnlistedTopics
{
    /// <summary>Requests the expected topics that the listing lacks, and adds those that are unreadable.</summary>
    public static async Task<TopicListing> AddAsync(
        IKafkaAdmin admin,
        TopicListing listing,
        IEnumerable<string> expected,
        CancellationToken cancellationToken
    )
    {
        var unlisted = expected
            .Where(name => !listing.Topics.ContainsKey(name) && !listing.Unreadable.ContainsKey(name))
            .ToList();
        var rejections = await Task.WhenAll(
            unlisted.Select(name => FindRejectionAsync(admin, name, cancellationToken))
        );
        var unreadable = unlisted
            .Zip(rejections)
            .Where(topic => topic.Second is not null)
            .Select(topic => KeyValuePair.Create(topic.First, topic.Second!));
        return listing with { Unreadable = listing.Unreadable.SetItems(unreadable) };
    }

    private static async Task<KafkaAdminException?> FindRejectionAsync(
        IKafkaAdmin admin,
        string topic,
        CancellationToken cancellationToken
    )
    {
        try
        {
            await admin.DescribeTopicsAsync([topic], cancellationToken);
            return null;
        }
        catch (KafkaAdminException rejection) when (rejection.IsRejection)
        {
            return rejection;
        }
    }
}
