using System.Security.Cryptography;
using CsCheck;
using GitOpsKafka.Backup.Format;
using GitOpsKafka.Backup.Format.Catalogs;
using GitOpsKafka.Backup.Format.Checkpoints;
using GitOpsKafka.Core.BackupProtocol;
using GitOpsKafka.Tests.Support.Backups;

namespace GitOpsKafka.Tests.Unit.Backups.Format;

public sealed class RoundTripTests
{
    private static readonly CancellationToken None = CancellationToken.None;

    private static readonly Gen<string> Bytes = Gen.Byte.Array[0, 200].Select(bytes => Convert.ToHexString(bytes));

    private static readonly Gen<string?> NullableBytes = Gen.Select(Gen.Int[0, 3], Bytes, string? (kind, bytes) =>
        kind switch
        {
            0 => null,
            1 => "",
            _ => bytes,
        }
    );

    private static readonly Gen<string> Headers = Gen.Select(AnyOf("", "61", "00FF"), NullableBytes, (key, value) =>
            value is null ? $"{key};" : $"{key}={value};"
        )
        .Array[0, 3]
        .Select(headers => string.Concat(headers));

    // The offset is the distance from the previous record.
    private static readonly Gen<SampleRecord> Records = Gen.Select(
        AnyOf(0L, 0L, 1L, 5_000_000_000L),
        Gen.OneOf(Gen.Long, AnyOf(-1L, 0L, long.MinValue, long.MaxValue)),
        NullableBytes,
        NullableBytes,
        Headers,
        Gen.Bool,
        (gap, timestamp, key, value, headers, isAppend) =>
            new SampleRecord(gap, timestamp, key, value, headers, isAppend)
    );

    private readonly MemoryObjectStore _store = new();

    [Fact]
    public Task Any_records_are_read_back_unchanged_at_every_checkpoint() =>
        Gen.Select(Records.Array[0, 12].Array[2].Array[1, 4], Gen.Bool, Gen.Bool, Gen.Int[1, 2000])
            .SampleAsync(
                async (rounds, isEncrypted, compress, blockLength) =>
                {
                    var backup = await SampleBackup.CreateAsync(new MemoryObjectStore(), isEncrypted);
                    backup.Compress = compress;
                    backup.BlockLength = blockLength;
                    backup.PackLength = 3 * blockLength;
                    backup.CreateTopic("orders", partitions: 2);
                    List<SampleRecord>[] expected =
                    [
                        [],
                        [],
                    ];
                    foreach (var round in rounds)
                    {
                        foreach (var (partition, records) in round.Index())
                        {
                            foreach (var record in records)
                            {
                                var next = expected[partition] is [.., var last] ? last.Offset + 1 : 0;
                                expected[partition].Add(record with { Offset = next + record.Offset });
                            }

                            backup.Add("orders", partition, [.. expected[partition].TakeLast(records.Length)]);
                        }

                        var checkpoint = await backup.CommitAsync();
                        var actual = await backup.ReadAsync(checkpoint.Sequence);
                        Assert.Equal(expected[0], actual["orders/0"]);
                        Assert.Equal(expected[1], actual["orders/1"]);
                        await backup.Retention(minutes: 0).RunAsync(None);
                    }
                },
                iter: 100,
                threads: 1
            );

    [Fact]
    public async Task Null_and_empty_values_repeated_headers_and_distant_timestamps_are_kept()
    {
        SampleRecord[] records =
        [
            new(0, -1, Key: null, Value: "", Headers: "61;61=;61=01;"),
            new(1, 0, Key: "", Value: null, Headers: "62=02;61=01;"),
            new(2, int.MaxValue + 1L, Key: null, Value: null),
            new(3, 1, "01", "02", IsLogAppendTime: true),
        ];
        var backup = await SampleBackup.CreateAsync(_store);
        backup.CreateTopic("orders");
        backup.Add("orders", 0, records);

        await backup.CommitAsync();

        Assert.Equal(records, (await backup.ReadAsync(1))["orders/0"]);
    }

    [Fact]
    public async Task Record_larger_than_a_block_and_a_pack_is_kept_whole()
    {
        var large = SampleRecord.At(1) with { Value = RandomNumberGenerator.GetHexString(3_000_000) };
        SampleRecord[] records = [SampleRecord.At(0), large, SampleRecord.At(2)];
        var backup = await SampleBackup.CreateAsync(_store, isEncrypted: true);
        backup.PackLength = 100_000;
        backup.CreateTopic("images");
        backup.Add("images", 0, records);

        var checkpoint = await backup.CommitAsync();

        Assert.Equal(2, checkpoint.Packs.Count);
        Assert.Equal(records, (await backup.ReadAsync(1))["images/0"]);
    }

    [Fact]
    public async Task Index_has_runs_and_timestamps_across_aborted_and_compacted_offsets()
    {
        var backup = await SampleBackup.CreateAsync(_store);
        backup.CreateTopic("orders");
        backup.Add("orders", 0, [.. new long[] { 5, 6, 9, 20, 21, 22 }.Select(SampleRecord.At)]);
        var checkpoint = await backup.CommitAsync();
        var reader = await BackupReader.OpenAsync(backup.Repository, None);

        var block = await reader.ListBlocksAsync(checkpoint, checkpoint.Topics, None).SingleAsync(None);

        var runs = new List<OffsetRun>();
        foreach (var run in block.Runs)
            runs.Add(run);
        Assert.Equal([new OffsetRun(5, 2), new OffsetRun(9, 1), new OffsetRun(20, 3)], runs);
        Assert.Equal([0, 0, 1, 2, 3, 4, 6], new long[] { 0, 5, 6, 8, 10, 21, 99 }.Select(block.Runs.CountBefore));
        Assert.Equal((5, 23, 6), (block.FirstOffset, block.EndOffset, block.RecordCount));
        Assert.Equal(SampleRecord.At(5).Timestamp, block.MinTimestamp);
        Assert.Equal(SampleRecord.At(22).Timestamp, block.MaxTimestamp);
    }

    [Fact]
    public async Task Empty_partitions_and_idle_topics_stay_in_later_checkpoints()
    {
        var backup = await SampleBackup.CreateAsync(_store);
        backup.CreateTopic("orders", partitions: 2);
        backup.Produce("orders", 3, partition: 1);
        await backup.CommitAsync();
        backup.CreateTopic("payments");
        await backup.CommitAsync();

        var records = await backup.ReadAsync(2);

        Assert.Equal(
            ["orders/0 0", "orders/1 3", "payments/0 0"],
            records.Select(pair => $"{pair.Key} {pair.Value.Count}")
        );
    }

    [Fact]
    public async Task Recreated_topic_and_truncated_partition_begin_new_histories()
    {
        var backup = await SampleBackup.CreateAsync(_store);
        backup.CreateTopic("orders");
        backup.Produce("orders", 3);
        await backup.CommitAsync();
        backup.CreateTopic("orders");
        backup.Produce("orders", 2);
        await backup.CommitAsync();
        backup.Update("orders", 0, _ => backup.BeginHistory(0));
        backup.Produce("orders", 1);
        await backup.CommitAsync();

        Assert.Equal([0, 1, 2], await backup.ReadOffsetsAsync(1, "orders"));
        Assert.Equal([0, 1], await backup.ReadOffsetsAsync(2, "orders"));
        Assert.Equal([0], await backup.ReadOffsetsAsync(3, "orders"));
    }

    [Fact]
    public async Task Checkpoint_keeps_groups_acls_quotas_gaps_and_the_commit()
    {
        var backup = await SampleBackup.CreateAsync(_store, isEncrypted: true);
        backup.CreateTopic("orders");
        var entity = new Dictionary<string, string?> { ["user"] = "billing", ["client-id"] = null };
        var written = await backup.CommitAsync(draft =>
            draft with
            {
                Commit = "4f2a91c0",
                Groups = [new GroupState("billing ü\n", [new GroupOffset("orders", 0, 7, "note")])],
                Acls = [new AclState(2, "orders", 3, "User:billing", "*", 3, 3)],
                Quotas = [new QuotaState(entity, new Dictionary<string, double> { ["request_percentage"] = 12.5 })],
                Gaps = [new BackupGap("orders", 0, 3, 9, SampleBackup.Start)],
            }
        );

        var read = await backup.Repository.ReadCheckpointAsync(1, None);

        Assert.Equal(JsonSerializer.Serialize(written), JsonSerializer.Serialize(read));
        Assert.Equal(written.Hash, read.Hash);
    }

    [Fact]
    public async Task Encrypted_backup_has_no_name_or_value_in_plaintext()
    {
        var backup = await SampleBackup.CreateAsync(_store, isEncrypted: true);
        backup.Compress = false;
        backup.CreateTopic("salaries");
        backup.Produce("salaries", 1);
        await backup.CommitAsync();
        await backup.CommitAsync();
        await backup.Retention(minutes: 0).RunAsync(None);

        var everything = string.Concat(_store.Objects.Select(pair => pair.Key + Encoding.Latin1.GetString(pair.Value)));

        Assert.NotEmpty(_store.Keys("catalog/"));
        Assert.All(["salaries", "customer", "\x28\xB5\x2F\xFD", SampleBackup.KeyText], text =>
            Assert.DoesNotContain(text, everything, StringComparison.Ordinal)
        );
    }

    [Fact]
    public async Task Reader_uses_catalogs_and_one_request_for_neighboring_blocks()
    {
        var backup = await SampleBackup.CreateAsync(_store);
        backup.CreateTopic("orders", partitions: 20);
        for (var round = 0; round < 121; round++)
        {
            for (var partition = 0; partition < 20; partition++)
                backup.Produce("orders", 1, partition);
            await backup.CommitAsync();
        }

        await backup.Retention(minutes: null).RunAsync(None);
        var reader = await BackupReader.OpenAsync(backup.Repository, None);
        var reads = 0;
        _store.Before = (_, _) => Task.FromResult(Interlocked.Increment(ref reads));

        var listing = await reader.ListAsync(None);
        Assert.Equal((121, 3), (listing.Checkpoints.Count, reads));
        Assert.Equal(new TopicSpan("orders", "id-orders-1", 1, 121), Assert.Single(listing.Topics));

        var totals = await reader.SumBlocksAsync(backup.Writer.Last!, backup.Topics.Values, None);
        Assert.Equal((20 * 121, 9), (totals.Values.Sum(total => total.Records), reads));

        reads = 0;
        var records = await SampleBackup.ReadAsync(reader, 90);
        Assert.Equal(Enumerable.Range(0, 90).Select(offset => SampleRecord.At(offset)), records["orders/19"]);
        Assert.Equal(1 + 4 + 90, reads);
    }

    private static Gen<T> AnyOf<T>(params T[] values) => Gen.Int[0, values.Length - 1].Select(index => values[index]);
}
