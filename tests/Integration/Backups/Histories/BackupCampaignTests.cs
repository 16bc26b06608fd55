using System.Diagnostics;

namespace GitOpsKafka.Tests.Integration.Backups.Histories;

/// <summary>
/// Backs up random histories from real brokers to a real S3 server, and restores every recovery point. The model is
/// what Kafka acknowledged to librdkafka. GITOPSKAFKA_SEEDS sets the number of histories, and GITOPSKAFKA_SEED the
/// first seed, which runs alone by default.
/// </summary>
public sealed class BackupCampaignTests(HistoryServers servers, ITestOutputHelper output)
    : IClassFixture<HistoryServers>
{
    private const int DefaultHistories = 5;

    /// <summary>The number of histories that run concurrently, and share the kill of a broker.</summary>
    private const int WaveSize = 25;

    [SkippableFact]
    [Trait("Category", "Soak")]
    public async Task Every_restored_checkpoint_equals_the_model()
    {
        Skip.If(HistoryServers.SkipReason is not null, HistoryServers.SkipReason);
        var first = ReadVariable("GITOPSKAFKA_SEED");
        var defaultCount = Campaign.IsSoak ? 200 : DefaultHistories;
        var count = ReadVariable("GITOPSKAFKA_SEEDS") ?? (first is null ? defaultCount : 1);
        var logs = Enumerable.Range(first ?? 1, count).Select(seed => new HistoryLog(seed)).ToList();

        // The thread pool has no limit on concurrency, unlike the synchronization context of the test.
        foreach (var wave in logs.Chunk(WaveSize))
            await Task.Run(() => RunWaveAsync(wave));

        var counts = Enum.GetValues<HistoryEvent>()
            .ToDictionary(kind => kind, kind => logs.Sum(log => log.CountOf(kind)));
        foreach (var (kind, sum) in counts)
            output.WriteLine($"{sum, 9} {kind}");
        var failed = logs.FindAll(log => log.Violations.Count > 0);
        Assert.True(
            failed.Count == 0,
            $"{failed.Count} of {count} histories failed. Their steps are in {HistoryLog.Folder}. "
                + "Replay one with GITOPSKAFKA_SEED.\n"
                + string.Join('\n', failed.SelectMany(log => log.Violations.Take(3)))
        );
        if (first is null && count >= DefaultHistories)
            Assert.All(counts, kind => Assert.True(kind.Value > 0, $"No history had the event {kind.Key}."));
    }

    private static int? ReadVariable(string name) =>
        Environment.GetEnvironmentVariable(name) is { Length: > 0 } text
            ? int.Parse(text, CultureInfo.InvariantCulture)
            : null;

    private async Task RunWaveAsync(HistoryLog[] wave)
    {
        var started = Stopwatch.GetTimestamp();
        var random = new Random(wave[0].Seed);

        // This broker leads the partitions of the first history, and of every third one after it.
        var outage = new BrokerOutage(
            servers.Source,
            servers.Source.Nodes[wave[0].Seed % 3],
            wave.Length * random.Next(3, 15)
        );
        await Task.WhenAll([outage.RunAsync(wave), .. wave.Select(log => RunHistoryAsync(log, outage))]);
        output.WriteLine(
            $"Seeds {wave[0].Seed} to {wave[^1].Seed} took {Stopwatch.GetElapsedTime(started).TotalSeconds:0} s."
        );
    }

    private async Task RunHistoryAsync(HistoryLog log, BrokerOutage outage)
    {
        try
        {
            await using var history = new BackupHistory(servers, outage, log);
            await history.RunAsync();
            await history.CheckAsync();
            log.Write("compared all recovery points");
        }
        catch (Exception failure)
        {
            log.Fail(failure.ToString());
        }

        await outage.WaitForEndAsync();
    }
}
