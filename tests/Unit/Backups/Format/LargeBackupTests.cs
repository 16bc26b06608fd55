using System.Diagnostics;
using GitOpsKafka.Backup.Format;
using GitOpsKafka.Tests.Support.Backups;
using Xunit.Abstractions;

namespace GitOpsKafka.Tests.Unit.Backups.Format;

[Trait("Category", "Soak")]
public sealed class LargeBackupTests(ITestOutputHelper output)
{
    private static readonly CancellationToken None = CancellationToken.None;

    /// <summary>The cost of a catalog does not depend on the others, so 30 days cost 720 times this hour.</summary>
    [Fact]
    public async Task Hour_of_2000_busy_partitions_fits_into_one_catalog()
    {
        var store = new MemoryObjectStore();
        var backup = await SampleBackup.CreateAsync(store, isEncrypted: true);
        for (var topic = 0; topic < 200; topic++)
            backup.CreateTopic($"orders.region-{topic}", partitions: 10);
        for (var round = 0; round < 60; round++)
        {
            foreach (var topic in backup.Topics.Keys.ToList())
            {
                for (var partition = 0; partition < 10; partition++)
                    backup.Produce(topic, 1, partition);
            }

            await backup.CommitAsync();
        }

        await MeasureAsync("fold", () => backup.Retention(minutes: null).RunAsync(None));
        var reader = await BackupReader.OpenAsync(backup.Repository, None);
        var last = backup.Writer.Last!;
        var listing = await MeasureAsync("list", () => reader.ListAsync(None));
        var one = await MeasureAsync("one topic", () => reader.SumBlocksAsync(last, [last.Topics[7]], None));
        var all = await MeasureAsync("all topics", () => reader.SumBlocksAsync(last, last.Topics, None));

        var catalog = store.Objects[Assert.Single(store.Keys("catalog/"))];
        var checkpoint = store.Objects[ObjectKeys.Checkpoint(60)];
        output.WriteLine($"catalog: {catalog.Length} bytes, checkpoint: {checkpoint.Length} bytes");
        Assert.Equal(200, listing.Topics.Count);
        Assert.Equal(600, one.Values.Sum(total => total.Records));
        Assert.Equal(120_000, all.Values.Sum(total => total.Records));
        Assert.InRange(catalog.Length, 0, 8_000_000);
        Assert.InRange(checkpoint.Length, 0, 50_000);
    }

    private async Task<T> MeasureAsync<T>(string name, Func<Task<T>> action)
    {
        var watch = Stopwatch.StartNew();
        var result = await action();
        output.WriteLine($"{name}: {watch.ElapsedMilliseconds} ms");
        return result;
    }
}
