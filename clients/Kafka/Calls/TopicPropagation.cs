using GitOpsKafka.Clients.Network;

namespace GitOpsKafka.Clients.Kafka.Calls;

/// <summary>
/// Waits until a broker lists new topics. The controller confirms a creation before any broker has seen it, and it
/// accepts topics faster than brokers create their logs. Without this wait, a large commit would leave the brokers
/// minutes behind the metadata log, and its topics would be Ready although no client could use them. Thread-safe.
/// </summary>
/// <param name="limit">The time after which the wait ends, even if the broker is still behind.</param>
internal sealed class TopicPropagation(KafkaMetadata metadata, TimeSpan limit)
{
    private static readonly Backoff Backoff = new(TimeSpan.FromMilliseconds(5), TimeSpan.FromMilliseconds(100));

    /// <summary>
    /// Never throws, because the topics were created in any case. If no broker responds, the caller's next read reports
    /// that.
    /// </summary>
    public async Task WaitAsync(IReadOnlyCollection<string> topics)
    {
        var started = TimeProvider.System.GetTimestamp();
        var retries = 0;
        var unlisted = await FindUnlistedAsync(topics);
        while (unlisted.Count > 0 && TimeProvider.System.GetElapsedTime(started) < limit)
        {
            await Task.Delay(Backoff.Delay(retries++), TimeProvider.System);
            unlisted = await FindUnlistedAsync(unlisted);
        }
    }

    /// <returns>The topics that a broker reports as unknown. Empty if no broker responds.</returns>
    private async Task<List<string>> FindUnlistedAsync(IReadOnlyCollection<string> topics)
    {
        if (topics.Count == 0)
            return [];
        try
        {
            var response = await metadata.ReadAsync(topics, CancellationToken.None);
            return
            [
                .. response.Topics.Where(topic => KafkaErrors.IsNoSuchTopic(topic.Error)).Select(topic => topic.Name),
            ];
        }
        catch (ServerApiException)
        {
            return [];
        }
    }
}
