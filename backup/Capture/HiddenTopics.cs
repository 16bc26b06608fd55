using Confluent.Kafka;
using GitOpsKafka.Backup.Kafka;
using GitOpsKafka.Clients.Kafka.Protocol.Topics;

namespace GitOpsKafka.Backup.Capture;

/// <summary>
/// Finds the selected topics that an external cluster may hide. Kafka lists only the topics that a principal may
/// describe, but it denies a request for any other name, whether or not that topic exists. Not thread-safe.
/// </summary>
internal sealed class HiddenTopics(ClusterClient client, NameSelection selection, TimeProvider time)
{
    /// <summary>The brokers log each denial.</summary>
    private static readonly TimeSpan Interval = TimeSpan.FromMinutes(10);

    private List<string> _patterns = [];
    private long? _checkedAt;

    /// <summary>Returns the included patterns that match a name which the principal may not describe.</summary>
    /// <exception cref="BackupException">No broker responded.</exception>
    public async Task<IReadOnlyList<string>> FindPatternsAsync(CancellationToken cancellationToken)
    {
        if (client.External is null || (_checkedAt is { } last && time.GetElapsedTime(last) < Interval))
            return _patterns;
        var patterns = selection
            .Include.DefaultIfEmpty("*")
            .Where(pattern => selection.Matches(ExampleOf(pattern)))
            .ToList();
        var request = MetadataMessage.Create([.. patterns.Select(ExampleOf).Distinct(StringComparer.Ordinal)]);
        var denied = (await client.SendAnyAsync(request, cancellationToken))
            .Topics.Where(topic => topic.Error == ErrorCode.TopicAuthorizationFailed)
            .Select(topic => topic.Name)
            .ToHashSet(StringComparer.Ordinal);
        _patterns = patterns.FindAll(pattern => denied.Contains(ExampleOf(pattern)));
        _checkedAt = time.GetTimestamp();
        return _patterns;
    }

    private static string ExampleOf(string pattern) => pattern.Replace("*", "any-topic", StringComparison.Ordinal);
}
