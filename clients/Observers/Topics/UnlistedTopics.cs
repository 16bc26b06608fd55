namespace GitOpsKafka.Clients.Observers.Topics;

/// <summary>
/// Distinguishes a hidden topic from a deleted one. Kafka lists no topic on which the Describe permission is missing,
/// but it rejects a request that names the topic.
/// </summary>
internal static class UnlistedTopics
{
    /// <summary>Requests the expected topics that the listing lacks, and adds those that exist.</summary>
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
        var results = await Task.WhenAll(unlisted.Select(name => DescribeAsync(admin, name, cancellationToken)));
        foreach (var (name, (view, rejection)) in unlisted.Zip(results))
        {
            // The broker that answered the listing may not have known the topic yet.
            if (view is not null)
                listing = listing with { Topics = listing.Topics.SetItem(name, view) };
            if (rejection is not null)
                listing = listing with { Unreadable = listing.Unreadable.SetItem(name, rejection) };
        }

        return listing;
    }

    private static async Task<(TopicView? View, ServerApiException? Rejection)> DescribeAsync(
        IKafkaAdmin admin,
        string topic,
        CancellationToken cancellationToken
    )
    {
        try
        {
            return ((await admin.DescribeTopicsAsync([topic], cancellationToken)).GetValueOrDefault(topic), null);
        }
        catch (ServerApiException rejection) when (rejection.IsRejection)
        {
            return (null, rejection);
        }
    }
}
