using CsCheck;
using GitOpsKafka.Backup.Format;
using GitOpsKafka.Backup.Format.Checkpoints;
using GitOpsKafka.Backup.Restore;
using GitOpsKafka.Backup.Restore.Journal;
using GitOpsKafka.Backup.Restore.Records;
using GitOpsKafka.Clients.Kafka.Records;
using GitOpsKafka.Core.BackupProtocol;
using GitOpsKafka.Tests.Support.Backups;

namespace GitOpsKafka.Tests.Unit.Backups.Restore;

/// <summary>Restores random partitions, with the holes that compaction, aborts and markers leave.</summary>
public sealed class OffsetMappingTests
{
    private const long BaseOffset = 1000;

    private static readonly CancellationToken None = CancellationToken.None;
    private static readonly ProducerIdentity Producer = new(7, 0);

    private static readonly Gen<Source> Sources = Gen.Select(
        Gen.Int[-3, 5].Select(step => Math.Max(step, 1)).Array[0, 40],
        Gen.Int[0, 30],
        Gen.Int[1, 300],
        (steps, logStart, blockLength) => new Source(ToOffsets(steps), logStart, blockLength)
    );

    [Fact]
    public Task Group_resumes_at_the_first_restored_record_at_or_after_its_offset() =>
        Sources.SampleAsync(
            async source =>
            {
                var (_, topic) = await PlanAsync(source);

                Assert.Equal(source.Restored.Length, topic.Records);
                Assert.Equal(source.End + 3, topic.Offsets.Count);
                foreach (var offset in topic.Offsets)
                    Assert.Equal(source.Restored.Count(other => other < offset.SourceOffset), offset.RecordsBefore);
            },
            iter: 60
        );

    [Fact]
    public Task Exported_map_agrees_with_the_committed_offsets() =>
        Sources.SampleAsync(
            async source =>
            {
                var (reader, topic) = await PlanAsync(source);
                var journal = new RestoreJournal(reader.Repository, "undo");
                var started = new Dictionary<string, StartedTopic>
                {
                    ["orders"] = new(default, Producer, [BaseOffset]),
                };
                var runs = new List<(long Source, long Target, long Count)>();

                await new OffsetMapWriter(journal, started).WriteAsync(reader, [topic], None);
                await journal.ReadOffsetsAsync(map => runs.AddRange(map.EnumerateRuns()), None);

                foreach (var offset in topic.Offsets)
                {
                    var run = runs.First(run => run.Count == 0 || offset.SourceOffset < run.Source + run.Count);
                    var mapped = run.Target + Math.Clamp(offset.SourceOffset - run.Source, 0, run.Count);
                    Assert.Equal(BaseOffset + offset.RecordsBefore, mapped);
                }
            },
            iter: 60
        );

    [Fact]
    public Task Batches_continue_at_any_record_with_its_sequence_number() =>
        Gen.Select(Sources, Gen.Int[0, 20], Gen.Int[1, 400])
            .SampleAsync(
                async (source, written, batchBytes) =>
                {
                    var (reader, topic) = await PlanAsync(source);
                    var partition = Target(topic, batchBytes);
                    var timestamps = new List<long>();

                    var blocks = PlannedBlock.ListAsync(reader, [topic], None);
                    await foreach (
                        var (block, records) in PlannedBlock.ReadAsync(
                            reader,
                            blocks,
                            loss => Assert.Fail($"{loss}"),
                            None
                        )
                    )
                    {
                        foreach (var batch in BlockEncoder.Encode(block, records, partition, written, out _))
                        {
                            Assert.True(batch.Count == 1 || batch.Bytes.Length <= batchBytes);
                            Decode(batch, expectedSequence: written + timestamps.Count, timestamps);
                        }
                    }

                    Assert.Equal(source.Restored.Skip(written).Select(TimestampOf), timestamps);
                },
                iter: 60
            );

    [Fact]
    public void Sequence_numbers_wrap_as_in_Kafka() =>
        Assert.Equal(
            [int.MaxValue, 0, 5],
            new[] { int.MaxValue, int.MaxValue + 1L, (3L << 31) + 5 }.Select(ProducerIdentity.SequenceOf)
        );

    [Fact]
    public void Digest_depends_on_every_part_and_on_the_position()
    {
        var record = new RecordContent
        {
            Timestamp = 1,
            Key = "a"u8,
            Headers = "\0"u8,
        };
        ulong[] digests =
        [
            RecordDigest.Of(0, record),
            RecordDigest.Of(1, record),
            RecordDigest.Of(0, record with { Timestamp = 2 }),
            RecordDigest.Of(0, record with { Key = "b"u8 }),
            RecordDigest.Of(0, record with { Key = [], Value = "a"u8 }),
            RecordDigest.Of(0, record with { IsValueNull = true }),
            RecordDigest.Of(0, record with { Headers = [2, 0, 1] }),
        ];

        Assert.Distinct(digests);
    }

    private static void Decode(RecordBatch batch, int expectedSequence, List<long> timestamps)
    {
        using var cursor = new RecordCursor(decompressor: null);
        cursor.Reset(batch.Bytes.ToArray(), [], from: 0, end: batch.Count);
        while (cursor.MoveNext())
            timestamps.Add(cursor.Timestamp);
        Assert.Null(cursor.Failure);
        Assert.Equal((Producer.Id, expectedSequence), (cursor.Batch.ProducerId, cursor.Batch.BaseSequence));
    }

    private static TargetPartition Target(PlannedTopic topic, int batchBytes) =>
        new()
        {
            Live = new LivePartition(default, new PartitionId("orders", 0), null, 0, 1),
            Producer = Producer,
            BaseOffset = BaseOffset,
            Records = topic.Records,
            BatchBytes = batchBytes,
        };

    /// <summary>Neighboring timestamps are further apart than an int can express.</summary>
    private static long TimestampOf(long offset) => offset % 2 == 0 ? offset : (1L << 40) + offset;

    private static long[] ToOffsets(int[] steps)
    {
        var offset = -1L;
        return [.. steps.Select(step => offset += step)];
    }

    /// <summary>Backs up the partition in two checkpoints, with a group at every offset, also beyond the end.</summary>
    private static async Task<(BackupReader Reader, PlannedTopic Topic)> PlanAsync(Source source)
    {
        var backup = await SampleBackup.CreateAsync(new MemoryObjectStore());
        backup.BlockLength = source.BlockLength;
        backup.PackLength = 16 << 10;
        backup.Compress = false;
        backup.CreateTopic("orders");
        var records = source.Offsets.Select(offset => SampleRecord.At(offset) with { Timestamp = TimestampOf(offset) });
        backup.Add("orders", 0, [.. records.Take(10)]);
        await backup.CommitAsync();
        backup.Add("orders", 0, [.. records.Skip(10)]);
        backup.Update("orders", 0, state => state with { LogStartOffset = source.LogStart, NextOffset = source.End });
        var groups = Enumerable
            .Range(0, (int)source.End + 3)
            .Select(offset => new GroupState($"group-{offset}", [new GroupOffset("orders", 0, offset)]));
        await backup.CommitAsync(checkpoint => checkpoint with { Groups = [.. groups] });

        var reader = await BackupReader.OpenAsync(backup.Repository, None);
        var plan = await RestorePlanner.PlanAsync(
            reader,
            new RestoreSettings { Id = "undo" },
            SampleBackup.Start,
            None
        );
        return (reader, plan.Topics[0]);
    }

    private sealed record Source(long[] Offsets, long LogStart, int BlockLength)
    {
        public long[] Restored => [.. Offsets.Where(offset => offset >= LogStart)];

        /// <summary>The log ends with a transaction marker.</summary>
        public long End => Math.Max(Offsets.LastOrDefault() + 2, LogStart);

        public override string ToString() => $"[{string.Join(", ", Offsets)}] from {LogStart}, blocks of {BlockLength}";
    }
}
