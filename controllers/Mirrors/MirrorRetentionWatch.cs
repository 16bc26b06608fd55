using System.Collections.Concurrent;
using GitOpsKafka.Contracts;
using GitOpsKafka.Controllers.Runner;
using GitOpsKafka.Platform.Approvals;
using GitOpsKafka.Platform.Kinds.Clusters;
using GitOpsKafka.Platform.Kinds.Mirrors;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Controllers.Mirrors;

/// <summary>
/// Adds the <see cref="ShortLivedCopies"/> to the progress of a mirror. It compares each topic once a minute, and a new
/// or short-lived one in every check, so that a correction counts immediately. Not thread-safe for the same mirror.
/// </summary>
internal sealed class MirrorRetentionWatch(IKafkaAdminProvider kafka, CachedReader cache, TimeProvider time)
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(60);

    /// <summary>When each topic was last found to keep its records long enough, by UID of the mirror.</summary>
    private readonly ConcurrentDictionary<string, Dictionary<string, long>> _passed = new(StringComparer.Ordinal);

    /// <summary>Discards what is cached for a mirror.</summary>
    public void Remove(string uid) => _passed.TryRemove(uid, out _);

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
            .GetValueOrDefault(mirror.Metadata.Uid ?? "", [])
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
        _passed[mirror.Metadata.Uid ?? ""] = passed;
        return progress with { Reading = progress.Reading with { ShortLivedTopics = found } };
    }
}
