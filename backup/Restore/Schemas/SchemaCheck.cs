using GitOpsKafka.Backup.Kafka;
using GitOpsKafka.Backup.Restore.Losses;
using GitOpsKafka.Backup.Restore.Records;
using GitOpsKafka.Clients.Kafka.Records;

namespace GitOpsKafka.Backup.Restore.Schemas;

/// <summary>
/// Checks that each backed-up schema id means the same schema in a registry that is in use. Records contain these ids,
/// and a restore never changes a record. Thread-safe.
/// </summary>
internal sealed class SchemaCheck(BackupReader reader, ClusterClient client, TimeProvider time)
{
    /// <returns>The warnings.</returns>
    /// <exception cref="BackupException">An id is missing or means another schema.</exception>
    public async Task<List<string>> RunAsync(PlannedTopic topic, LiveTopic target, CancellationToken cancellationToken)
    {
        var losses = topic.Losses.ToList();
        var backup = await ReadBackupAsync(topic, losses.Add, cancellationToken);
        var warnings = Compare(backup, await ReadTargetAsync(target, cancellationToken), target.Name);
        if (MissingRange.Join(losses.Select(loss => loss.Range)) is { Count: > 0 } missing)
            warnings.Add($"{LossErrors.Describe(missing)} Those schemas were not compared with the target's.");
        return warnings;
    }

    /// <inheritdoc cref="RunAsync"/>
    public static List<string> Compare(SchemaLog backup, SchemaLog target, string topic)
    {
        var hashes = target.Schemas.ToLookup(schema => schema.QualifiedId, schema => schema.Hash);
        var deleted = new List<string>();
        foreach (var schema in backup.Schemas.OrderBy(schema => schema.Id))
        {
            var sameId = hashes[schema.QualifiedId];
            if (sameId.Contains(schema.Hash, StringComparer.Ordinal))
                continue;
            var name = $"{schema.Id} (version {schema.Version} of subject {schema.Subject})";
            if (!sameId.Any() && target.HasDeleted(schema))
            {
                deleted.Add(name);
                continue;
            }

            throw new BackupException(
                BackupReasons.SchemaConflict,
                $"Schema ID {name} {(sameId.Any() ? "means another schema" : "does not exist")} in topic {topic} of "
                    + "the target cluster, so consumers could not decode the records that use it. Stop the registry "
                    + "and delete its topic, rename the schema topic for another registry, or restore without schemas."
            );
        }

        if (deleted.Count == 0)
            return [];
        return
        [
            $"The registry of topic {topic} has permanently deleted the schema IDs {RestoreErrors.List(deleted)}. "
                + "Consumers cannot decode records that use them.",
        ];
    }

    private static void Replay(DecodedBlock records, SchemaLog log)
    {
        foreach (var record in records)
            log.Add(BlockEncoder.ContentOf(record));
    }

    private async Task<SchemaLog> ReadBackupAsync(
        PlannedTopic topic,
        Action<PlannedLoss> onLoss,
        CancellationToken cancellationToken
    )
    {
        var log = new SchemaLog();
        var blocks = PlannedBlock.ListAsync(reader, [topic], onLoss, cancellationToken);
        await foreach (var (_, records) in PlannedBlock.ReadAsync(reader, blocks, onLoss, cancellationToken))
        {
            Replay(records, log);
            records.Dispose();
        }

        return log;
    }

    private async Task<SchemaLog> ReadTargetAsync(LiveTopic topic, CancellationToken cancellationToken)
    {
        var cluster = new TargetCluster(client, time);
        var starts = await cluster.ListOffsetsAsync(topic.Partitions, OffsetKind.LogStart, cancellationToken);
        var ends = await cluster.ListOffsetsAsync(topic.Partitions, OffsetKind.LastStable, cancellationToken);
        var reads = topic
            .Partitions.Select(partition => new PartitionRead(partition, starts[partition.Id], ends[partition.Id])
            {
                IsCompacted = true,
            })
            .ToList();
        var log = new SchemaLog();
        using var fetcher = new PartitionFetcher(client, time);
        await fetcher.ReadAsync(reads, Consume, cancellationToken);
        if (reads.Find(read => !read.IsComplete) is { } failed)
            throw RestoreErrors.Temporary($"read {failed.Partition.Id}: {failed.Failure ?? "the log has changed"}");
        return log;

        ValueTask Consume(PartitionRead read, RecordCursor cursor)
        {
            while (cursor.MoveNext())
                log.Add(RecordContent.Of(cursor));
            return ValueTask.CompletedTask;
        }
    }
}
