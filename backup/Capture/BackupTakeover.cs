using GitOpsKafka.Backup.Kafka;
using GitOpsKafka.Backup.Storage;

namespace GitOpsKafka.Backup.Capture;

/// <summary>
/// Continues the backup of a cluster that was recreated on its retained volumes. The owner of a backup ends with the
/// UID of the KafkaCluster, which is new. The topic IDs show whether Kafka still has the same data. Thread-safe.
/// </summary>
internal sealed class BackupTakeover(BackupSettings settings, ClusterClient kafka, TimeProvider time)
{
    /// <summary>A copy of the volumes has the same topic IDs, so the former owner must also have stopped writing.</summary>
    private TimeSpan QuietPeriod => (2 * settings.Interval) + TimeSpan.FromMinutes(1);

    /// <inheritdoc cref="BackupRepository.OpenOrCreateAsync"/>
    public async Task<BackupRepository> OpenOrCreateAsync(
        IObjectStore store,
        EncryptionKey? key,
        CancellationToken cancellationToken
    )
    {
        if (
            (await FormatFile.ReadAsync(store, cancellationToken)).Content is { } content
            && IsPredecessor(BackupFormat.Parse(content, store.Location).Owner)
        )
            await TakeOverAsync(await BackupRepository.OpenAsync(store, key, cancellationToken), cancellationToken);
        return await BackupRepository.OpenOrCreateAsync(store, settings.Owner, key, time, cancellationToken);
    }

    private bool IsPredecessor(string owner) =>
        owner != settings.Owner
        && owner.Split('/') is [var @namespace, var name, _]
        && settings.Owner.StartsWith($"{@namespace}/{name}/", StringComparison.Ordinal);

    /// <summary>Leaves the owner unchanged if Kafka has other data.</summary>
    private async Task TakeOverAsync(BackupRepository repository, CancellationToken cancellationToken)
    {
        var timeline = await Timeline.LoadAsync(repository, cancellationToken);
        var last = timeline.Last == 0 ? null : await timeline.ReadCheckpointAsync(timeline.Last, cancellationToken);
        if (last is not null && !await HasSameTopicsAsync(repository, last, cancellationToken))
            return;
        var start = (last?.Time ?? repository.Format.CreatedAt) + QuietPeriod;
        if (time.GetUtcNow() < start)
        {
            throw new BackupException(
                BackupReasons.StorageNotOwned,
                $"The backup in {repository.Location} belongs to {repository.Format.Owner}, which had the same topics. "
                    + $"This backup continues it at {start.UtcDateTime:s}Z, unless that owner is still writing."
            );
        }

        var content = JsonSerializer.SerializeToUtf8Bytes(repository.Format.WithOwner(settings.Owner), Documents.Json);
        await repository.Store.PutAsync(ObjectKeys.Format, content, cancellationToken);
    }

    /// <summary>Returns whether Kafka has one of the backed-up topics, or the backup has none to protect.</summary>
    private async Task<bool> HasSameTopicsAsync(
        BackupRepository repository,
        Checkpoint last,
        CancellationToken cancellationToken
    )
    {
        if (last.Topics.Count == 0)
        {
            var reader = await BackupReader.OpenAsync(repository, cancellationToken);
            return (await reader.ListAsync(cancellationToken)).Topics.Count == 0;
        }

        var live = await kafka.DescribeAsync(topics: null, cancellationToken);
        var ids = live.Topics.Values.Where(topic => topic.Id != Guid.Empty).Select(topic => TopicIds.Format(topic.Id));
        return ids.Intersect(last.Topics.Select(topic => topic.Id), StringComparer.Ordinal).Any();
    }
}
