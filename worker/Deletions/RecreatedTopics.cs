namespace GitOpsKafka.Worker.Deletions;

/// <summary>Distinguishes the topic whose deletion was delayed from a later one with the same name.</summary>
internal static class RecreatedTopics
{
    private const string None = "none";

    /// <returns>The ID as Kafka's tools print it; <c>none</c> without a topic; null if Kafka has no IDs.</returns>
    /// <exception cref="ServerApiException">Kafka did not describe the topic.</exception>
    public static async Task<string?> ReadIdAsync(IKafkaAdmin admin, string topic, CancellationToken cancellationToken)
    {
        if (!(await admin.DescribeTopicsAsync([topic], cancellationToken)).TryGetValue(topic, out var view))
            return None;
        return view.FormatId();
    }

    /// <summary>Returns whether the topic was created after the deletion delay of its resource had started.</summary>
    /// <inheritdoc cref="ReadIdAsync" path="/exception"/>
    public static async Task<bool> IsRecreatedAsync(
        IKafkaAdmin admin,
        KubeObject live,
        string topic,
        CancellationToken cancellationToken
    )
    {
        if (Removals.Of(live)?.ObjectId is not { } recorded)
            return false;
        var current = await ReadIdAsync(admin, topic, cancellationToken);
        return current is null ? recorded == None : current != None && current != recorded;
    }
}
