using GitOpsKafka.Core.Approvals;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Mirrors;

namespace GitOpsKafka.Worker.Mirrors;

/// <summary>
/// Adds the <see cref="ShortLivedCopies"/> to the progress of a mirror. It compares each topic once a minute, and a new
/// or short-lived one in every check, so that a correction counts immediately. Not thread-safe.
/// </summary>
internal sealed class MirrorRetentionWatch(IKafkaAdminProvider kafka, CachedReader cache, TimeProvider time)
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(60);

    /// <summary>When each topic was last found to keep its records long enough.</summary>
    private Dictionary<string, long> _passed = [];

    public async Task<MirrorProgress> AddAsync(
        KafkaMirror mirror,
        MirrorConnection connection,
        MirrorProgress progress,
        ObservedState cached,
        CancellationToken cancellationToken
    )
    {
        var key = ResourceKey.Of(KafkaCluster.KindName, mirror.Metadata.Namespace, connection.Target);
        var live = await cache.FindAsync(key, cancellationToken);
        if (live is null || ResourceJson.TryRead<KafkaCluster>(live.Json) is not { } target)
            return progress with { Doubt = progress.Doubt ?? $"failed to read {key}" };

        var passed = _passed
            .Where(topic => time.GetElapsedTime(topic.Value) < Interval)
            .ToDictionary(StringComparer.Ordinal);
        var due = progress
            .Reading!.Partitions.Where(partition => !partition.Value.IsMissingInTarget)
            .Select(partition => partition.Key.Topic)
            .Except(passed.Keys, StringComparer.Ordinal)
            .ToList();
        HashSet<string> found = [];
        try
        {
            if (due.Count > 0 && !ThrowawayClusters.AllowsLoss(live))
            {
                var copies = due.ConvertAll(topic => MirrorSelection.TargetNameOf(mirror, topic));
                var inSource = await MirrorRetentionReader.ReadAsync(
                    kafka.For(mirror.SourceKey),
                    due,
                    cancellationToken
                );
                var inTarget = await MirrorRetentionReader.ReadAsync(kafka.For(key), copies, cancellationToken);
                found = ShortLivedCopies.Find(mirror, target, inSource, inTarget, cached);
            }
        }
        catch (ServerApiException failure)
        {
            return progress with { Doubt = progress.Doubt ?? $"failed to compare the retention: {failure.Message}" };
        }

        foreach (var topic in due.Where(topic => !found.Contains(topic)))
            passed[topic] = time.GetTimestamp();
        _passed = passed;
        return progress with { Reading = progress.Reading with { ShortLivedTopics = found } };
    }
}
